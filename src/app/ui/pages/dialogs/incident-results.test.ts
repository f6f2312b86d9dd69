/** The columns of the teacher's table of incidents. Each check is replaced by one that passes. */
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { incidentItemsIn } from "../../../../shared/contracts/assignment";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import { reportOf } from "../../../lessons/results/report";
import { writeResult } from "../../../lessons/results/result-file";
import type { ResultIncident } from "../../../lessons/results/result-incident";
import { loadCatalog } from "../../core/incidents/catalog-source";
import { keptIncident } from "../../core/incidents/kept-incident";
import { addFiles, useHomework } from "../../teach/homework/homework-store";
import { IncidentResults } from "../../teach/homework/incident-results";
import {
  incidentCsvOf,
  incidentRowsOf,
  jobsOf,
  studentIncidentsOf,
} from "../../teach/homework/incident-table";
import { queueChecks, useTestQueue } from "../../teach/homework/test-queue";
import { rowsOf, withCurrentState } from "../../testing/markup";

vi.mock("../../core/labs/worker-executor", () => ({ homeworkWorkerCount: () => 2 }));
vi.mock("../../core/incidents/check-in-worker", () => ({
  checkInWorker: async () => ({ failure: undefined }),
}));

const ANY = "incidents:2:any:any";
const DAY = "2026-03-01T12:00:00Z";
const loaded = (await loadCatalog(""))!;
const incidentOf = (number: number) => keptIncident(loaded, number)!.incident;

function repair(number: number, changes: Partial<IncidentRecord> = {}): ResultIncident {
  const { id: fault, version, topic } = incidentOf(number);
  const run = { entries: [{ at: 1, command: { type: "shell", line: `repair ${number}` } }] };
  const record = { catalog: "", number, version, topic, run, fault, started: DAY, hints: 0, passed: true };
  return { item: ANY, number, record: { ...record, ...changes } };
}

function handIn(name: string, incidents: readonly ResultIncident[]): Promise<void> {
  const path = `${name}.json`;
  return addFiles([
    { path, file: new File([writeResult({ name, saved: DAY, lessons: [], incidents })], path) },
  ]);
}

it("shows each student's totals once, and the first answer, the causes and the hints of each incident", async () => {
  const answer = { object: "Service/shop/api", field: "spec.type", score: { object: true, field: false } };
  await handIn("Ada", [repair(1, { answer, named: true, hints: 2, sawCluster: true }), repair(2)]);
  await handIn("Bo", [repair(3, { gaveUp: true }), { item: ANY, number: 4 }]);
  const { students } = reportOf(useHomework.getState().files, [ANY], () => true);
  const built = await studentIncidentsOf(students, incidentItemsIn([ANY]), new Map([["", loaded.catalog]]));
  queueChecks(jobsOf(built));
  await vi.waitUntil(() =>
    [...useTestQueue.getState().outcomes.values()].every(({ state }) => state === "done"),
  );

  const table = createElement(IncidentResults, { items: [ANY], built, hasFailed: false });
  const cells = rowsOf(withCurrentState([useTestQueue], () => renderToStaticMarkup(table)));
  const titled = (number: number): string => `${number} ${incidentOf(number).title}`;
  expect(cells.map((row) => row.slice(0, 5))).toEqual([
    ["Name", "Repairs passed", "Repairs after giving up", "Incident", "Repair"],
    ["Ada", "2 of 2", "0", titled(1), "passed"],
    ["Ada", "", "", titled(2), "passed"],
    ["Bo", "0 of 2", "1", titled(3), "passed"],
    ["Bo", "", "", titled(4), "not begun"],
  ]);
  expect(cells.map((row) => row.slice(5))).toEqual([
    ["First answer: object", "First answer: field", "Causes named", "Hints", "Remarks"],
    ["right Service/shop/api", "wrong spec.type", "1 of 1", "3", ""],
    ["–", "–", "0 of 1", "0", ""],
    ["–", "–", "0 of 1", "0", "Repaired after seeing the solution."],
    ["–", "–", "–", "–", ""],
  ]);
  expect(incidentCsvOf(incidentRowsOf(useTestQueue.getState(), built), 2)[1]?.slice(0, 11)).toEqual([
    ...["Ada", 2, 2, 1, incidentOf(1).title, "passed", ""],
    ...["right", "wrong", "Service/shop/api spec.type", 3],
  ]);
});
