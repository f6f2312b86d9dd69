/** The path of result files from their detection to the homework dialog. */
import { zipSync, type Zippable } from "fflate";
import { describe, expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { bytesOfText } from "../../../../shared/encoding/bytes-text";
import { resultLessonsOf, writeResult } from "../../../lessons/results/result-file";
import { hasResult } from "../../core/persistence/detect-results";
import { addFiles, useHomework } from "../../teach/homework/homework-store";
import { readResults } from "../../teach/homework/read-files";

const RESULT = { name: "Zoë", saved: "2026-03-02T12:00:00Z", lessons: resultLessonsOf(["a"], ["a"], {}) };
const TEXT = writeResult(RESULT);
const BYTES = bytesOfText(TEXT);

const picked = (path: string, content: string | Uint8Array) => ({
  path,
  file: new File([typeof content === "string" ? content : new Uint8Array(content)], path),
});
const zipOf = (files: Zippable) => zipSync(files, { mtime: "2026-03-02" });
const copies = (count: number, bytes: Uint8Array) =>
  zipOf(Object.fromEntries(Array.from({ length: count }, (_, i) => [`${i}.json`, bytes])));
const contentsOf = async (zip: Uint8Array) =>
  (await readResults(picked("class.zip", zip))).map(({ content }) => content);

/** Changes a byte in each entry of a zip file's directory. */
function withDirectoryByte(zip: Uint8Array, offset: number, value: number): Uint8Array {
  const copy = Buffer.from(zip);
  for (let at = copy.indexOf("PK\x01\x02"); at >= 0; at = copy.indexOf("PK\x01\x02", at + 1))
    copy[at + offset] = value;
  return copy;
}

describe("a single file", () => {
  it.each([
    ["ATT00001", TEXT, RESULT],
    ["notes.md", `\`\`\`json\n${TEXT}\`\`\`\n`, RESULT],
    ["ATT00001", TEXT.slice(0, 20), { key: "damaged" }],
    ["Tom.kubarium-result (1).json", TEXT.slice(0, 5), { key: "damaged" }],
    ["Tom.kubarium-result (1).json", "", { key: "damaged" }],
  ])("named %s is detected and read %#", async (path, text, content) => {
    expect(await hasResult([picked(path, text)])).toBe(true);
    expect(await readResults(picked(path, text))).toEqual([{ path, content }]);
  });

  it.each([
    ["manual.md", `# Formats\n\nAn example:\n${TEXT}`],
    ["deck.json", '{"format":1,"kind":"'],
    ["dump.zip", zipOf({ "nodes.json": bytesOfText('{"kind": "NodeList"}') })],
  ])("named %s is no result", async (path, content) =>
    expect(await hasResult([picked(path, content)])).toBe(false),
  );
});

describe("a zip file", () => {
  it("is detected, and read with its inner zip files but without hidden files", async () => {
    const zip = zipOf({
      "Zoë_1_assignsubmission_file/result": BYTES,
      "__MACOSX/._result": bytesOfText("x"),
      "Al/mine.zip": zipOf({ "a.json": [BYTES, { level: 0 }] }),
      "Bo/scan.pdf": new Uint8Array(600_000),
    });
    expect(await hasResult([picked("class.zip", zip)])).toBe(true);
    expect(await readResults(picked("class.zip", zip))).toEqual([
      { path: "class.zip/Zoë_1_assignsubmission_file/result", content: RESULT },
      { path: "class.zip/Al/mine.zip/a.json", content: RESULT },
      { path: "class.zip/Bo/scan.pdf", content: { key: "not-a-result" } },
    ]);
  });

  it("is detected if each student has handed in a zip file", async () => {
    const zip = zipOf({ "Al/mine.zip": zipOf({ "Al.kubarium-result.json": BYTES }) });
    expect(await hasResult([picked("class.zip", zip)])).toBe(true);
  });

  it.each([
    ["is truncated", () => copies(1, BYTES).slice(0, -30), "damaged-archive"],
    ["is encrypted", () => withDirectoryByte(copies(1, BYTES), 8, 1), "unsupported-archive"],
    ["is empty", () => zipOf({}), "not-a-result"],
    ["has too many files", () => copies(1001, new Uint8Array()), "large-archive"],
    ["unpacks to too many bytes", () => withDirectoryByte(copies(120, BYTES), 26, 7), "large-archive"],
    ["hides a size", () => withDirectoryByte(copies(1, new Uint8Array(1 << 20)), 26, 0), "large-archive"],
  ])("is refused if it %s", async (_, zip, key) => expect(await contentsOf(zip())).toEqual([{ key }]));

  it("counts towards the limit of open files", async () => {
    const zip = copies(600, BYTES);
    await addFiles([picked("a.zip", zip)]);
    await addFiles([picked("b.zip", zip)]);
    const { files, ...rest } = useHomework.getState();
    expect(files).toHaveLength(600);
    expect(rest).toMatchObject({ hasRefused: true, reading: 0 });
  });

  it("yields the original results or problems, whichever bytes are changed", async () => {
    const zip = copies(2, BYTES);
    const changes = fc.array(fc.tuple(fc.nat(zip.length - 1), fc.nat(255)), { maxLength: 4 });
    await fc.assert(
      fc.asyncProperty(changes, async (all) => {
        const changed = all.reduce((bytes, [at, value]) => bytes.with(at, value), zip);
        const contents = await contentsOf(changed);
        expect(contents).not.toEqual([]);
        for (const content of contents) if (!("key" in content)) expect(content).toEqual(RESULT);
      }),
      { numRuns: 300 },
    );
  });
});
