/** Finds the incident against which the work in a result file is verified. */
import type { IncidentItem } from "../../../../shared/contracts/assignment";
import { pinOf } from "../../../../shared/contracts/incident-pin";
import { drawnIncident, entriesOf, faultOf, incidentOf, pinnedIncident } from "../../../incidents/numbers";
import type { Catalog, Incident } from "../../../lessons/format/incident";
import { fitsVersion } from "../../../lessons/results/incident-versions";
import type { ResultIncident } from "../../../lessons/results/result-incident";

export interface WorkIncident {
  /** Undefined until the teacher has chosen its catalog, and if that lacks its fault. */
  readonly incident?: Incident | undefined;
  /** Its record, if it has one, is of this incident's setup. */
  readonly fits?: boolean;
  /**
   * `removed`: the catalog lacks the fault. `replaced`: the record has another fault than was assigned. `renumbered`:
   * the catalog gives the assigned number another fault than the record's, and the item does not say which it had.
   */
  readonly faultState?: "removed" | "replaced" | "renumbered" | undefined;
}

const built = new WeakMap<Catalog, Map<string, Incident | undefined>>();

function cachedIncident(catalog: Catalog, number: number, pin: string | undefined): Incident | undefined {
  const known = built.get(catalog) ?? new Map<string, Incident | undefined>();
  const key = `${number}/${pin}`;
  if (!known.has(key))
    known.set(key, pin === undefined ? incidentOf(catalog, number) : pinnedIncident(catalog, number, pin));
  built.set(catalog, known);
  return known.get(key);
}

/** The built-in catalog and a pin decide a number's fault. Otherwise the record does. */
export function workIncidentOf(
  catalog: Catalog,
  item: IncidentItem,
  { number, record }: ResultIncident,
): WorkIncident {
  const isDecided = item.catalog === "" || item.pin !== undefined;
  if (!isDecided && !record) return { incident: drawnIncident(catalog, number, item), fits: true };
  const incident = cachedIncident(catalog, number, isDecided ? item.pin : record && pinOf(record));
  if (!incident) return { fits: false, faultState: "removed" };
  const fits = fitsVersion(incident, record?.version ?? incident.version);
  const isOther = entriesOf(catalog).some(({ id }) => id === record?.fault && id !== incident.id);
  if (isOther && !fits) return { incident, fits, faultState: "replaced" };
  const isRenumbered = !isDecided && item.number !== undefined && faultOf(catalog, number).id !== incident.id;
  return { incident, fits, faultState: isRenumbered ? "renumbered" : undefined };
}
