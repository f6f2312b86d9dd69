import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { CARRIED_TAG, type CarriedContent } from "../../../shared/contracts/one-file";
import { findLab } from "../../lessons/units/labs";
import { readLab, withoutSolutions } from "../../lessons/format/read-lab";
import { DEFAULT_LECTURE, loadLectureText } from "../../lessons/units/lectures";
import { keepOwnLab, loadLab, readOwnLab } from "../core/labs/lab-source";
import * as pageSource from "../core/navigation/page-source";
import { saveFromScript } from "../pages/scripting-api/save-as-file";
import { itemsOf, itemsToOpen } from "../pages/startup/carried-items";
import { parseDeck } from "../teach/deck/deck-list";
import { deckAsTexts } from "../teach/deck/sharing";

const BEFORE = `<!doctype html><script>"${CARRIED_TAG}"</script>${CARRIED_TAG}`;
const AFTER = "</script></html>";
const MB = 1024 * 1024;
const LAB = await findLab("architecture")!.loadFile("en");
const DECK = await loadLectureText(DEFAULT_LECTURE, "en");

const serve = (body: string, status = 200): unknown =>
  vi.stubGlobal(
    "fetch",
    vi.fn<typeof fetch>().mockImplementation(async () => new Response(body, { status })),
  );

async function saved(content: unknown): Promise<CarriedContent> {
  const html = await (await saveFromScript(content)).text();
  const bytes = Uint8Array.from(atob(html.slice(BEFORE.length, -AFTER.length)), (char) => char.charCodeAt(0));
  return JSON.parse(new TextDecoder().decode(bytes));
}

beforeEach(() => void serve(BEFORE + AFTER));
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

describe("saving", () => {
  it.each([undefined, {}, { address: "", files: {} }])("gives the plain file for %j", async (content) => {
    expect(await (await saveFromScript(content)).text()).toBe(BEFORE + AFTER);
  });

  it("keeps any name and text", async () => {
    const texts = ["__proto__", "</script><!-- $& $`", '"\\\0\r\n\uFEFF\uD800', `ä${"😀".repeat(140_000)}`];
    const entries = [...texts.map((text) => [text, text]), ["empty", ""]];
    const { address, files } = await saved({ address: "?a=</script>#b", files: Object.fromEntries(entries) });
    expect(address).toBe("?a=</script>#b");
    expect(Object.entries(files)).toEqual(entries);
  });

  it("leaves out a lab's solutions unless asked", async () => {
    const files = { lab: LAB };
    const read = readLab((await saved({ files })).files["lab"]!);
    expect(read.ok && read.lab.tasks.flatMap(({ solution }) => solution)).toEqual([]);
    expect((await saved({ files, includeSolutions: true })).files).toEqual(files);
  });

  it("counts the limit in bytes, over all files, before any download", async () => {
    for (const files of [{ a: "x".repeat(13 * MB), b: "x".repeat(13 * MB) }, { a: "€".repeat(9 * MB) }])
      await expect(saveFromScript({ files })).rejects.toThrow("at most 25 MB");
    expect(fetch).not.toHaveBeenCalled();
    expect((await saveFromScript({ files: { a: "x".repeat(25 * MB - 1) } })).size).toBeGreaterThan(33 * MB);
  });

  it.each([
    [null, "expected an object"],
    ["?assign=44", "expected an object"],
    [{ file: {} }, 'unknown option "file"'],
    [{ address: 44 }, "address must"],
    [{ address: "assign=44" }, "address must"],
    [{ files: ["a"] }, "files must"],
    [{ files: new Map() }, "files must"],
    [{ files: { a: 1 } }, 'files["a"] must'],
    [{ files: { "": "a" } }, "needs a name"],
    [{ includeSolutions: "no" }, "true or false"],
  ])("rejects %j", async (content, message) => {
    await expect(saveFromScript(content)).rejects.toThrow(message);
  });

  it.each([
    ["", 404, "HTTP 404"],
    ["<html>Sign in</html>", 200, "did not send"],
    [`${BEFORE}</script>`, 200, "did not send"],
  ])("rejects the server's answer %j", async (body, status, message) => {
    serve(body, status);
    await expect(saveFromScript()).rejects.toThrow(message);
  });
});

describe("a deck", () => {
  const textOf = (text: string): string => deckAsTexts({ name: "a", text }, true)["a.md"]!;

  it("loses its notes and nothing else", () => {
    const slidesOf = (text: string) => parseDeck(text).slides.map(({ lines: _lines, ...slide }) => slide);
    expect(slidesOf(DECK).some(({ notes }) => notes !== "")).toBe(true);
    expect(slidesOf(textOf(DECK))).toEqual(slidesOf(DECK).map((slide) => ({ ...slide, notes: "" })));
    expect(textOf("## A\n~~~say\nprivate\n~~~do\nwait 1 s\n~~~")).toContain("## A\n\n~~~do\n");
  });

  it.each(["## A\n", "---\ntitle: T\n---\n## A\n"])("is recognized although it was written as %j", (text) => {
    expect(itemsOf({ a: textOf(text) })).toMatchObject([{ kind: "deck" }]);
  });
});

describe("opening", () => {
  const files = {
    deck: DECK,
    "a.png": "data:image/png;base64,",
    notes: "a",
    session: '{"format":"kubarium session"}',
  };

  it.each([
    ["", true, files, ["session", "notes", "deck"]],
    ["?view=loops", false, files, ["session", "notes"]],
    ["?lang=de", true, { ...files, lab: LAB }, ["lab"]],
    ["?assign=44", true, { ...files, lab: LAB }, []],
    ["#s=1", false, files, []],
  ])("chooses the files for the address %j", (address, isAtStart, carried, names) => {
    const opened = itemsToOpen(itemsOf(carried), new URL(`file:///k.html${address}`), isAtStart);
    expect(opened.map(({ file }) => file.name)).toEqual(names);
  });

  it("finds a carried lab by its key, and keeps the stored version with its solutions", async () => {
    const own = readOwnLab({ name: "lab", source: LAB });
    if ("problems" in own) throw new Error("the lab is invalid");
    const record = JSON.stringify([{ key: own.key, ...own.file }]);
    const stored = new Map([["kubarium.own-labs", record]]);
    vi.stubGlobal("localStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
    const carried = { address: "", files: { lab: withoutSolutions(LAB) } };
    vi.spyOn(pageSource, "carriedContent").mockReturnValue({ carried, isAtStart: false });
    expect((await loadLab(own.key))?.file?.source).toBe(carried.files.lab);
    expect(stored.get("kubarium.own-labs")).toBe(record);
    await keepOwnLab(own);
    expect(await loadLab(own.key)).toBe(own);
  });
});
