/** The check of each kind of problem against the cluster. */
import { isDeleting, isPodReady, isPodTerminal } from "../../../kubernetes/api/objects/meta";
import type { ApiObject, Pod } from "../../../kubernetes/api/types";
import type { PodProblemCause, Problem, ProblemKey } from "../../../scene/model/problems";
import { at } from "../../../shared/data/record";
import {
  countAt,
  hasCondition,
  isRunning,
  leadersOf,
  listAt,
  nodeNamed,
  objectsOfKind,
  podByUid,
  podsOf,
  replicasOf,
  reportedFailure,
  staticUidOf,
  storedPods,
} from "../truth/objects";
import type { Truth } from "../truth/truth";
import { isLinkKey } from "./links";
import type { Contradiction } from "./rule";
import { blockedClaim, heldClaim, heldVolume } from "./storage-problems";

const hasWaitingReason = (pod: Pod, pattern: RegExp): boolean =>
  listAt(pod, "status.containerStatuses").some((one) =>
    pattern.test(String(at(one, "state.waiting.reason"))),
  );

/** True if the pod's last container has exited with 0 and will not be restarted, which is no failure. */
function hasCompleted({ metadata, spec }: Pod, { facts, time }: Truth): boolean {
  const exit = facts.findLast(
    (one) => one.kind === "container-exit" && one.data.uid === metadata.uid && one.at <= time,
  );
  return spec.restartPolicy !== "Always" && exit?.kind === "container-exit" && exit.data.exitCode === 0;
}

const POD_CAUSES: { readonly [Cause in PodProblemCause]?: (pod: Pod, truth: Truth) => boolean } = {
  crash: ({ status }) =>
    (status.containerStatuses ?? []).some(
      (one) => one.restartCount > 0 || one.state?.terminated || one.lastState?.terminated,
    ),
  image: (pod) => hasWaitingReason(pod, /Image/),
  start: (pod) => !isPodReady(pod),
  failed: ({ status }) => status.phase === "Failed",
  unschedulable: (pod) => hasCondition(pod, "PodScheduled", "False"),
  pending: ({ status }) => status.phase === "Pending",
  "not-ready": (pod) => !isPodReady(pod),
  terminating: isDeleting,
  undetected: (pod, truth) => isPodReady(pod) && !isRunning(truth, pod, true) && !hasCompleted(pod, truth),
};

function podContradiction(cause: PodProblemCause, uid: string, truth: Truth): Contradiction {
  const pod = podByUid(truth, uid);
  if (cause === "orphan" && storedPods(truth).some((one) => staticUidOf(one) === uid))
    return "it is a static pod, and its mirror pod is stored";
  if (cause === "orphan")
    return pod
      ? "the pod is stored"
      : !truth.containers.some((one) => one.uid === uid) && "the pod does not run";
  if (pod === undefined) return "the pod is not stored";
  return (
    POD_CAUSES[cause]?.(pod, truth) === false &&
    `${pod.metadata.name} ${hasCompleted(pod, truth) ? "has completed" : "is not in that state"}`
  );
}

/** A pod is called crashing only after an exit code other than 0. */
function exitContradiction(
  { exitsCleanly }: Problem<"pods">["values"],
  uid: string,
  truth: Truth,
): Contradiction {
  const pod = podByUid(truth, uid);
  const codes = [...listAt(pod, "status.initContainerStatuses"), ...listAt(pod, "status.containerStatuses")]
    .map((one) => at(one, "state.terminated.exitCode") ?? at(one, "lastState.terminated.exitCode"))
    .filter((code) => typeof code === "number");
  return (
    codes.every((code) => code === 0) !== (exitsCleanly ?? false) && `its exit codes are ${codes.join()}`
  );
}

function updatingContradiction(id: string, truth: Truth): Contradiction {
  const object = truth.objects.get(id);
  if (object === undefined) return `${id} does not exist`;
  if (isDeleting(object)) return `${id} is being deleted`;
  if (hasCondition(object, "FailureTarget")) return `${id} has FailureTarget=True`;
  const { desired, ready } = replicasOf(object) ?? {};
  const pods = podsOf(truth, id).filter((pod) => !isPodTerminal(pod));
  const isUpdated =
    countAt(object, "status.observedGeneration") === object.metadata.generation &&
    (object.kind.startsWith("Replica") ||
      countAt(object, "status.updatedReplicas") + countAt(object, "status.updatedNumberScheduled") ===
        desired);
  const isDone =
    isUpdated &&
    ready === desired &&
    pods.length === desired &&
    pods.every((pod) => isPodReady(pod) && !isDeleting(pod));
  return (isDone || hasCondition(object, "Complete")) && `${id} has nothing left to do`;
}

const UNMODELLED = "the truth has no model of network paths, users' requests or etcd's state";
const TRANSIENT = "it ends before the cluster is at rest";
const UNPLAYED = "no scenario has it";

/** The reason why each remaining kind of problem has no check against the cluster. Its wording is still checked. */
const UNCHECKED = {
  "no-api": UNMODELLED,
  "no-space": UNMODELLED,
  "slow-writes": UNMODELLED,
  "etcd-split": UNMODELLED,
  "etcd-empty": UNMODELLED,
  "etcd-peer-url": UNMODELLED,
  "stale-cache": UNMODELLED,
  "etcd-learner": UNMODELLED,
  "link-cut": UNMODELLED,
  requests: UNMODELLED,
  "failing-call": UNMODELLED,
  forbidden: "the truth has no record of the requests of pods",
  "no-route": UNMODELLED,
  electing: TRANSIENT,
  "node-starting": TRANSIENT,
  "component-starting": TRANSIENT,
  "master-joining": UNPLAYED,
  "master-leaving": UNPLAYED,
  "component-frozen": UNPLAYED,
  "component-unconnected": UNPLAYED,
  "manifest-ignored": UNPLAYED,
  "site-pods": UNPLAYED,
  "volume-lost": UNPLAYED,
  undisclosed: "only the page shows it, in place of a broken link",
} as const;

/** The compiler rejects a kind of problem that has neither a case below nor a reason. */
const unchecked = (key: keyof typeof UNCHECKED): Contradiction =>
  !(key in UNCHECKED) && "its kind has neither a case nor an entry in UNCHECKED of rules/problems.ts";

const serviceOf = ({ objects }: Truth, id: string): ApiObject | undefined => objects.get(`Service/${id}`);

/** The problems of workloads, pods and Services. */
function objectContradiction(
  { key, values, subject }: Problem<Exclude<ProblemKey, MachineKey>>,
  truth: Truth,
): Contradiction {
  const object = truth.objects.get(subject.id);
  switch (key) {
    case "pods":
      if (subject.kind !== "pod") return undefined;
      return (
        podContradiction(values.cause, subject.id, truth) ||
        (values.cause === "crash" && values.count === 1 && exitContradiction(values, subject.id, truth))
      );
    case "create-failed": {
      const replicas = object && replicasOf(object);
      const isComplete =
        object?.kind !== "Deployment" && podsOf(truth, subject.id).length >= (replicas?.desired ?? Infinity);
      return isComplete && "all of its pods exist";
    }
    case "rollout-deadline":
      return !hasCondition(object, "Progressing", "False") && "Progressing is not False";
    case "rollout-paused":
      return object?.kind === "Deployment" && at(object, "spec.paused") !== true && "it is not paused";
    case "job-failed":
      return object?.kind === "Job" && !reportedFailure(object) && "the Job reports no failure";
    case "updating":
      return updatingContradiction(subject.id, truth);
    case "drain-blocked":
      return (
        !objectsOfKind(truth, "PodDisruptionBudget").some(
          (one) => one.metadata.name === values.name && countAt(one, "status.disruptionsAllowed") === 0,
        ) && "no such budget blocks evictions"
      );
    case "drain-waits":
      return (
        objectsOfKind(truth, "Pod").filter(
          (pod) => at(pod, "spec.nodeName") === values.host && pod.metadata.deletionTimestamp,
        ).length < values.count && "fewer pods are terminating on that node"
      );
    case "claim-held":
      return heldClaim(values, subject.id, truth);
    case "volume-held":
      return heldVolume(values, truth);
    case "claim-blocked":
      return blockedClaim(values, subject.id, truth);
    case "held":
      return object?.kind === "Job" && hasCondition(object, "Complete") && "the Job is Complete";
    case "deleting":
      return object?.metadata.finalizers?.join() !== values.finalizers.join() && "it has other finalizers";
    case "pod-changing": {
      const pod = podByUid(truth, subject.id);
      return pod && isDeleting(pod) !== values.terminating && "the pod is in the other state";
    }
    case "no-address":
      return listAt(serviceOf(truth, subject.id), "status.loadBalancer.ingress").length > 0 && "it has one";
    default:
      // The rule `link` compares these.
      return !isLinkKey(key) && unchecked(key);
  }
}

type MachineKey =
  | "no-quorum"
  | "no-leader"
  | "node-down"
  | "node-not-ready"
  | "node-not-registered"
  | "node-condition"
  | "component-down"
  | "several-leaders"
  | "fault"
  | "node-without-machine"
  | "evictions-held"
  | "etcd-members";

export function problemContradiction(problem: Problem, truth: Truth): Contradiction {
  const { key, values } = problem;
  const { power, processes } = truth;
  switch (key) {
    case "no-quorum":
    case "etcd-members": {
      const running = [...processes.keys()].filter((id) => id.endsWith("/etcd")).length;
      return running < values.up && `${running} members run`;
    }
    case "no-leader":
      return (
        leadersOf(truth, values.name).length > 0 &&
        `${leadersOf(truth, values.name).join()} acts as the leader`
      );
    case "node-down":
      if (power.get(values.host)) return `${values.host} is on`;
      return (
        values.detected === hasCondition(nodeNamed(truth, values.host), "Ready") &&
        "its Node has the other status"
      );
    case "node-not-ready":
      return hasCondition(nodeNamed(truth, values.host), "Ready") && "the Node is Ready";
    case "node-not-registered":
      return nodeNamed(truth, values.host) && "the Node exists";
    case "node-condition":
      return !hasCondition(nodeNamed(truth, values.host), values.condition) && "the Node does not report it";
    case "component-down":
      return processes.has(`${values.host}/${values.name}`) && "the process runs";
    case "several-leaders":
      return leadersOf(truth, values.name).length !== values.count && "another number of instances leads";
    case "fault":
      return (
        !truth.facts.some(({ kind }) => kind === "fault" || kind === "link" || kind === "cloud-outage") &&
        values.fault !== "slow-disk" &&
        "no fault was injected"
      );
    case "node-without-machine":
      return power.get(values.host) && `${values.host} is on`;
    case "evictions-held":
      return (
        objectsOfKind(truth, "Node").filter((node) => !hasCondition(node, "Ready")).length < values.down &&
        "fewer Nodes are NotReady"
      );
    default:
      return objectContradiction(problem, truth);
  }
}
