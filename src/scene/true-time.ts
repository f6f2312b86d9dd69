/** A wrong clock writes wrong dates. Timers do not go by them, so neither do the rings and the director. */
import { parseTime } from "../sim/api/notation/time";
import type { Lease } from "../sim/api/types";
import type { Host } from "../sim/kernel/host";
import type { Kernel } from "../sim/kernel/kernel";
import type { Micros } from "../sim/kernel/time";

/** When a date was written, if it cannot have been by a right clock. */
export function trueTime({ now, network }: Kernel, date: Micros): Micros {
  const isPossible = (at: Micros): boolean => at >= 0 && at <= now;
  if (isPossible(date)) return date;
  return [...network.hosts.values()].map(({ clockOffset }) => date - clockOffset).find(isPossible) ?? date;
}

const renewals = new WeakMap<Lease, Micros>();

/** When its holder renewed a lease. That is remembered: the clock may be set again before the next renewal. */
export function renewedAt(lease: Lease, { clockOffset, kernel: { now } }: Host): Micros {
  const date = lease.spec.renewTime === undefined ? 0 : parseTime(lease.spec.renewTime);
  const at = renewals.get(lease) ?? [date - clockOffset, date].find((one) => one >= 0 && one <= now) ?? now;
  renewals.set(lease, at);
  return at;
}
