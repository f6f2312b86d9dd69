/** Says why an actor acts, from its own comparison or decision. */
import type { Recorded } from "../../cluster/recorded";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import { SchedulingRound } from "../../kubernetes/scheduler/scheduling-round";
import type { Round } from "../../machine/kernel/round";
import type { ActorReason } from "../../shared/contracts/flights";
import { firstPart } from "../../shared/text/path";
import type { CaptionView, Compared } from "../model/captions";

function ofComparison({ want, have, action }: Compared): ActorReason | undefined {
  if (action[0] === "scale") return { key: "replicas", have: Number(action[2]), want: Number(action[3]) };
  if (action[0] === "make") return { key: "new-template" };
  if (want[0] !== "have" || have[0] !== "have") return undefined;
  const key = want[2] === "pod" ? "pods" : want[2] === "ready endpoint" ? "endpoints" : undefined;
  return key && { key, want: Number(want[1]), have: Number(have[1]) };
}

/** Undefined unless the ReplicaSet shares its Deployment's pods with another. */
function ageOf({ replicaSets, deployments }: Recorded, key: string): "old-set" | "new-set" | undefined {
  const set = replicaSets.get(key);
  const owner = set && controllerOf(set);
  const deployment = owner && deployments.get(`${set.metadata.namespace}/${owner.name}`);
  if (!deployment) return undefined;
  if (!sameTemplate(set.spec.template, deployment.spec.template)) return "old-set";
  const hasOld = [...replicaSets.values()].some(
    (other) => other !== set && controllerOf(other)?.uid === owner.uid && other.status.replicas > 0,
  );
  return hasOld ? "new-set" : undefined;
}

function ofController(beat: CaptionView, compared: Compared, recorded: Recorded): ActorReason | undefined {
  const reason = ofComparison(compared);
  if (reason?.key === "pods" && compared.by === "replicaset-controller") {
    const key = ageOf(recorded, compared.key);
    if (key) return { key, want: reason.want };
  }
  if (beat.key !== "replicaset-scaled") return reason;
  const { name, want, before } = beat.values;
  const key = ageOf(recorded, `${firstPart(compared.key)}/${name}`);
  return key ? { key, want, before } : reason;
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
export function reasonOf(
  beat: CaptionView,
  round: Round | undefined,
  recorded: Recorded,
): ActorReason | undefined {
  if (round instanceof SchedulingRound) return ofScheduler(round);
  if ("calculation" in beat.values) return { key: "autoscaler", ...beat.values.calculation };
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
      return beat.compared && ofController(beat, beat.compared, recorded);
  }
}
