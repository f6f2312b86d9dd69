/** Turns a container's recorded usage into the corners of a line. */
import type { Sample } from "../../shared/contracts/samples";
import type { Timed } from "../../cluster/pod-records/pod-record";
import { SECOND, type Micros } from "../../machine/kernel/time";

/** The recorder keeps only changes, at most one a second. So a value holds until a second before the next. */
export function memoryCurveOf(
  samples: readonly Timed<{ readonly memory: number }>[],
  exits: readonly { readonly at: Micros }[],
  time: Micros,
): Sample[] {
  const since = samples[0]?.at ?? Infinity;
  const changes = [
    ...samples.map(({ at, memory }) => ({ at, value: memory })),
    ...exits.flatMap(({ at }) => (at >= since ? { at, value: 0 } : [])),
  ].sort((a, b) => a.at - b.at);
  return changes.flatMap((change, index): Sample[] => {
    const next = changes[index + 1];
    const isGradual = next !== undefined && next.value > 0 && change.value > 0;
    const until = (next?.at ?? time) - (isGradual ? SECOND : 0);
    return until > change.at ? [change, { at: until, value: change.value }] : [change];
  });
}
