/** Problems of workloads and their pods. */
import { conditionHolds, controllerOf, findCondition } from "../../kubernetes/api/objects/meta";
import type { Recorded } from "../../cluster/recorded";
import type { PodView } from "../model/pods";
import type { PodProblemCause, Problem, ProblemSubject } from "../model/problems";
import type { WorkloadView } from "../model/workloads";
import { detailsOf, type ProblemCollector, type ProblemInput } from "./input";
import { reportedStateOf } from "./pod-state";

const ERROR_CAUSES: ReadonlySet<PodProblemCause> = new Set(["crash", "image", "start", "failed"]);

/** The pods of one owner that have not settled, by their state. */
type UnsettledPods = Map<PodProblemCause | "changing", PodView[]>;

export function addWorkloadProblems(input: ProblemInput, found: ProblemCollector): void {
  const owners = unsettledPodsByOwner(input);
  for (const [id, states] of owners) {
    const workload = input.workloads.get(id);
    for (const [state, pods] of states) {
      const [first] = pods;
      if (first === undefined) continue;
      if (state !== "changing") addPodsProblem(input, found, state, first, pods.length);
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

function stateOf({ cluster, hosts }: ProblemInput, pod: PodView): ReturnType<typeof reportedStateOf> {
  if (!pod.recorded) return "orphan";
  // The node's own problem already covers its system pods.
  if (pod.system && hosts.get(pod.node)?.node?.word !== "Ready") return "settled";
  const state = reportedStateOf(cluster, pod);
  // A controller replaces or retries a failed pod, and keeps its object only as a record.
  if (state === "failed" && pod.owner !== "" && !isRetriedByJob(cluster.recorded, pod)) return "settled";
  const isUndetected = pod.believedReady && !pod.system && (pod.word === "believed" || pod.unresponsive);
  return state === "settled" && isUndetected ? "undetected" : state;
}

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
  count: number,
): void {
  const workload = input.workloads.get(first.workload);
  const bare = first.workload === "" || first.owner === "";
  const name = bare ? first.shortName : first.workload.slice(first.workload.lastIndexOf("/") + 1);
  const isActualOnly = cause === "undetected" || cause === "orphan";
  const rollout =
    !isActualOnly &&
    workload?.rolling === true &&
    workload.replicaSets.some(({ uid, current }) => current && uid === first.owner);
  const subject = subjectOf(input, first);
  const problem: Problem = {
    key: "pods",
    values: { name, cause, count, bare, rollout },
    severity: ERROR_CAUSES.has(cause) ? "error" : "warning",
    subject,
    ...detailsOf(first, first.why),
  };
  if (!isActualOnly) found.reported.push(problem);
  // A component that is down is already in `found.actual`.
  if (!first.system || !found.actual.some((other) => other.subject.id === subject.id))
    found.actual.push(problem);
}

/** The problem of the workload itself, or else its progress if none of its pods has a problem. */
function workloadProblemOf(
  recorded: Recorded,
  workload: WorkloadView,
  states: UnsettledPods | undefined,
): Problem | undefined {
  const { id, kind, namespace, name, want, believedReady, rolling } = workload;
  const subject: ProblemSubject = { kind: "workload", id };
  const error = (key: "job-failed" | "rollout-deadline" | "create-failed", message?: string): Problem => ({
    key,
    values: { name },
    severity: "error",
    subject,
    ...detailsOf(workload, message),
  });
  const key = `${namespace}/${name}`;
  const job = kind === "Job" ? recorded.jobs.get(key) : undefined;
  if (job && conditionHolds(job.status.conditions, "Failed"))
    return hasLaterRun(recorded, key)
      ? undefined
      : error("job-failed", findCondition(job.status.conditions, "Failed")?.message);
  const conditions = kind === "Deployment" ? recorded.deployments.get(key)?.status.conditions : undefined;
  const progressing = findCondition(conditions, "Progressing");
  const awaitsFirstPod = job !== undefined && workload.pods.length === 0 && !job.status.conditions?.length;
  const isSettled = !rolling && believedReady === want && !awaitsFirstPod && !states?.has("changing");
  if (isSettled) return undefined;
  const rejection =
    workload.pods.length < want || rolling || awaitsFirstPod ? rejectionOf(recorded, workload) : undefined;
  if (rejection !== undefined) return error("create-failed", rejection);
  if (progressing?.reason === "ProgressDeadlineExceeded")
    return error("rollout-deadline", progressing.message);
  const details = { subject, ...detailsOf(workload) };
  if (workload.blockedBy === "paused")
    return { key: "rollout-paused", values: { name }, severity: "warning", ...details };
  if ([...(states?.keys() ?? [])].some((state) => state !== "changing" && state !== "undetected"))
    return undefined;
  const values = { name, ready: Math.min(believedReady, want), want, rollout: rolling };
  return { key: "updating", values, severity: "progress", ...details };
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

/** The API server's message if it rejects the workload's pods, for example over a quota. */
function rejectionOf(recorded: Recorded, { kind, namespace, name }: WorkloadView): string | undefined {
  const key = `${namespace}/${name}`;
  const withConditions =
    (kind === "Deployment" && recorded.deployments) ||
    (kind === "ReplicaSet" && recorded.replicaSets) ||
    (kind === "ReplicationController" && recorded.replicationControllers);
  if (withConditions) {
    const failure = findCondition(withConditions.get(key)?.status.conditions, "ReplicaFailure");
    return failure?.status === "True" ? (failure.message ?? "") : undefined;
  }
  return creationEventsOf(recorded).get(`${kind}/${key}`)?.rejection;
}

type CreationEvents = ReadonlyMap<string, { readonly at: string; readonly rejection: string | undefined }>;

const creationEvents = new WeakMap<
  Recorded,
  { readonly revision: number; readonly events: CreationEvents }
>();

/**
 * The newest attempt of each workload to create a pod. Most controllers report a rejection only in an Event, which
 * outlives its cause, so a later creation supersedes it.
 */
function creationEventsOf(recorded: Recorded): CreationEvents {
  const known = creationEvents.get(recorded);
  if (known?.revision === recorded.revision) return known.events;
  const events = new Map<string, { at: string; rejection: string | undefined }>();
  for (const {
    involvedObject: object,
    reason,
    message = "",
    lastTimestamp: at = "",
  } of recorded.events.values()) {
    if (reason !== "FailedCreate" && reason !== "SuccessfulCreate") continue;
    const id = `${object.kind}/${object.namespace}/${object.name}`;
    const newest = events.get(id)?.at ?? "";
    if (reason === "FailedCreate" && at >= newest) events.set(id, { at, rejection: message });
    else if (at > newest) events.set(id, { at, rejection: undefined });
  }
  creationEvents.set(recorded, { revision: recorded.revision, events });
  return events;
}
