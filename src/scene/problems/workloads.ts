/** Problems of workloads and their pods. */
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { deepEqual } from "../../shared/data/deep-equal";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import type { Recorded } from "../../cluster/recorded";
import { hasExitedCleanly } from "../actual";
import type { PodView } from "../model/pods";
import type { PodProblemCause, Problem, ProblemSubject } from "../model/problems";
import type { WorkloadView } from "../model/workloads";
import { instancesOf } from "./control-plane";
import { detailsOf, type ProblemCollector, type ProblemInput } from "./input";
import {
  crashCauseOf,
  hasOnlyCleanExits,
  isStarting,
  remainingContainerOf,
  reportedStateOf,
} from "./pod-state";

const ERROR_CAUSES: ReadonlySet<PodProblemCause> = new Set([
  "crash",
  "image",
  "start",
  "failed",
  "no-scheduler",
]);

/** The pods of one owner that have not settled, by their state. */
type UnsettledPods = Map<PodProblemCause | "changing", PodView[]>;

export function addWorkloadProblems(input: ProblemInput, found: ProblemCollector): void {
  const owners = unsettledPodsByOwner(input);
  for (const [id, states] of owners) {
    const workload = input.workloads.get(id);
    for (const [state, pods] of states) {
      const [first] = pods;
      if (first === undefined) continue;
      if (state !== "changing") addPodsProblem(input, found, state, first, pods);
      // Bare pods and those of custom objects have no workload to report their progress.
      else if (workload === undefined && states.size === 1)
        found.add({
          key: "pod-changing",
          values: { name: first.shortName, terminating: first.look === "terminating" },
          ...(pods.length > 1 && { omitted: pods.length - 1 }),
          severity: "progress",
          subject: subjectOf(input, first),
          ...detailsOf(first),
        });
    }
  }
  for (const workload of input.workloads.values()) {
    const problem = workloadProblemOf(input.cluster.recorded, workload, owners.get(workload.id));
    if (problem) found.add(problem);
  }
}

/** A component's pod is drawn as a process of its machine. */
function subjectOf({ hosts }: ProblemInput, pod: PodView): ProblemSubject {
  if (!pod.system) return { kind: "pod", id: pod.uid };
  const process = hosts.get(pod.node)?.processes.find(({ name }) => name === pod.containers[0]?.name);
  return process ? { kind: "process", id: process.id } : { kind: "host", id: pod.node };
}

function unsettledPodsByOwner(input: ProblemInput): ReadonlyMap<string, UnsettledPods> {
  const owners = new Map<string, UnsettledPods>();
  for (const pod of input.pods.values()) {
    const state = stateOf(input, pod);
    if (state === "settled") continue;
    const id = pod.workload || pod.uid;
    const states = owners.get(id) ?? new Map<PodProblemCause | "changing", PodView[]>();
    const pods = states.get(state) ?? [];
    pods.push(pod);
    owners.set(id, states.set(state, pods));
  }
  return owners;
}

function stateOf(input: ProblemInput, pod: PodView): ReturnType<typeof reportedStateOf> {
  const { cluster, hosts } = input;
  if (!pod.recorded) return pod.isStatic ? "settled" : "orphan";
  // The node's own problem already covers its system pods.
  if (pod.system && hosts.get(pod.node)?.node?.word !== "Ready") return "settled";
  const state = reportedStateOf(cluster, pod);
  if ((state === "changing" || state === "pending") && lacksScheduler(input, pod)) return "no-scheduler";
  // A controller replaces or retries a failed pod, and keeps its object only as a record.
  if (state === "failed" && (pod.owner !== "" || pod.system) && !isRetriedByJob(cluster.recorded, pod))
    return "settled";
  const isUndetected = pod.believedReady && !pod.system && (pod.word === "believed" || pod.unresponsive);
  return state === "settled" && isUndetected && !hasCompleted(input, pod) ? "undetected" : state;
}

/** True if all containers have exited with 0 and will not restart, which the kubelet has yet to report. */
function hasCompleted({ cluster }: ProblemInput, { uid, node }: PodView): boolean {
  const host = cluster.kernel.network.hosts.get(node);
  const restarts = cluster.recorded.podByUid(uid)?.spec.restartPolicy === "Always";
  return !restarts && host?.powered === true && hasExitedCleanly(host, uid);
}

/** True if one of the user's pods waits for kube-scheduler, and no instance runs or is starting. */
const lacksScheduler = (input: ProblemInput, pod: PodView): boolean =>
  pod.node === "" &&
  pod.look === "pending" &&
  pod.why === "" &&
  pod.scheduler === undefined &&
  !isInSystemNamespace(pod) &&
  !instancesOf(input, "kube-scheduler").some(({ alive, frozen, starting }) => (alive && !frozen) || starting);

/** True if the pod's Job waits to retry it. */
function isRetriedByJob({ jobs }: Recorded, { workload }: PodView): boolean {
  const status = workload.startsWith("Job/") ? jobs.get(workload.slice("Job/".length))?.status : undefined;
  return status !== undefined && !status.active && !status.conditions?.some((one) => one.status === "True");
}

function addPodsProblem(
  input: ProblemInput,
  found: ProblemCollector,
  cause: PodProblemCause,
  first: PodView,
  pods: readonly PodView[],
): void {
  const workload = input.workloads.get(first.workload);
  const bare = first.workload === "" || first.owner === "";
  const name = bare ? first.shortName : first.workload.slice(first.workload.lastIndexOf("/") + 1);
  const isActualOnly = cause === "undetected" || cause === "orphan";
  const rollout = !isActualOnly && workload?.rolling === true && first.revision === "new";
  const subject = subjectOf(input, first);
  const remainingContainer = cause === "not-ready" && remainingContainerOf(input.cluster, pods);
  const crash = cause === "crash" ? crashCauseOf(input.cluster, pods) : undefined;
  const blocker = pods.every((pod) => deepEqual(pod.blocker, first.blocker)) && first.blocker;
  const values: Problem<"pods">["values"] = {
    name,
    cause,
    count: pods.length,
    bare,
    rollout,
    ...(remainingContainer && { remainingContainer }),
    ...(crash?.probe && { probe: crash.probe }),
    ...(blocker && cause !== "crash" && cause !== "image" && { blocker }),
    ...(cause === "no-scheduler" && { pod: first.shortName }),
    ...(cause === "crash" &&
      pods.every((pod) => hasOnlyCleanExits(input.cluster, pod)) && { exitsCleanly: true }),
  };
  const problem: Problem<"pods"> = {
    key: "pods",
    values,
    severity: ERROR_CAUSES.has(cause) ? "error" : "warning",
    subject,
    ...(pods.every(({ revision }) => revision === "old") && { isOfOldRevision: true }),
    ...(cause === "not-ready" && pods.every((pod) => isStarting(input.cluster, pod)) && { isStarting: true }),
    ...detailsOf(first, crash?.message ?? first.why),
  };
  // The API does not show whether a scheduler runs.
  if (cause === "no-scheduler")
    found.reported.push({ ...problem, values: { ...values, cause: "pending" }, severity: "warning" });
  else if (!isActualOnly) found.reported.push(problem);
  // A component that is down is already in `found.actual`.
  if (!first.system || !found.actual.some((other) => other.subject.id === subject.id))
    found.actual.push(problem);
}

/** The garbage collector removes these finalizers by itself. */
const COLLECTED: ReadonlySet<string> = new Set(["foregroundDeletion", "orphan"]);

/** The problem of the workload itself, or else its progress if none of its pods has a problem. */
function workloadProblemOf(
  recorded: Recorded,
  workload: WorkloadView,
  states: UnsettledPods | undefined,
): Problem | undefined {
  const { id, kind, namespace, name, want, believedReady, rolling, progress } = workload;
  if (progress.state === "current" && states === undefined) return undefined;
  const message = progress.state === "failed" ? progress.message : "";
  const details = { subject: { kind: "workload", id }, ...detailsOf(workload, message) } as const;
  if (progress.state === "failed") {
    const error = { ...details, values: { name }, severity: "error" } as const;
    if (progress.cause === "deadline") return { ...error, key: "rollout-deadline" };
    if (progress.cause === "rejected")
      return { ...error, key: "create-failed", values: { name, ...(workload.cron && { isCronJob: true }) } };
    if (hasLaterRun(recorded, `${namespace}/${name}`)) return undefined;
    return { ...error, key: "job-failed", values: { name, reason: progress.reason } };
  }
  if (progress.state === "held" && progress.isWaiting)
    return progress.reason === "paused"
      ? { ...details, key: "rollout-paused", values: { name }, severity: "warning" }
      : { ...details, key: "held", values: { name, reason: progress.reason }, severity: "warning" };
  const hasPodProblem = [...(states?.keys() ?? [])].some(
    (state) => state !== "changing" && state !== "undetected",
  );
  if (progress.state === "terminating") {
    const { finalizers } = progress;
    const isHeld = hasPodProblem || finalizers.some((finalizer) => !COLLECTED.has(finalizer));
    return {
      ...details,
      key: "deleting",
      values: { kind, name, finalizers },
      severity: isHeld ? "warning" : "progress",
    };
  }
  // A Job whose pods run is at work, and so is its CronJob.
  const isAtWork =
    kind === "CronJob" || (kind === "Job" && workload.pods.length > 0 && believedReady === want);
  const isChanging = states?.has("changing") || (progress.state === "progressing" && !isAtWork);
  if (hasPodProblem || !isChanging) return undefined;
  const values = { name, ready: Math.min(believedReady, want), want, rollout: rolling };
  return { ...details, key: "updating", values, severity: "progress" };
}

/** True if the Job's CronJob has created a newer Job. */
function hasLaterRun({ jobs }: Recorded, key: string): boolean {
  const job = jobs.get(key);
  const cronJob = job && controllerOf(job);
  if (job === undefined || cronJob === undefined) return false;
  const { creationTimestamp } = job.metadata;
  return [...jobs.values()].some(
    (other) =>
      controllerOf(other)?.uid === cronJob.uid && other.metadata.creationTimestamp > creationTimestamp,
  );
}
