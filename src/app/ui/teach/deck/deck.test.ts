import { describe, expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { isDeck } from "../../../../shared/contracts/deck-header";
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { readDeckFile, writeDeck } from "./deck-file";
import { readJsonDeck } from "./json-deck";
import type { DeckMoment } from "./kept-slide";
import { viewOf } from "./view-data";

const readDeck = (text: string) => readJsonDeck(JSON.parse(text));
const entryOf = ({ id: _id, origin: _origin, ...entry }: DeckMoment): object => entry;

const momentNamed = (title: string): DeckMoment => ({
  id: title,
  title,
  notes: "",
  time: 5,
  view: viewOf({}),
  origin: "own",
  thumbnail: "",
  outline: "",
  session: '{"format":"kubarium session","version":2,"config":{},"lines":[]}',
});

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
      gap: true,
      systemPods: true,
      truth: false,
      zones: true,
      providerMachines: true,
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
  ])("round-trips a moment %s", async (_, content) => {
    expect(isDeck(content)).toBe(true);
    expect(await readDeckFile(content, "own")).toEqual(await readDeckFile(text, "own"));
    expect(readDeck(text)).toEqual([entryOf(moment)]);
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
          { time: 9, view: { diagram, inside, addresses: "shop/web" } },
          { view: { addresses: null } },
        ],
      },
    };
    expect(readDeck(writeDeck([playing]))).toEqual([entryOf(playing)]);
  });

  it("rewrites a file without these members unchanged", () => {
    const { title, notes, time, view, outline, session, thumbnail } = moment;
    const old = {
      format: 1,
      kind: "kubarium deck",
      moments: [{ title, notes, time, view, outline, session, thumbnail }],
    };
    expect(JSON.parse(writeDeck(readDeck(JSON.stringify(old))))).toEqual(old);
  });

  it.each([
    ["text", "plain"],
    ["text", { sentence: "x".repeat(301) }],
    ["question", { text: "Why?", answers: ["a", "b"], right: 2 }],
    ["plays", { done: -1 }],
    ["plays", { done: 0, steps: [{ time: "soon" }] }],
    ["plays", { done: 0, steps: [null] }],
  ])("names an invalid %s (%#)", (name, value) => {
    expect(() => readDeck(withField({ [name]: value }))).toThrow(`“${name}” of slide 2`);
  });

  it("is not detected in a session that contains one as a file", () => {
    expect(isDeck(JSON.stringify({ format: "kubarium session", text }))).toBe(false);
  });

  it("rejects every truncation", async () => {
    for (let length = text.indexOf(","); length < text.length - 1; length++)
      await expect(readDeckFile(text.slice(0, length), "own")).rejects.toThrow("incomplete or damaged");
  });

  it.each([
    ["", "not a Kubarium deck"],
    ["null", "not a Kubarium deck"],
    [moment.session, "not a Kubarium deck"],
    ['{"format":2,"kind":"kubarium deck"}', "uses format 2"],
    ['{"format":1,"kind":"kubarium deck","moments":{}}', "damaged"],
    [writeDeck(Array.from({ length: DECK_LIMITS.slides + 1 }, () => moment)), "at most 100"],
    [withField({ title: {} }), "“title” of slide 2"],
    [withField({ notes: "x".repeat(10_001) }), "“notes” of slide 2"],
    [withField({ time: -1 }), "“time” of slide 2"],
    [withField({ session: "{" }), "“session” of slide 2"],
    [withField({ session: '{"lines":5}' }), "“session” of slide 2"],
  ])("rejects bad input %#", async (content, message) => {
    await expect(readDeckFile(content, "own")).rejects.toThrow(message);
  });

  it("is read whole or rejected with a message, whatever a member holds", async () => {
    const members = new Set(Array.from(text.matchAll(/[{,]"(\w+)":/g), ([, name]) => name));
    await fc.assert(
      fc.property(fc.constantFrom(...members), fc.jsonValue(), (member, value) => {
        const changed = JSON.stringify(JSON.parse(text), (key, old: unknown) =>
          key === member ? value : old,
        );
        let moments;
        try {
          moments = readDeck(changed);
        } catch (error) {
          expect(String(error)).toMatch(/^Error: (?:This|The field|A deck)/);
          return;
        }
        const written = writeDeck(moments);
        expect(writeDeck(readDeck(written))).toBe(written);
      }),
      { numRuns: 300 },
    );
  });

  it("takes neither trust, a picture's address nor an unknown view from the file", async () => {
    const view = {
      diagram: { view: "x", row: "1" },
      camera: { x: 0, y: 0, zoom: 0 },
      selected: { kind: "x" },
    };
    const file = withField({ origin: "own", thumbnail: "picture.png", view });
    expect(readDeck(file)[1]).toMatchObject({ thumbnail: "", view: viewOf({}) });
    const { attachments } = await readDeckFile(file, "external");
    expect(Object.values(attachments).map(({ isOwn }) => isOwn)).toEqual([false, false]);
  });
});
