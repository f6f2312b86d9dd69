/** Says why an actor acts, from its own comparison or decision. */
import { SchedulingRound } from "../../kubernetes/scheduler/scheduling-round";
import type { Round } from "../../machine/kernel/round";
import type { ActorReason } from "../../shared/contracts/flights";
import type { CaptionView, Compared } from "../model/captions";

function ofComparison({ want, have, action }: Compared): ActorReason | undefined {
  if (action[0] === "scale") return { key: "replicas", have: Number(action[2]), want: Number(action[3]) };
  if (action[0] === "make") return { key: "new-template" };
  if (want[0] !== "have" || have[0] !== "have") return undefined;
  const key = want[2] === "pod" ? "pods" : want[2] === "ready endpoint" ? "endpoints" : undefined;
  return key && { key, want: Number(want[1]), have: Number(have[1]) };
}

function ofScheduler({ decision: { node, feasible, nodes } }: SchedulingRound): ActorReason {
  if (node === "") return { key: "no-node" };
  const [first, second] = nodes;
  return {
    key: feasible === 1 ? "only-node" : first?.score === second?.score ? "tied-node" : "best-node",
    node,
  };
}

/** @param round the actor's own */
export function reasonOf(beat: CaptionView, round: Round | undefined): ActorReason | undefined {
  if (round instanceof SchedulingRound) return ofScheduler(round);
  switch (beat.key) {
    case "pods-found":
      return { key: "own-pod" };
    case "pods-ready":
      return { key: "containers-ready" };
    case "node-silent":
      return { key: "no-heartbeat" };
    case "etcd-leads":
      return { key: "no-leader" };
    case "pods-evicted":
      return beat.values.notReadyFor === undefined
        ? undefined
        : { key: "expired", seconds: beat.values.notReadyFor };
    default:
      return beat.compared && ofComparison(beat.compared);
  }
}
