/** A wrong clock writes wrong dates. Timers do not go by them, so neither do the rings and the director. */
import { parseTime } from "../sim/api/notation/time";
import type { ApiObject, Lease } from "../sim/api/types";
import type { Cluster } from "../sim/cluster/cluster";
import type { Host } from "../sim/kernel/host";
import { SECOND, type Micros } from "../sim/kernel/time";
import { versionsOf } from "./archive";

const written = new WeakMap<ApiObject, Map<string, Micros | undefined>>();

/** When an object first had this date in a field of this name; undefined if no clock was ever set, or nobody knows. */
export function writtenAt(
  cluster: Cluster,
  object: ApiObject,
  field: string,
  date: string,
): Micros | undefined {
  if (!cluster.kernel.faults.hasBeen.has("clock-skew")) return undefined;
  const text = `"${field}":"${date}"`;
  const known = written.get(object) ?? new Map<string, Micros | undefined>();
  if (!known.has(text)) {
    const { namespace, name } = object.metadata;
    const subject = `${object.kind?.toLowerCase()}s/${namespace ? `${namespace}/` : ""}${name}`;
    const at = versionsOf(cluster, subject).find((one) => JSON.stringify(one).includes(text))?.at;
    // What a twin begins with was written before it.
    written.set(object, known.set(text, at ? at - (at % SECOND) : undefined));
  }
  return known.get(text);
}

/** When a condition of an object turned; 0 if it does not say. */
export const changedAt = (cluster: Cluster, object: ApiObject, date: string | undefined): Micros =>
  date === undefined ? 0 : (writtenAt(cluster, object, "lastTransitionTime", date) ?? parseTime(date));

const renewals = new WeakMap<Lease, Micros>();

/** When its holder renewed a lease: the last time that its clock said so. Remembered, for it may say so again. */
export function renewedAt(lease: Lease, { clock, kernel: { now } }: Host): Micros {
  const { renewTime } = lease.spec;
  if (renewTime === undefined) return 0;
  const date = parseTime(renewTime);
  if (clock.steps.length === 1) return date;
  const instants = clock.steps.map(({ offset }) => date - offset);
  const found = renewals.get(lease) ?? instants.findLast((at) => at <= now && clock.at(at) === date) ?? now;
  renewals.set(lease, found);
  return found;
}

/** When a pod that was told to end has to have ended; 0 if it was not. */
export function graceEndsAt(cluster: Cluster, pod: ApiObject): Micros {
  const { deletionTimestamp: date, deletionGracePeriodSeconds: seconds = 0 } = pod.metadata;
  if (date === undefined) return 0;
  const told = writtenAt(cluster, pod, "deletionTimestamp", date);
  return told === undefined ? parseTime(date) : told + seconds * SECOND;
}
