/** The path of incidents from an assignment to the teacher's table. The checks themselves are replaced. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { incidentItemsIn } from "../../../shared/contracts/assignment";
import { drawNumber, faultOf, incidentOf } from "../../incidents/numbers";
import type { CheckOutcome, CheckRequest } from "../../incidents/results";
import { testVersionOf } from "../../lessons/results/incident-versions";
import { loadBuiltInFile } from "../../lessons/incidents/built-in";
import type { IncidentRecord } from "../../lessons/results/incident-record";
import { reportOf } from "../../lessons/results/report";
import { writeResult } from "../../lessons/results/result-file";
import type { ResultIncident } from "../../lessons/results/result-incident";
import type { HandedInResult } from "../../lessons/results/students";
import { loadCatalog } from "../core/incidents/catalog-source";
import { saveIncidentRecord } from "../core/incidents/incident-progress";
import { clearProgress, useProgress } from "../core/progress/progress-store";
import { drawAssigned, resultIncidentsOf } from "../learn/units/assigned-incidents";
import { restoreWork } from "../learn/homework/continue/restore-work";
import { assignmentFromUrl } from "../learn/lessons/lesson-url";
import { itemsOf, itemsToOpen } from "../pages/startup/carried-items";
import { homeworkContent } from "../teach/homework/homework-content";
import { addFiles, removeFiles, useHomework } from "../teach/homework/homework-store";
import {
  incidentCsvOf,
  incidentRowsOf,
  jobsOf,
  studentIncidentsOf,
  type IncidentRow,
  type StudentIncidents,
} from "../teach/homework/incident-table";
import {
  cancelTests,
  continueTests,
  queueChecks,
  queueTests,
  useTestQueue,
} from "../teach/homework/test-queue";

const pool = vi.hoisted(() => ({ checked: [] as string[] }));

vi.mock("../core/labs/worker-executor", () => ({ homeworkWorkerCount: () => 2 }));
vi.mock("../core/incidents/check-in-worker", () => ({
  async checkInWorker({ attempt }: CheckRequest, signal: AbortSignal): Promise<CheckOutcome> {
    const line = /"line":"(.*?)"/.exec(JSON.stringify(attempt))?.[1] ?? "";
    pool.checked.push(line);
    if (line === "endless") await new Promise((_, reject) => signal.addEventListener("abort", reject));
    if (line === "crash") throw new Error("no worker");
    if (line === "diverge") return { failure: { kind: "diverged" } };
    if (line.startsWith("repair")) return { failure: undefined };
    if (line === "look")
      return {
        failure: {
          kind: "move",
          step: 0,
          failure: { index: 0, kind: "nameless", name: "a" },
          cause: { problems: [] },
        },
      };
    return { failure: { kind: "too-much-work" }, isOtherBuild: line === "old" };
  },
}));

const { catalog } = (await loadCatalog(""))!;
const ANY = "incidents:2:any:any";

function work(
  number: number,
  line: string,
  changes: Partial<IncidentRecord> = {},
  item = ANY,
): ResultIncident {
  const { id, version, topic } = incidentOf(catalog, number);
  const run = { entries: [{ at: 1, command: { type: "shell", line } }] };
  const record = {
    catalog: "",
    number,
    version,
    topic,
    run,
    fault: id,
    started: "2026-03-01T12:00:00Z",
    hints: 0,
  };
  return { item, number, record: { ...record, passed: line.startsWith("repair"), ...changes } };
}

/** The first ones that vary the application. */
function numbersOf(fault: string, count: number): readonly number[] {
  const numbers: number[] = [];
  const draw = { faults: [fault], avoidedFaults: [], avoidedNumbers: numbers };
  while (numbers.length < count) numbers.push(drawNumber(catalog, draw, () => 0)!);
  return numbers;
}

const drop = (path: string, text: string): Promise<void> =>
  addFiles([{ path, file: new File([text], path) }]);

const handIn = (name: string, incidents: readonly ResultIncident[], day = 1): Promise<void> =>
  drop(
    `${name}-${day}.json`,
    writeResult({ name, saved: `2026-03-0${day}T12:00:00Z`, lessons: [], incidents }),
  );

let students: readonly StudentIncidents[] = [];

async function start(items: readonly string[] = [ANY]): Promise<void> {
  const report = reportOf(useHomework.getState().files, items, () => true);
  students = await studentIncidentsOf(report.students, incidentItemsIn(items), new Map([["", catalog]]));
  queueChecks(jobsOf(students));
}

const rows = (): readonly IncidentRow[] => incidentRowsOf(useTestQueue.getState(), students);
const states = (): readonly string[] => rows().map(({ repair }) => repair.state);

async function checked(items?: readonly string[]): Promise<void> {
  await start(items);
  await vi.waitUntil(() =>
    [...useTestQueue.getState().outcomes.values()].every(({ state }) => state !== "running"),
  );
}

beforeEach(() => {
  removeFiles();
  clearProgress();
  pool.checked = [];
});
afterEach(() => void vi.useRealTimers());

describe("the table of incidents", () => {
  it.each<[string, ResultIncident, string, string]>([
    ["a repair", work(1, "repair"), "passed", ""],
    [
      "a repair after the debrief",
      work(1, "repair", { gaveUp: true }),
      "passed",
      "after seeing the solution",
    ],
    ["an unchecked repair", work(1, "repair", { passed: false }), "passed", "had not passed"],
    ["a forged verdict", work(1, "ls", { passed: true }), "failed", "says that the repair passed"],
    ["a look without a repair", work(1, "look"), "unfinished", ""],
    ["giving up", work(1, "look", { gaveUp: true }), "unfinished", "Has seen the solution"],
    ["a forged verdict after a look", work(1, "look", { passed: true }), "failed", "says that the repair"],
    ["a pass of an earlier test", work(1, "look", { passed: true, test: "old" }), "passedEarlier", ""],
    ["a pass of both tests", work(1, "repair", { test: "old" }), "passed", ""],
    [
      "a forged pass of this test",
      work(1, "look", { passed: true, test: testVersionOf(incidentOf(catalog, 1)) }),
      "failed",
      "says that the repair",
    ],
    ["a record without a run", work(1, "", { run: undefined }), "unfinished", ""],
    ["no commands in another version", work(1, "", { version: "old", run: {} }), "unfinished", ""],
    ["a run that diverges", work(1, "diverge"), "unverifiable", ""],
    ["another version", work(1, "repair", { version: "old" }), "unverifiable", ""],
    [
      "another fault than the built-in number has",
      { ...work(1, "repair"), record: { ...work(numbersOf("pod-tag", 1)[0]!, "repair").record!, number: 1 } },
      "excluded",
      "another fault",
    ],
    ["a pass on another build", work(1, "old", { passed: true }), "unverifiable", ""],
    ["a failure on both builds", work(1, "old"), "failed", ""],
    ["a damaged record", work(1, "repair", { hints: -1 }), "failed", ""],
    ["a worker's error", work(1, "crash"), "untested", ""],
    ["no record", { item: ANY, number: 1 }, "open", ""],
  ])("judges %s, and goes on", async (_, incident, state, remark) => {
    await handIn("Ada", [incident, work(2, "repair")]);
    await checked();
    expect(states()).toEqual([state, "passed"]);
    expect(rows()[0]?.remarks).toEqual(remark && expect.stringContaining(remark));
  });

  it("does not count or check a number that is repeated, surplus or not the assigned one", async () => {
    const other = `incidents:1:${faultOf(catalog, 5).level === "easy" ? "hard" : "easy"}:any`;
    const repairs = [1, 1, 2, 3].map((number) => work(number, "repair"));
    await handIn("Ada", [...repairs, work(4, "repair", {}, "incident:9"), work(5, "repair", {}, other)]);
    await checked([ANY, "incident:9", other, "incident:8"]);
    expect(
      rows()
        .map(({ excluded }) => excluded ?? "-")
        .join(" "),
    ).toBe("- repeated - surplus mismatch mismatch -");
    expect([rows()[0]?.passed, pool.checked.length]).toEqual([2, 2]);
    expect(rows()[6]?.remarks).toContain("has no number");
  });

  it("counts for a unit its own faults and those of its topic, and no others", async () => {
    const item = "incidents:3:medium:unit-workloads";
    const repairs = ["tainted-workers", "quota", "role-verb"].map((id) =>
      work(numbersOf(id, 1)[0]!, "repair", {}, item),
    );
    await handIn("Ada", repairs);
    await checked([item]);
    expect(states()).toEqual(["passed", "passed", "excluded"]);
  });

  it("checks a run again when the catalog's test has changed", async () => {
    await handIn("Ada", [work(1, "repair")]);
    await checked();
    await checked();
    expect(pool.checked).toHaveLength(1);
    queueChecks(jobsOf(students).map((job) => ({ ...job, incident: { ...job.incident, test: [] } })));
    await vi.waitUntil(() => pool.checked.length === 2);
  });

  it("counts one run once under all numbers of its fault, and remarks on a second run and a copy", async () => {
    const numbers = [152, ...numbersOf(faultOf(catalog, 152).id, 3)];
    const item = "incidents:3:any:any";
    const lines = ["repair", "repair", "repair again"];
    await handIn(
      "Ada",
      lines.map((line, i) => work(numbers[i]!, line, {}, item)),
    );
    await handIn("Bo", [work(numbers[3]!, "repair", {}, item)]);
    await checked([item]);
    expect(rows().map(({ passed, repair, remarks }) => [passed, repair.state, remarks])).toEqual([
      [2, "passed", "Same fault and commands as: Bo."],
      [2, "excluded", "This run already counts for incident 152. Same fault and commands as: Bo."],
      [2, "passed", "Same fault as incident 152."],
      [1, "passed", "Same fault and commands as: Ada."],
    ]);
  });

  it("counts repairs after giving up in their CSV column, and prefers a file with an unaided one", async () => {
    const gaveUp = { gaveUp: true };
    await handIn("Ada", [work(1, "repair"), work(2, "look")], 1);
    await handIn("Ada", [work(1, "repair", gaveUp), work(2, "repair", gaveUp)], 2);
    await handIn("Bo", [work(3, "repair", gaveUp), work(4, "look")], 1);
    await handIn("Bo", [work(3, "look"), work(4, "look")], 2);
    await checked();
    const [head, ada, , bo] = incidentCsvOf(rows(), 2).map((row) => [row[1], ...row.slice(13, 15)]);
    expect([head, ada, bo]).toEqual([
      ["Repairs passed", "File", "Repairs after giving up"],
      [1, "Ada-1.json", 0],
      [0, "Bo-1.json", 1],
    ]);
  });

  it("names an object without a namespace as kubectl does", async () => {
    const answer = { object: "Node//worker-2", field: "spec", score: { object: true, field: true } };
    await handIn("Ada", [work(1, "repair", { answer })]);
    await checked();
    expect(incidentCsvOf(rows(), 2)[1]).toContain("Node/worker-2 spec");
  });

  it("counts a student's best file, checks equal runs once, and marks equal commands", async () => {
    await handIn("Ada", [work(1, "repair a"), work(2, "repair b")], 1);
    await handIn("Ada", [work(1, "repair a"), work(2, "ls", { passed: true })], 2);
    await handIn("Bo", [work(1, "repair   a"), work(3, "repair b")]);
    await checked();
    expect(pool.checked).toHaveLength(5);
    expect(rows().map(({ passed, remarks }) => [passed, remarks])).toEqual([
      [2, "Same fault and commands as: Bo. Of 2 files, Ada-1.json counts."],
      [2, ""],
      [2, "Same fault and commands as: Ada."],
      [2, ""],
    ]);
  });

  it("hides the fault of an open incident on request, and keeps users' text as text in CSV", async () => {
    const answer = { object: "=cmd()", field: "", score: { object: false, field: false } };
    await handIn("=1+1", [work(1, "ls", { answer }), work(2, "repair")]);
    await checked();
    const hidden = incidentRowsOf({ ...useTestQueue.getState(), hidesCauses: true }, students);
    expect(hidden.map(({ fault }) => fault)).toEqual(["", incidentOf(catalog, 2).title]);
    expect(incidentCsvOf(rows(), 2)[1]).toEqual(expect.arrayContaining(["'=1+1", "'=cmd()", "failed"]));
  });

  it("runs two checks at a time, can be cancelled, and fails an endless run after 55 s", async () => {
    await handIn("Ada", [work(1, "endless"), work(2, "endless")]);
    await handIn("Bo", [work(3, "repair")]);
    await start();
    queueTests([]);
    expect(states()).toEqual(["running", "running", "untested"]);
    await vi.waitUntil(() => pool.checked.length === 2);
    cancelTests();
    expect(states()).toEqual(["untested", "untested", "untested"]);
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    continueTests();
    await vi.waitUntil(() => pool.checked.length === 4);
    await vi.advanceTimersByTimeAsync(55_000);
    await vi.waitUntil(() => states()[2] === "passed");
    expect(rows()[0]?.repair).toEqual({
      state: "untested",
      reason: expect.stringContaining("took too long"),
    });
  });
});

describe("a student's incidents", () => {
  it("are named as unknown in a link if they are invalid", () =>
    expect(assignmentFromUrl(`?assign=incident:19999,${ANY},incident:0,incidents:1:any:unit-none`)).toEqual({
      ids: ["incident:19999", ANY],
      unknown: ["incident:0", "incidents:1:any:unit-none"],
    }));

  it("are drawn once, with distinct faults", async () => {
    const items = [ANY, "incident:7"];
    await Promise.all([drawAssigned(items), drawAssigned(items)]);
    const drawn = resultIncidentsOf(items);
    await drawAssigned(items);
    expect(resultIncidentsOf(items)).toEqual(drawn);
    expect(new Set(drawn.map(({ number }) => faultOf(catalog, number))).size).toBe(
      Math.min(3, catalog.faults.length),
    );
  });

  it("are restored from a result beside the browser's work, and deleted with the progress", async () => {
    const [saved, local] = [work(1, "ls"), work(2, "repair")];
    await handIn("Ada", [saved, work(2, "ls")]);
    saveIncidentRecord(local.record!);
    const restored = await restoreWork(useHomework.getState().single!.content as HandedInResult);
    expect(restored.incidents.map(({ outcome }) => outcome)).toEqual(["restored", "kept"]);
    expect(resultIncidentsOf(useProgress.getState().assignment)).toEqual([saved, local]);
    clearProgress();
    expect(useProgress.getState()).toMatchObject({ incidents: [], assigned: {} });
  });
});

describe("a teacher's own catalog", async () => {
  const source = (await loadBuiltInFile("en"))
    .split(/^(?=## )/m)
    .slice(0, 2)
    .join("")
    .replace(/```pairs[^`]*```/, "");

  it("is chosen only if it is dropped by itself, and travels in the homework's file", async () => {
    await drop("Ada/mine.md", source);
    expect(useHomework.getState().chosenCatalogs.size).toBe(0);
    await drop("mine.md", source);
    const chosen = [...useHomework.getState().chosenCatalogs.values()];
    const { files } = homeworkContent([`incident:1:${chosen[0]?.key}`], [], [], "en", chosen);
    expect(Object.values(files)).toEqual([source]);
    expect(homeworkContent(["incident:1"], [], [], "en", chosen).files).toEqual({});
  });

  it("opens from a saved file, unless the address names an incident", () => {
    const opened = (query: string): unknown =>
      itemsToOpen(itemsOf({ "a.md": source }), new URL(`file:///a${query}`), true);
    expect([opened(""), opened("?incident=1")]).toMatchObject([[{ kind: "catalog" }], []]);
  });

  it("names the line of its error", async () => {
    await drop("typo.md", source.replace(/^level: .*/m, "level: simple"));
    expect(useHomework.getState().labProblem).toMatchObject({
      key: "invalid-catalog",
      problem: { line: expect.any(Number) },
    });
  });
});
