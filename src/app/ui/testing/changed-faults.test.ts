/** A teacher changes their catalog after its numbers were assigned, begun or handed in. */
import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, it } from "vitest";
import { assertDefined } from "../../../shared/assert";
import { incidentItemsIn, incidentsOf, itemOfIncidents } from "../../../shared/contracts/assignment";
import { faultOf, incidentOf, variantOf } from "../../incidents/numbers";
import type { Incident } from "../../lessons/format/incident";
import { readIncident } from "../../lessons/format/read-incident";
import type { IncidentRecord } from "../../lessons/results/incident-record";
import { handedInIncident, readResultIncident } from "../../lessons/results/result-incident";
import type { Submission } from "../../lessons/results/students";
import { readOwnCatalog, type LoadedCatalog } from "../core/incidents/catalog-source";
import { saveAssignedNumbers, saveIncidentRecord } from "../core/incidents/incident-progress";
import { keptIncident, pinFor } from "../core/incidents/kept-incident";
import { entryOf } from "../core/progress/entries";
import { clearProgress, saveProgress } from "../core/progress/progress-store";
import { resultIncidentsOf } from "../learn/units/assigned-incidents";
import { incidentRowsOf, studentIncidentsOf, type IncidentRow } from "../teach/homework/incident-table";

const FILE = readFileSync("src/testing/incidents/cache.md", "utf8");
const FAULT = FILE.slice(FILE.indexOf("## "));

/** Each wait makes another setup. */
const fault = (id: string, seconds: number, level = "easy"): string =>
  FAULT.replace("target-port", id).replace("wait 5 s", `wait ${seconds} s`).replace("easy", level);

function load(...faults: string[]): LoadedCatalog {
  const read = readOwnCatalog({ name: "cache.md", source: FILE.replace(FAULT, () => faults.join("\n")) });
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  return read;
}

const [A, B, C] = [fault("a", 1), fault("b", 2), fault("c", 3, "hard")];
const FIRST = load(A, B);
const GROWN = load(A, B, C);
const { key } = FIRST;
const NUMBERS = [1, 10_000].flatMap((start) => Array.from({ length: 12 }, (_, i) => start + i));
const CHANGES: [string, LoadedCatalog][] = [
  ["a further fault", GROWN],
  ["another order", load(C, B, A)],
  ["new ids", load(fault("x", 1), fault("y", 2), C)],
  ["ids that other faults had", load(fault("b", 1), fault("x", 2), fault("a", 3))],
  ["further values", load(...[A, B].map((one) => one.replace("7379", "7379, 7380, 7381, 7382")))],
];
/** The further fault takes it. */
const TAKEN = assertDefined(
  NUMBERS.find((number) => faultOf(GROWN.catalog, number).id === "c"),
  "a number of c",
);
const REMOVED = load(faultOf(FIRST.catalog, TAKEN).id === "a" ? B : A);
const DRAWN = `incidents:1:easy:any:${key}`;

const fixedItem = (number: number, pin?: string): string =>
  itemOfIncidents({ number, pin, catalog: key, count: 1 });
const pinnedItem = (number: number): string => fixedItem(number, pinFor(FIRST, number));
const assign = (item: string): void => saveProgress(entryOf("assignment", [item]));

function recordOf(number: number, incident: Incident = incidentOf(FIRST.catalog, number)): IncidentRecord {
  const { id, version, topic } = incident;
  const run = { entries: [{ at: 1, command: { type: "shell", line: "ls" } }] };
  return { number, version, topic, run, catalog: key, fault: id, started: "2026-03-01T12:00:00Z", hints: 0 };
}

async function rowOf(
  { catalog }: LoadedCatalog,
  item: string,
  number: number,
  record?: IncidentRecord,
): Promise<IncidentRow> {
  const read = assertDefined(readResultIncident({ item, number, record }), "a valid incident");
  const incidents = [handedInIncident(read, () => async () => record?.run)];
  const file = { path: "ada.json", result: { incidents, name: "Ada", saved: "" } } as unknown as Submission;
  const students = await studentIncidentsOf([[file]], incidentItemsIn([item]), new Map([[key, catalog]]));
  return assertDefined(incidentRowsOf({ outcomes: new Map() }, students)[0], "a row");
}

beforeEach(() => clearProgress());

describe.each(CHANGES)("a catalog with %s", (_, changed) => {
  const versions = NUMBERS.map((number) => incidentOf(FIRST.catalog, number).version);

  it("opens each assigned number with its setup", () => {
    saveProgress(entryOf("assignment", NUMBERS.map(pinnedItem)));
    expect(NUMBERS.map((number) => incidentOf(changed.catalog, number).version)).not.toEqual(versions);
    expect(NUMBERS.map((number) => keptIncident(changed, number)?.incident.version)).toEqual(versions);
  });

  it("opens each begun number with its setup and its record", () => {
    const records = NUMBERS.map((number) => recordOf(number));
    for (const record of records) saveIncidentRecord(record);
    expect(NUMBERS.map((number) => keptIncident(changed, number))).toMatchObject(
      records.map(({ version, fault: id }) => ({ fault: id, incident: { version } })),
    );
  });

  it.each([pinnedItem, fixedItem, () => DRAWN])(
    "checks each result on its setup (item %#)",
    async (itemOf) => {
      const rows = await Promise.all(
        NUMBERS.map((number) => rowOf(changed, itemOf(number), number, recordOf(number))),
      );
      expect(rows.map(({ job }) => job?.incident.version)).toEqual(versions);
    },
  );
});

describe("a result with another fault", () => {
  const other = readIncident(GROWN.catalog, variantOf(GROWN.catalog, TAKEN));

  it("does not count for a pinned number, or for another level", async () => {
    const rows = await Promise.all(
      [pinnedItem(TAKEN), DRAWN].map((item) => rowOf(GROWN, item, TAKEN, recordOf(TAKEN, other))),
    );
    expect(rows).toMatchObject([
      { excluded: "otherFault", job: undefined },
      { excluded: "mismatch", job: undefined },
    ]);
  });

  it("is not checked if it claims the pinned fault's id", async () => {
    const record = { ...recordOf(TAKEN, other), fault: recordOf(TAKEN).fault };
    expect(await rowOf(GROWN, pinnedItem(TAKEN), TAKEN, record)).toMatchObject({
      repair: { state: "unverifiable" },
    });
  });

  it("has a remark if the number has no pin", async () => {
    const remarksOf = async (loaded: LoadedCatalog): Promise<string> =>
      (await rowOf(loaded, fixedItem(TAKEN), TAKEN, recordOf(TAKEN))).remarks;
    expect([await remarksOf(FIRST), await remarksOf(GROWN)]).toEqual([
      "",
      expect.stringContaining("another"),
    ]);
  });

  it("is not saved for a pinned number", () => {
    const item = pinnedItem(TAKEN);
    saveIncidentRecord({ ...recordOf(TAKEN, other), passed: true });
    assign(item);
    expect(resultIncidentsOf([item])[0]?.record).toBeUndefined();
    expect(keptIncident(GROWN, TAKEN)?.fault).toBe(recordOf(TAKEN).fault);
  });
});

it("keeps the level of a drawn number that is not begun", async () => {
  assign(DRAWN);
  saveAssignedNumbers(DRAWN, [TAKEN]);
  expect(keptIncident(GROWN, TAKEN)?.fault).toBe(recordOf(TAKEN).fault);
  expect((await rowOf(GROWN, DRAWN, TAKEN)).repair.state).toBe("open");
});

it("opens no other fault in place of an assigned one that was removed, and says so in the table", async () => {
  const item = pinnedItem(TAKEN);
  assign(item);
  expect(keptIncident(REMOVED, TAKEN)).toBeUndefined();
  for (const one of [item, DRAWN])
    expect((await rowOf(REMOVED, one, TAKEN, recordOf(TAKEN))).repair).toEqual({
      state: "unverifiable",
      reason: expect.stringContaining("no longer has this fault"),
    });
});

it("keeps the assigned fault when its setup is corrected", () => {
  assign(pinnedItem(TAKEN));
  const corrected = load(fault("a", 8), fault("b", 9), C);
  expect(keptIncident(corrected, TAKEN)?.fault).toBe(recordOf(TAKEN).fault);
});

it("reads a pin only between a number and its own catalog", () => {
  const pin = assertDefined(pinFor(FIRST, 7), "a pin");
  expect(incidentsOf(`incident:7:${pin}:${key}`)).toMatchObject({ pin, number: 7, catalog: key });
  const invalid = [`incident:7:${pin}`, `incident:7:abc:${key}`, `incidents:1:any:any:${pin}:${key}`];
  expect(invalid.filter(incidentsOf)).toEqual([]);
});
