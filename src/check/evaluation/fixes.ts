/** What usually mends a finding. None of it has users' text. */
import type { Ground } from "../../futures/experiment";
import type { ReasonKey } from "../../scene/why/reasons";
import type { Violation } from "./findings";

const BY_REASON: Readonly<Partial<Record<ReasonKey, string>>> = {
  "too-big": "Lower its requests, or keep room for its pods on the other machines.",
  "fits-nowhere":
    "Loosen its affinity, spread constraints or node selector, or add a machine that fits its pods and disks.",
  "not-made": "Leave room for one more pod in the quota, or change the rule that refuses the pod.",
  "attached-elsewhere": "Run two replicas or more, each with its own disk, or use a ReadWriteMany volume.",
};

const OF_ROLLOUT: Readonly<Partial<Record<ReasonKey, string>>> = {
  "attached-elsewhere": "Use the strategy Recreate, a StatefulSet, or a ReadWriteMany volume.",
  paused: "Resume the rollout.",
};

const OF_KIND: ReadonlyMap<string, string> = new Map([
  ["Service", "Match its selector and targetPort to the labels and ports of its pods."],
  ["Ingress", "Name a class, a Service and a port that exist."],
  ["PodDisruptionBudget", "Match its selector and namespace to those of the pods."],
  ["HorizontalPodAutoscaler", "Name a workload that exists, and give its containers requests."],
  ["PersistentVolumeClaim", "Ask for a class, a size and an access mode that a volume has."],
]);

const BUDGET =
  "Let its PodDisruptionBudget allow one eviction: add a replica, or set maxUnavailable: 1. Keep one budget per pod.";

/** @param hasSpare it has more copies than have to work */
export function fixFor(
  { workload, future, kind }: Violation,
  grounds: readonly Ground[],
  hasSpare: boolean,
): string {
  const [type = ""] = workload.split("/");
  const [reason] = grounds.flatMap((ground) => (ground.key === "why" ? ground.values.reason.key : []));
  if (kind === "never-works")
    return OF_KIND.get(type) ?? "Correct what the reason names: often a probe, a name or a request.";
  if (type === "Cluster") return "Keep the control plane working while a machine is drained.";
  if (type === "Pod") return "Let a Deployment or a StatefulSet keep this pod.";
  if (kind === "blocks-drain")
    return reason === undefined
      ? BUDGET
      : "Let its pods end: check their finalizers and terminationGracePeriodSeconds.";
  if (kind === "rollout-hangs" && type === "StatefulSet")
    return (
      (reason && BY_REASON[reason]) ??
      "Let its old pod end and its new pod become ready: check finalizers and probes."
    );
  if (kind === "rollout-hangs")
    return (
      (reason && OF_ROLLOUT[reason]) ?? "Make room for the new pod: set maxSurge: 0 and maxUnavailable: 1."
    );
  const known = reason && BY_REASON[reason];
  if (known !== undefined) return known;
  if (kind === "not-replaced") return "Keep room for one more of its pods on the other machines.";
  if (!hasSpare) return "Add a replica. If it may be away, set its at-least to 0.";
  if (future === "restart")
    return "Use the strategy RollingUpdate with a lower maxUnavailable, and a readiness probe.";
  if (future === "drain")
    return "Add a PodDisruptionBudget that keeps enough replicas, and a readiness probe.";
  return "Spread its replicas with topologySpreadConstraints or pod anti-affinity.";
}
