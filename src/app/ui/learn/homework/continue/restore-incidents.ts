/** Restores the numbers and records of a result's incidents. */
import { incidentItemsIn } from "../../../../../shared/contracts/assignment";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import type { IncidentRecord } from "../../../../lessons/results/incident-record";
import { mergeIncident } from "../../../../lessons/results/merge-work";
import type { HandedInIncident } from "../../../../lessons/results/result-incident";
import {
  incidentRecordOf,
  saveAssignedNumbers,
  saveIncidentRecord,
} from "../../../core/incidents/incident-progress";

export type Outcome = "restored" | "merged" | "kept" | "unchanged";

export interface IncidentReport {
  readonly number: number;
  readonly outcome: Outcome;
}

/** Also drops the members that are undefined, as storing does. */
const isSame = (a: IncidentRecord | undefined, b: IncidentRecord): boolean =>
  deepEqual(JSON.parse(JSON.stringify(a ?? null)), JSON.parse(JSON.stringify(b)));

function restoreRecord(saved: IncidentRecord, time: string): Outcome {
  const local = incidentRecordOf(saved);
  const merged = mergeIncident(local, saved);
  const hadMore = !isSame(merged, saved);
  if (isSame(local, merged)) return hadMore ? "kept" : "unchanged";
  saveIncidentRecord(merged, time);
  return hadMore ? "merged" : "restored";
}

export async function restoreIncidents(
  all: readonly HandedInIncident[],
  time: string,
): Promise<readonly IncidentReport[]> {
  const read = await Promise.all(
    all.map(async ({ record, readRun }) => record && { ...record, run: await readRun() }),
  );
  const reports = all.map(({ number }, i): IncidentReport => {
    const record = read[i];
    return { number, outcome: record ? restoreRecord(record, time) : "unchanged" };
  });
  // The store keeps the numbers with the most progress, so the records come first.
  for (const one of incidentItemsIn([...new Set(all.map(({ item }) => item))])) {
    const saved = all.filter(({ item }) => item === one.item).map(({ number }) => number);
    saveAssignedNumbers(one.item, one.number === undefined ? saved.slice(0, one.count) : [one.number]);
  }
  return reports;
}
