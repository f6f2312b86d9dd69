/** A student's incidents, in the store of their progress. */
import type { AssignedIncidents } from "../../../../shared/contracts/assignment";
import { pinsFault, pinsSetup } from "../../../../shared/contracts/incident-pin";
import { deepEqual } from "../../../../shared/data/deep-equal";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import { entriesOf } from "../../../lessons/results/result-incident";
import { entryOf, findIncident, incidentEntry, incidentIdOf, type IncidentKey } from "../progress/entries";
import { saveProgress, useProgress, type Progress } from "../progress/progress-store";

export const incidentRecordOf = (
  key: IncidentKey,
  { incidents }: Progress = useProgress.getState(),
): IncidentRecord | undefined => findIncident(incidents, key);

/** The work on a number of a homework. Work on another fault than the pinned one is not part of it. */
export function assignedRecordOf(
  { catalog, pin }: Pick<AssignedIncidents, "catalog" | "pin">,
  number: number,
  { incidents }: Progress = useProgress.getState(),
): IncidentRecord | undefined {
  const isAssigned = ({ fault, version }: IncidentRecord): boolean =>
    pin === undefined || pinsFault(pin, number, fault) || pinsSetup(pin, version);
  return findIncident(incidents.filter(isAssigned), { catalog, number });
}

/** @param time is stored if the commands have changed, to find the newer of two browsers' runs */
export function saveIncidentRecord(record: IncidentRecord, time = new Date().toISOString()): void {
  const hasRun = !deepEqual(entriesOf(record.run), entriesOf(incidentRecordOf(record)?.run));
  saveProgress(incidentEntry(record), ...(hasRun ? [entryOf("ran", time, incidentIdOf(record))] : []));
}

export const saveAssignedNumbers = (item: string, numbers: readonly number[]): void =>
  saveProgress(entryOf("assigned", numbers, item));
