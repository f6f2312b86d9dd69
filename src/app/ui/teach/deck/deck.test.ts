import { beforeEach, describe, expect, it, vi } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { isDeck } from "../../../../shared/contracts/deck-header";
import { readDeck, viewOf, writeDeck } from "./deck-file";
import type * as Catalog from "./catalog";
import type * as DeckStore from "./deck-store";
import { addThumbnail, change, MAX_MOMENTS, move, type DeckMoment } from "./edits";

const disk = vi.hoisted(() => ({ records: new Map<string, unknown>(), isFull: false }));

vi.mock("idb-keyval", () => ({
  createStore: () => disk,
  get: async (key: string) => disk.records.get(key),
  async update(key: string, next: (old: unknown) => unknown) {
    if (disk.isFull) throw new DOMException("", "QuotaExceededError");
    disk.records.set(key, structuredClone(next(disk.records.get(key))));
  },
}));
// Without notifications, each tab's version is as stale as it can be.
vi.stubGlobal(
  "BroadcastChannel",
  class {
    postMessage = vi.fn();
  },
);
vi.stubGlobal("addEventListener", vi.fn());

const momentNamed = (title: string): DeckMoment => ({
  ...{ id: title, title, notes: "", time: 5, view: viewOf({}), origin: "own", thumbnail: "", outline: "" },
  session: '{"format":"kubarium session","version":2,"config":{},"lines":[]}',
});
const titles = (moments: readonly DeckMoment[]): string => moments.map(({ title }) => title).join("");

describe("a deck file", () => {
  const moment: DeckMoment = {
    ...momentNamed('<b>"ü"</b>'),
    notes: "one\ntwo",
    thumbnail: "data:image/jpeg;base64,AA+/=",
    outline: "[]",
    view: {
      diagram: { view: "sequence", depth: "writes", namespace: "shop", workload: "x", root: 3, row: 0 },
      selected: { kind: "pod", id: "default/web-1" },
      camera: { x: -1.5, y: 2, zoom: 0.5 },
      tour: { stop: 2, offset: 1, trace: 1 },
      inside: { path: "etcd", round: 4, detail: "k", station: { round: 4, station: 1 }, showsDetails: true },
      beat: { key: "you-typed", at: 4 },
      ...{ gap: true, systemPods: true, truth: false, zones: true, providerMachines: true },
    },
  };
  const text = writeDeck([moment]);
  const withField = (field: object): string =>
    JSON.stringify({ format: 1, kind: "kubarium deck", moments: [moment, { ...moment, ...field }] });

  it.each([
    ["as written", text],
    ["with a byte order mark and CRLF", `\uFEFF${text.replaceAll("\n", "\r\n")}`],
    ["in a Markdown fence", `\`\`\`json\n${text}\`\`\`\n`],
    ["indented", JSON.stringify(JSON.parse(text), null, 2)],
  ])("round-trips a moment %s", (_, content) => {
    expect(isDeck(content)).toBe(true);
    expect(readDeck(content, "own")).toEqual([{ ...moment, id: expect.any(String) }]);
  });

  it("round-trips sentences, a question, steps and a diagram's parts", () => {
    const diagram = { ...moment.view.diagram, parts: ["etcd"], newParts: [], loops: ["job"] } as const;
    const inside = { path: "etcd", station: { station: 2 }, showsDetails: false };
    const sentences = { sentence: "One.", more: "Two." };
    const playing: DeckMoment = {
      ...moment,
      text: sentences,
      question: { text: "Why?", answers: ["a", "b"], right: 1 },
      plays: {
        done: 1,
        steps: [
          { beat: "deployment-scaled", text: sentences },
          { time: 9, view: { diagram, inside } },
        ],
      },
    };
    expect(readDeck(writeDeck([playing]), "own")).toEqual([{ ...playing, id: expect.any(String) }]);
  });

  it("rewrites a file without these members unchanged", () => {
    const { title, notes, time, view, outline, session, thumbnail } = moment;
    const old = {
      format: 1,
      kind: "kubarium deck",
      moments: [{ title, notes, time, view, outline, session, thumbnail }],
    };
    expect(JSON.parse(writeDeck(readDeck(JSON.stringify(old), "own")))).toEqual(old);
  });

  it.each([
    ["text", "plain"],
    ["text", { sentence: "x".repeat(301) }],
    ["question", { text: "Why?", answers: ["a", "b"], right: 2 }],
    ["plays", { done: -1 }],
    ["plays", { done: 0, steps: [{ time: "soon" }] }],
    ["plays", { done: 0, steps: [null] }],
  ])("names an invalid %s (%#)", (name, value) => {
    expect(() => readDeck(withField({ [name]: value }), "own")).toThrow(`“${name}” of slide 2`);
  });

  it("is not detected in a session that contains one as a file", () => {
    expect(isDeck(JSON.stringify({ format: "kubarium session", text }))).toBe(false);
  });

  it("rejects every truncation", () => {
    for (let length = text.indexOf(","); length < text.length - 1; length++)
      expect(() => readDeck(text.slice(0, length), "own")).toThrow("incomplete or damaged");
  });

  it.each([
    ["", "not a Kubarium deck"],
    ["null", "not a Kubarium deck"],
    [moment.session, "not a Kubarium deck"],
    ['{"format":2,"kind":"kubarium deck"}', "uses format 2"],
    ['{"format":1,"kind":"kubarium deck","moments":{}}', "damaged"],
    [writeDeck(Array.from({ length: MAX_MOMENTS + 1 }, () => moment)), "at most 100"],
    [withField({ title: {} }), "“title” of slide 2"],
    [withField({ notes: "x".repeat(10_001) }), "“notes” of slide 2"],
    [withField({ time: -1 }), "“time” of slide 2"],
    [withField({ session: "{" }), "“session” of slide 2"],
    [withField({ session: '{"lines":5}' }), "“session” of slide 2"],
  ])("rejects bad input %#", (content, message) => {
    expect(() => readDeck(content, "own")).toThrow(message);
  });

  it("is read whole or rejected with a message, whatever a member holds", () => {
    const members = new Set(Array.from(text.matchAll(/[{,]"(\w+)":/g), ([, name]) => name));
    fc.assert(
      fc.property(fc.constantFrom(...members), fc.jsonValue(), (member, value) => {
        const changed = JSON.stringify(JSON.parse(text), (key, old: unknown) =>
          key === member ? value : old,
        );
        let moments;
        try {
          moments = readDeck(changed, "own");
        } catch (error) {
          expect(String(error)).toMatch(/^Error: (?:This|The field|A deck)/);
          return;
        }
        const written = writeDeck(moments);
        expect(writeDeck(readDeck(written, "own"))).toBe(written);
      }),
      { numRuns: 300 },
    );
  });

  it("takes neither trust, a picture's address nor an unknown view from the file", () => {
    const view = {
      diagram: { view: "x", row: "1" },
      camera: { x: 0, y: 0, zoom: 0 },
      selected: { kind: "x" },
    };
    const [, read] = readDeck(withField({ origin: "own", thumbnail: "picture.png", view }), "external");
    expect(read).toMatchObject({ origin: "external", thumbnail: "", view: viewOf({}) });
  });
});

describe("the stored deck", () => {
  async function openTab(): Promise<typeof DeckStore & typeof Catalog> {
    vi.resetModules();
    return { ...(await import("./deck-store")), ...(await import("./catalog")) };
  }
  async function tabWith(names: string): ReturnType<typeof openTab> {
    const tab = await openTab();
    await tab.addMoments(names.split("").map(momentNamed));
    return tab;
  }
  const afterReload = async (): Promise<string> => titles(await (await openTab()).loadDeck());

  beforeEach(() => void Object.assign(disk, { records: new Map(), isFull: false }));

  it("keeps renamed and reordered moments across a reload", async () => {
    const { editDeck } = await tabWith("abc");
    await Promise.all([move("a", 9), move("c", -1), change("b", { title: "B" })].map(editDeck));
    expect(await afterReload()).toBe("cBa");
  });

  it("undoes deletions and a replacement in reverse order", async () => {
    const { deleteMoment, editDeck, replaceMoment, undoEdit, loadDeck } = await tabWith("abc");
    await editDeck(addThumbnail("c", "old"));
    await replaceMoment("c", { ...momentNamed("x"), time: 9 });
    await deleteMoment("b");
    await deleteMoment("a");
    expect(await loadDeck()).toMatchObject([{ title: "c", time: 9 }]);
    for (let i = 0; i < 3; i++) await undoEdit();
    await editDeck(addThumbnail("c", "late"));
    expect(await loadDeck()).toEqual([
      ...["a", "b"].map(momentNamed),
      { ...momentNamed("c"), thumbnail: "old" },
    ]);
  });

  it("keeps a slide's question when its picture is replaced", async () => {
    const { editDeck, replaceMoment, loadDeck } = await tabWith("a");
    const question = { text: "Why?", answers: ["x", "y"], right: 0 };
    await editDeck(change("a", { question }));
    await replaceMoment("a", { ...momentNamed("x"), time: 9 });
    expect(await loadDeck()).toMatchObject([{ question, time: 9 }]);
  });

  it("keeps the changes of two tabs", async () => {
    const [first, second] = [await tabWith("a"), await tabWith("b")];
    await first.editDeck(change("a", { title: "A" }));
    await first.addMoments([momentNamed("c")]);
    await second.deleteMoment("b");
    expect(await afterReload()).toBe("Ac");
  });

  it("reports full storage, keeps the change in the tab, and stores it with the next one", async () => {
    const { addMoments, loadDeck, useDeck } = await tabWith("a");
    disk.isFull = true;
    await addMoments([momentNamed("b")]);
    expect(useDeck.getState().storageError).toContain("storage is full");
    expect([titles(await loadDeck()), await afterReload()]).toEqual(["ab", "a"]);
    disk.isFull = false;
    await addMoments([momentNamed("c")]);
    expect([useDeck.getState().storageError, await afterReload()]).toEqual([null, "abc"]);
  });

  it("stores typed text after a pause, and asks before unloading until then", async () => {
    const listen = vi.fn<(type: string, listener: (event: Event) => void) => void>();
    vi.stubGlobal("addEventListener", listen);
    const asks = (): boolean => {
      const event = new Event("beforeunload", { cancelable: true });
      listen.mock.lastCall?.[1](event);
      return event.defaultPrevented;
    };
    const { editText, ownMoments } = await tabWith("a");
    const stored = disk.records.get("deck");
    editText(change("a", { title: "b" }));
    await Promise.resolve();
    expect([titles(ownMoments()), asks()]).toEqual(["b", true]);
    expect(disk.records.get("deck")).toBe(stored);
    await vi.waitUntil(() => !asks(), 5000);
    expect(await afterReload()).toBe("b");
  });

  it("does not overwrite a deck of a newer format", async () => {
    disk.records.set("deck", { format: 2 });
    const { useDeck } = await tabWith("a");
    expect(useDeck.getState().storageError).toContain("format 2");
    expect(disk.records.get("deck")).toEqual({ format: 2 });
  });

  it("adds nothing if the moments would exceed the limit", async () => {
    const { addMoments } = await tabWith("a");
    const many = Array.from({ length: MAX_MOMENTS }, (_, i) => momentNamed(String(i)));
    await expect(addMoments(many)).rejects.toThrow("at most 100");
    expect(await afterReload()).toBe("a");
  });

  it("lists an opened deck without storing it", async () => {
    const { showOpenedDeck, loadDeck } = await tabWith("a");
    showOpenedDeck("file", [momentNamed("x")]);
    expect([titles(await loadDeck()), await afterReload()]).toEqual(["x", "a"]);
  });
});
