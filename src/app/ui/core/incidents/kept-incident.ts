/** Decides which incident a number opens in this browser, since a teacher's catalog may have changed. */
import { incidentItemsIn } from "../../../../shared/contracts/assignment";
import { pinOf } from "../../../../shared/contracts/incident-pin";
import { drawnIncident, incidentOf, pinnedIncident } from "../../../incidents/numbers";
import type { Incident } from "../../../lessons/format/incident";
import { useProgress } from "../progress/progress-store";
import type { LoadedCatalog } from "./catalog-source";
import { assignedRecordOf, incidentRecordOf } from "./incident-progress";

export interface KeptIncident {
  readonly incident: Incident;
  /** The id in its record, which is the earlier one of a renamed fault. */
  readonly fault: string;
}

const keep = (incident: Incident, fault = incident.id): KeptIncident => ({ incident, fault });

/**
 * A number keeps the fault that the homework has assigned, or else the one that the student has begun.
 * @returns undefined if the catalog lacks the assigned fault
 */
export function keptIncident({ key, catalog }: LoadedCatalog, number: number): KeptIncident | undefined {
  if (key === "") return keep(incidentOf(catalog, number));
  const { assignment, assigned, incidents } = useProgress.getState();
  const items = incidentItemsIn(assignment).filter((one) => one.catalog === key);
  const fixed = items.find((one) => one.number === number);
  if (fixed?.pin) {
    const incident = pinnedIncident(catalog, number, fixed.pin);
    return incident && keep(incident, assignedRecordOf(fixed, number)?.fault);
  }
  const records = incidents.filter((one) => one.catalog === key && one.number === number);
  for (const record of new Set([incidentRecordOf({ catalog: key, number }), ...records.toReversed()])) {
    const incident = record && pinnedIncident(catalog, number, pinOf(record));
    if (incident) return keep(incident, record.fault);
  }
  const drawnBy = items.find(({ item }) => assigned.get(item)?.includes(number));
  return keep(drawnIncident(catalog, number, drawnBy ?? {}));
}

/** Pins the incident that the teacher gets for this number. Those of the built-in catalog never change. */
export function pinFor(loaded: LoadedCatalog, number: number): string | undefined {
  if (loaded.key === "") return undefined;
  const { id, version } = keptIncident(loaded, number)?.incident ?? incidentOf(loaded.catalog, number);
  return pinOf({ number, version, fault: id });
}
