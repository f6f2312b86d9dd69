import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { MAX_RESULT_BYTES } from "../../../shared/contracts/result-kind";
import { fc } from "../../../testing/harness/property";
import type { Lab } from "../format/lab";
import { isLabRecord, resultLabOf, withVerdicts } from "./lab-record";
import { readResult, writeResult, type Result } from "./result-file";

const FORMAT_2 = readFileSync(new URL("testdata/format-2.json", import.meta.url), "utf8");
const lab = { title: "A cache", version: "1", tasks: [{ id: "a" }, { id: "b" }] } as unknown as Lab;
const work = (text: string, version = "1") => ({
  id: "cache",
  lab: { ...lab, version },
  files: [{ name: "a.yaml", text }],
});
const passing = (...ids: string[]) => ids.map((id) => ({ id, passed: true }));
const day = (number: number) => `2026-03-0${number}T12:00:00.000Z`;

describe("a lab's record", () => {
  const first = withVerdicts(undefined, work("x"), passing("a"), day(1));

  it("is finished when all tasks pass with the same files, and keeps its first dates", () => {
    const second = withVerdicts(first, work("y"), passing("b"), day(2));
    expect(second.finished).toBeUndefined();
    const third = withVerdicts(second, work("y"), passing("a"), day(3));
    const last = withVerdicts(third, work("y"), passing("a"), day(4));
    expect(last).toMatchObject({ started: day(1), finished: day(3), taskCount: 2 });
    expect(isLabRecord(JSON.parse(JSON.stringify(last)))).toBe(true);
  });

  it("claims only verdicts for the saved files and version", () => {
    expect(resultLabOf(work("x"), first).tasks).toEqual(passing("a"));
    expect(resultLabOf(work("y"), first).tasks).toEqual([]);
    expect(resultLabOf(work("x", "2"), first).tasks).toEqual([]);
    expect(withVerdicts(first, work("x", "2"), [], day(2)).tasks).toEqual([]);
  });
});

describe("a result file with labs", () => {
  it("is read whole, and written the same way", () =>
    expect(JSON.parse(writeResult(readResult(FORMAT_2) as Result))).toEqual(JSON.parse(FORMAT_2)));

  it("holds four full folders", () => {
    const labs = ["a", "b", "c", "d"].map((id) =>
      resultLabOf({ ...work("\n".repeat(1 << 18)), id }, undefined),
    );
    expect(writeResult({ name: "Al", saved: day(1), lessons: [], labs }).length).toBeLessThan(
      MAX_RESULT_BYTES,
    );
  });

  it("is whole with the longest name that a folder allows", () => {
    const name = Array.from({ length: 16 }, () => "𠀀".repeat(60)).join("/");
    expect(readResult(FORMAT_2.replace("web.yaml", name))).toMatchObject({ labs: [{ files: [{ name }] }] });
  });

  it.each(["../a.yaml", "/etc/a.yaml", "a//b.yaml", ""])("is damaged with a file named %j", (name) =>
    expect(readResult(FORMAT_2.replace("web.yaml", name))).toEqual({ key: "damaged" }),
  );

  it.each(["a,b", "a\\nb"])("is damaged with the lab %j, which would split a list of ids", (id) =>
    expect(readResult(FORMAT_2.replace('"architecture"', `"${id}"`))).toEqual({ key: "damaged" }),
  );

  it("is damaged if it is cut off in its header", () =>
    expect(readResult('{\n "format": 2,\n "ki')).toEqual({ key: "damaged" }));

  it("never throws, whatever a member holds", async () => {
    const members = ["labs", "id", "title", "version", "tasks", "passed", "files", "name", "text"];
    await fc.assert(
      fc.property(fc.constantFrom(...members), fc.jsonValue(), (member, value) => {
        const text = JSON.stringify(JSON.parse(FORMAT_2), (key, old: unknown) =>
          key === member ? value : old,
        );
        expect(readResult(text)).toBeDefined();
      }),
    );
  });
});
