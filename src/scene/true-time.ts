/**
 * Recovers true times from timestamps written by skewed clocks. Timers ignore skew, so countdown rings and the
 * director must too.
 */
import { parseTime } from "../shared/time/time";
import type { ApiObject, Lease } from "../kubernetes/api/types";
import type { Cluster } from "../cluster/cluster";
import type { Host } from "../machine/kernel/host";
import { SECOND, type Micros } from "../machine/kernel/time";
import { versionsOf } from "./inspection/archive";

const written = new WeakMap<ApiObject, Map<string, Micros | undefined>>();

/** The true time at which `field` first held `date`. Undefined if no clock was ever skewed, or the time is unknown. */
export function writtenAt(
  cluster: Cluster,
  object: ApiObject,
  field: string,
  date: string,
): Micros | undefined {
  if (!cluster.kernel.faults.everActive.has("clock-skew")) return undefined;
  const text = `"${field}":"${date}"`;
  const known = written.get(object) ?? new Map<string, Micros | undefined>();
  if (!known.has(text)) {
    const { namespace, name } = object.metadata;
    const subject = `${object.kind?.toLowerCase()}s/${namespace ? `${namespace}/` : ""}${name}`;
    const at = versionsOf(cluster, subject).find((one) => JSON.stringify(one).includes(text))?.at;
    // A twin's initial objects were written before the run began.
    written.set(object, known.set(text, at ? at - (at % SECOND) : undefined));
  }
  return known.get(text);
}

/** The true time of a condition's last transition, or 0 if it has none. */
export const changedAt = (cluster: Cluster, object: ApiObject, date: string | undefined): Micros =>
  date === undefined ? 0 : (writtenAt(cluster, object, "lastTransitionTime", date) ?? parseTime(date));

const renewals = new WeakMap<Lease, Micros>();

/**
 * The true time of a lease renewal: when the holder's clock last showed `renewTime`. Cached, since the clock may
 * show it again.
 */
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

/** End of a terminating pod's grace period, or 0 if it is not terminating. */
export function graceEndsAt(cluster: Cluster, pod: ApiObject): Micros {
  const { deletionTimestamp: date, deletionGracePeriodSeconds: seconds = 0 } = pod.metadata;
  if (date === undefined) return 0;
  const deletedAt = writtenAt(cluster, pod, "deletionTimestamp", date);
  return deletedAt === undefined ? parseTime(date) : deletedAt + seconds * SECOND;
}
