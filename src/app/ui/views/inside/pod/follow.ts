/** Follows a slide's pod to its replacement, after the teacher has acted. */
import type { PodDetail, PodQuery } from "../../../../../scene/pod/types";
import { hasEnded, hasProcess } from "./labels";

export type FindPod = (query: Partial<PodQuery>) => Promise<PodDetail | undefined>;

export interface FollowedPod {
  /** The pod at the time being viewed. */
  readonly viewed: PodDetail | undefined;
  /** The pod at the slide's step. */
  readonly original?: PodDetail | undefined;
  /** The pod that was replaced or has ended, as it last ran. */
  readonly before?: PodDetail | undefined;
}

/** The last time at which the pod had all of its files. */
function lastIntactTime({ containers, deletion, time }: PodDetail): number {
  const exits = containers.flatMap((one) => (hasProcess(one) ? time : (one.exits.at(-1)?.at ?? [])));
  return Math.min(deletion?.requestedAt ?? time, exits.length > 0 ? Math.max(...exits) : time) - 1;
}

const hasStarted = ({ containers }: PodDetail): boolean =>
  containers.some((one) => hasProcess(one) || one.exits.length > 0);

/** A step that already shows a pod's deletion is about that pod, so it is not left. */
export async function followPod(
  find: FindPod,
  stepTime: number,
  at: number | undefined,
): Promise<FollowedPod> {
  const original = await find({ at: stepTime });
  let viewed = original && !original.deletion ? await find({ uid: original.uid, at }) : undefined;
  if (!viewed) return { viewed: await find({ at }) };
  let ended: PodDetail | undefined;
  while (viewed.replacement) {
    const next: PodDetail | undefined = await find({ ...viewed.replacement, at });
    // A pod that is still shutting down stays until its replacement starts.
    if (!next || (viewed.containers.some(hasProcess) && !hasStarted(next) && !next.replacement)) break;
    if (!ended || hasStarted(viewed)) ended = viewed;
    viewed = next;
  }
  if (hasEnded(viewed) && (!ended || hasStarted(viewed))) ended = viewed;
  const before = ended && (await find({ name: ended.name, uid: ended.uid, at: lastIntactTime(ended) }));
  return { viewed, original, before };
}
