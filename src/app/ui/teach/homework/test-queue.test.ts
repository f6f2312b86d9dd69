/** The path of a lab from result files to the rows of the CSV file. The runs themselves are replaced. */
import { zipSync } from "fflate";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { MAX_RESULT_BYTES } from "../../../../shared/contracts/result-kind";
import { bytesOfText } from "../../../../shared/encoding/bytes-text";
import type { RunExecutor } from "../../../labs/results";
import { findLab } from "../../../lessons/units/labs";
import type { ResultLab } from "../../../lessons/results/lab-record";
import { labRowOf } from "../../../lessons/results/lab-rows";
import { reportOf } from "../../../lessons/results/report";
import { writeResult } from "../../../lessons/results/result-file";
import { loadLab } from "../../core/labs/lab-source";
import { addFiles, chooseLab, removeFiles, useHomework } from "./homework-store";
import { csvHeadOf, csvRowOf } from "./lab-table";
import { cancelTests, continueTests, outcomeOf, queueTests, useTestQueue } from "./test-queue";

const pool = vi.hoisted(() => ({ tested: [] as string[], isBroken: false }));

vi.mock("../../core/labs/worker-executor", () => ({
  homeworkWorkerCount: () => 2,
  workerExecutor:
    (signal: AbortSignal): RunExecutor =>
    async ({ files }) => {
      const text = files[0]?.text ?? "";
      pool.tested.push(text);
      await new Promise((resolve) => setTimeout(resolve));
      signal.throwIfAborted();
      if (text === "crash" && pool.isBroken) throw new Error("no worker");
      if (text === "setup")
        return { failure: { kind: "setup", failure: { index: 0, kind: "nameless", name: "a" } } };
      const problem = { type: "controller-code", place: { file: text, line: 1 } } as const;
      return { failure: /^right|^crash/.test(text) ? undefined : { kind: "submission", problem } };
    },
}));

const { id, loadFile } = findLab("architecture")!;
const { lab } = (await loadLab(id))!;
const ALL = lab.tasks.length;
const claims = (passed: boolean) => lab.tasks.map((task) => ({ id: task.id, passed }));

function resultText(name: string, text: string, day = 1, rest: Partial<ResultLab> = {}): string {
  const work = {
    id,
    title: lab.title,
    version: lab.version,
    tasks: [],
    files: [{ name: "a.yaml", text }],
    ...rest,
  };
  return writeResult({ name, saved: `2026-03-0${day}T12:00:00Z`, lessons: [], labs: [work] });
}

const drop = (files: Record<string, string | Uint8Array<ArrayBuffer>>) =>
  addFiles(Object.entries(files).map(([path, content]) => ({ path, file: new File([content], path) })));
const report = () => reportOf(useHomework.getState().files, [`lab:${id}`], () => true);
const rows = () => report().students.map((files) => labRowOf(files, id));
const start = () => queueTests(rows().flatMap(({ attempts }) => attempts.map(({ work }) => ({ work, lab }))));
const states = () =>
  useTestQueue.getState().jobs.map((job) => outcomeOf(useTestQueue.getState(), job)?.state);
const ended = () =>
  vi.waitUntil(() => states().every((state) => state === "done" || state === "error"), {
    interval: 5,
    timeout: 10_000,
  });
const table = () =>
  rows().map((row) =>
    Object.fromEntries(
      csvRowOf(useTestQueue.getState(), lab, row).map((cell, i) => [csvHeadOf(lab)[i], cell]),
    ),
  );

beforeEach(() => {
  removeFiles();
  Object.assign(pool, { tested: [], isBroken: false });
});

describe("a lab's table", () => {
  it("has the tested verdicts, and remarks on claims and versions", async () => {
    await drop({
      "a.json": resultText("Ada", "right", 1, { tasks: claims(true) }),
      "b.json": resultText("=1+1", "=cmd()", 1, { tasks: claims(true) }),
      "c.json": resultText("Cy", "right", 1, { version: "old", tasks: claims(false) }),
    });
    start();
    await ended();
    expect(table()).toMatchObject([
      {
        Name: "Ada",
        "Tasks passed": ALL,
        Remarks: "",
        Saved: expect.stringMatching(/^2026-03-0. \d\d:\d\d$/),
      },
      {
        Name: "'=1+1",
        "Tasks passed": 0,
        [`Message: ${lab.tasks[0]?.title}`]: expect.stringMatching(/^'=cmd\(\)/),
        Remarks: expect.stringContaining("own verdict differs"),
      },
      {
        Name: "Cy",
        "Tasks passed": ALL,
        Remarks: "Saved for another version of the lab, and tested with this one.",
      },
    ]);
  });

  it("counts the file that passes the most tasks, whatever the others claim, and tests equal files once", async () => {
    await drop({
      "forged.json": resultText("Ada", "wrong", 3, { tasks: claims(true) }),
      "modest.json": resultText("Ada", "right", 2, { tasks: claims(false) }),
      "again.json": resultText("Ada", "right", 1),
    });
    start();
    await ended();
    expect(states()).toHaveLength(2);
    expect(table()).toMatchObject([{ "Tasks passed": ALL, File: "modest.json" }]);
    expect(report().problems.map(({ key }) => key)).toEqual(["several-files", "several-files"]);
  });

  it("says 'not begun' for no files and for starter files, unless another file has an attempt", async () => {
    const translated = lab.starterFiles.map(({ name }) => ({ name, text: "# Schreibe hier.\n" }));
    await drop({
      "a.json": resultText("Ada", "", 1, { files: [] }),
      "b.json": resultText("Bo", "", 1, { files: translated }),
      "c1.json": resultText("Cy", "wrong", 1),
      "c2.json": resultText("Cy", "", 2, { files: lab.starterFiles }),
    });
    start();
    await ended();
    const first = lab.tasks[0]!.title;
    const notBegun = { "Tasks passed": 0, [first]: "not begun", [`Message: ${first}`]: "", Remarks: "" };
    expect(table()).toMatchObject([notBegun, notBegun, { [first]: "failed", File: "c1.json" }]);
  });

  it("says 'not begun' for the tasks that a student has not tried", async () => {
    await drop({ "a.json": resultText("Ada", "wrong") });
    start();
    await ended();
    expect(lab.tasks.map(({ title }) => table()[0]?.[title])).toEqual([
      "failed",
      ...Array.from({ length: ALL - 1 }, () => "not begun"),
    ]);
  });

  it("can be cancelled, takes more files meanwhile, and continues without repeating a finished one", async () => {
    await drop({ "a.json": resultText("Ada", "right 1") });
    start();
    await ended();
    await drop({ "b.json": resultText("Bo", "right 2") });
    start();
    cancelTests();
    await drop({ "c.json": resultText("Cy", "wrong") });
    start();
    expect(states()).toEqual(["done", "cancelled", undefined]);
    expect(table()[2]).toMatchObject({ "Tasks passed": "not tested", [lab.tasks[0]!.title]: "not tested" });
    pool.tested = [];
    continueTests();
    await ended();
    expect(table().map((row) => row["Tasks passed"])).toEqual([ALL, ALL, 0]);
    expect(pool.tested).not.toContain("right 1");
  });

  it("goes on after a worker's error, which is no verdict and can be retried", async () => {
    pool.isBroken = true;
    await drop({ "a.json": resultText("Ada", "crash"), "b.json": resultText("Bo", "right") });
    start();
    await ended();
    expect(table()).toMatchObject([
      { "Tasks passed": "not tested", Remarks: "The tests could not run: no worker" },
      { "Tasks passed": ALL },
    ]);
    pool.isBroken = false;
    continueTests();
    await ended();
    expect(table()[0]).toMatchObject({ "Tasks passed": ALL, Remarks: "" });
  });

  it("gives no verdict if the lab's setup fails", async () => {
    await drop({ "a.json": resultText("Ada", "setup", 1, { tasks: claims(true) }) });
    start();
    await ended();
    expect(states()).toEqual(["error"]);
    expect(table()[0]).toMatchObject({
      "Tasks passed": "not tested",
      [lab.tasks[0]!.title]: "not tested",
      Remarks: expect.stringMatching(/^The lab's setup failed(?!.*verdict)/),
    });
  });

  it("names each bad submission of a zip file, and tests the others", async () => {
    const many = Object.fromEntries(Array.from({ length: 1001 }, (_, i) => [`${i}`, new Uint8Array()]));
    const zip = zipSync({
      "a/many.zip": zipSync(many),
      "b/x.kubarium-result.json": new Uint8Array(MAX_RESULT_BYTES + 1),
      "c/x.kubarium-result.json": bytesOfText(" ".repeat(2_000_000)),
      "d/x.kubarium-result.json": bytesOfText(resultText("Di", "x".repeat(600_000))),
      "e/x.kubarium-result.json": bytesOfText(resultText("Ed", "right")),
    });
    await drop({ "class.zip": zip });
    start();
    await ended();
    expect(report().problems.map(({ key }) => key)).toEqual(["large-archive", "too-large", "damaged"]);
    expect(table()).toMatchObject([
      { "Tasks passed": 0, Remarks: expect.stringContaining("256 KiB") },
      { "Tasks passed": ALL },
    ]);
  });
});

describe("a lab's file", async () => {
  const source = (await loadFile("en")).replace(/^title: .*/m, "title: Mine");
  const chosen = () => [...useHomework.getState().chosenLabs.values()].map((copy) => copy.lab.title);

  it("is the teacher's copy only if it is dropped by itself", async () => {
    await drop({ "lab.md": source, "a.json": resultText("Ada", "right") });
    await drop({ "Ada/lab.md": source });
    await drop({ "Ada.zip": zipSync({ "lab.md": bytesOfText(source) }) });
    expect(chosen()).toEqual([]);
    expect(useHomework.getState().droppedLabs.map(({ file }) => file?.name)).toEqual([
      "Ada.zip/lab.md",
      "Ada/lab.md",
      "lab.md",
    ]);
    await drop({ "lab.md": source });
    expect(chosen()).toEqual(["Mine"]);
  });

  it("replaces the offered one that was chosen, and is removed with all files", async () => {
    await drop({ "Ada/lab.md": source });
    chooseLab(useHomework.getState().droppedLabs[0]!);
    await drop({ "new.md": source });
    expect([...useHomework.getState().chosenLabs.values()]).toMatchObject([{ file: { name: "new.md" } }]);
    removeFiles();
    expect(chosen()).toEqual([]);
  });

  it("names the line of its error, is no result, and gives way to the corrected file", async () => {
    const problem = { key: "invalid-lab", problem: { line: expect.any(Number) } };
    await drop({ "typo.md": source.replace(/^minutes: .*/m, "minutes: many") });
    expect(useHomework.getState()).toMatchObject({ tab: "assign", files: [], labProblem: problem });
    await drop({ "lab.md": source });
    expect(useHomework.getState()).toMatchObject({ tab: "assign", labProblem: null });
    await drop({ "a.json": resultText("Ada", "right") });
    await drop({ "lab.md": source });
    expect(useHomework.getState().tab).toBe("results");
  });
});
