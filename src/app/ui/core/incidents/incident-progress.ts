/** A student's incidents, in the store of their progress. */
import type { AssignedIncidents } from "../../../../shared/contracts/assignment";
import { pinsFault, pinsSetup } from "../../../../shared/contracts/incident-pin";
import type { IncidentRecord } from "../../../lessons/results/incident-record";
import { entryOf, findIncident, incidentEntry, type IncidentKey } from "../progress/entries";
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

export const saveIncidentRecord = (record: IncidentRecord): void => saveProgress(incidentEntry(record));

export const saveAssignedNumbers = (item: string, numbers: readonly number[]): void =>
  saveProgress(entryOf("assigned", numbers, item));
