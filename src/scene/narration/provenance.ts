/** Finds the steps behind a caption: the watch event, the actor's comparison, and its write. */
import type { WatchView } from "../../shared/contracts/actors";
import type { Cluster } from "../../cluster/cluster";
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import { PodRound, type SyncReason } from "../../kubernetes/node/kubelet/pod-round";
import type { Round } from "../../machine/kernel/round";
import type { Fact } from "../../machine/kernel/trace";
import type { CaptionView } from "../model/captions";
import { comparedFor } from "./loops";
import { pathOf, writeOf } from "./path";

/** The kubelet's other rounds follow a probe or a container's exit. */
const WATCHED_REASONS: ReadonlySet<SyncReason> = new Set<SyncReason>(["start", "refuse", "stop"]);

/** The watch event that started a round. */
export function watchOfRound(round: Round | undefined): WatchView | undefined {
  if (!round?.notification || (round instanceof PodRound && !WATCHED_REASONS.has(round.why)))
    return undefined;
  const { from, to, ...event } = round.notification;
  return { from: from.id, to: to.id, ...event };
}

function watchOf({ kernel }: Cluster, { id }: Fact): WatchView | undefined {
  const round = kernel.rounds?.roundByFact.get(id);
  if (!(round instanceof RequestRound)) return watchOfRound(round);
  const { caller, request } = round;
  // A kubelet's round lasts until its pod is ready. Reports after the first follow the runtime or a probe.
  return caller instanceof PodRound && caller.calls[0]?.request !== request
    ? undefined
    : watchOfRound(caller);
}

/** Empty for a caption that appears only in the story, or that names its own path. */
export function provenanceOf(
  cluster: Cluster,
  fact: Fact,
  { weight, path }: CaptionView,
): Pick<CaptionView, "path" | "watch" | "wrote" | "compared"> {
  if (weight === 0 || path) return {};
  const watch = watchOf(cluster, fact);
  const wrote = writeOf(fact);
  const compared = comparedFor(cluster, fact);
  return {
    path: pathOf(cluster, fact),
    ...(watch && { watch }),
    ...(wrote && { wrote }),
    ...(compared && { compared }),
  };
}
