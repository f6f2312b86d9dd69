/** Where a token stands while its message is in flight. */
import type { Leg } from "../../../../../shared/contracts/flights";
import type { Point } from "../../shared/kit/geometry";
import { progressOf } from "../../shared/kit/polyline";

/** No segment of an arc has a greater share of its length. */
const MAX_ARC_SHARE = 0.2;

/** The line up to the place that has the most room: the middle of its longest segment, or the top of an arc. */
export function untilRest(points: readonly Point[], { kind }: Pick<Leg, "kind">): readonly Point[] {
  // The meter is in the middle of etcd's wire, so the place is above the receiver.
  if ((kind === "replicate" || kind === "forward" || kind === "vote") && points.length > 2)
    return points.slice(0, -1);
  const shares = progressOf(points).map((share, at, all) => share - (all[at - 1] ?? 0));
  const longest = Math.max(...shares);
  if (longest < MAX_ARC_SHARE) return points.slice(0, Math.ceil(points.length / 2));
  const end = shares.indexOf(longest);
  const [from, to] = [points[end - 1], points[end]];
  return from && to ? [...points.slice(0, end), [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]] : points;
}
