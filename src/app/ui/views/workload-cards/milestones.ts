/** Counts how many pods of a workload have reached each step from the desired state to readiness. */
import { baseName } from "../../../../shared/text/path";
import type { CaptionView } from "../../../../scene/model/captions";
import type { PodRevision, PodView } from "../../../../scene/model/pods";
import type { Problem, ProblemKey } from "../../../../scene/model/problems";
import type { WorkloadView } from "../../../../scene/model/workloads";

const MILESTONES = ["desired", "created", "scheduled", "running", "ready"] as const;
export type MilestoneName = (typeof MILESTONES)[number];

/** `surplus` is a pod beyond the desired number, `waiting` one that this step handles next. */
type SlotState = "done" | "surplus" | "waiting" | "failed" | "empty";

export interface Milestone {
  readonly name: MilestoneName;
  readonly count: number;
  /** The number of pods that exist or are desired. */
  readonly total: number;
  /** The first milestone at which a pod is missing, surplus or failing. */
  readonly isGap: boolean;
  /** Empty above `MAX_SLOTS`. A pod has the same position in every milestone. */
  readonly slots: readonly { readonly state: SlotState; readonly revision: PodRevision | undefined }[];
  /** The pods that have reached the previous milestone, but not this one. */
  readonly waiting: readonly PodView[];
  /** The problem that blocks this step, or else a pod whose own status gives the reason. */
  readonly cause: Problem | PodView | undefined;
  /** If the cause is a node's problem, the same problem of every node on which a pod waits. */
  readonly nodeCauses: readonly Problem[];
}

const MAX_SLOTS = 12;
const WRITE_FAILURES: ReadonlySet<ProblemKey> = new Set(["no-quorum", "no-api", "no-space"]);
const NODE_FAILURES: ReadonlySet<ProblemKey> = new Set(["node-not-ready", "fault", "link-cut"]);

/** The index of the last milestone that the pod has reached. */
function progressOf({ node, containers, actual, believedReady }: PodView, truth: boolean): number {
  if (node === "") return 1;
  if (!containers.every(({ alive, state }) => (truth ? alive : state === "Running"))) return 2;
  // A pod on an unreachable node may still serve, but it is not Ready, and Services send it nothing.
  return believedReady && (!truth || actual === "ready") ? 4 : 3;
}

/** The problem that stops every instance of one of the components. */
const outageOf = (
  problems: readonly Problem[],
  names: readonly string[],
  host?: string,
): Problem | undefined =>
  problems.find(
    ({ key, values, severity }) =>
      (key === "no-leader" || key === "component-down" || key === "component-frozen") &&
      severity === "error" &&
      names.includes(values.name) &&
      (host === undefined || ("host" in values && values.host === host)),
  );

/** @param isOverdue the workload's pods should be ready by now. Until then, a probe is expected to fail. */
function podCauseOf(
  pod: PodView,
  progress: number,
  problems: readonly Problem[],
  isOverdue: boolean,
): Milestone["cause"] {
  if (progress === 1) return pod.why === "" && pod.scheduler === undefined ? undefined : pod;
  const ofNode = problems.filter(
    ({ subject }) => subject.id === pod.node || subject.id === `nodes/${pod.node}`,
  );
  return (
    ofNode.find(({ key }) => key === "node-down" || key === "node-without-machine") ??
    outageOf(problems, ["kubelet", "containerd"], pod.node) ??
    (pod.blocker?.cause === "missing" ||
    pod.look === "crash" ||
    pod.unresponsive ||
    (progress === 3 && pod.why !== "" && isOverdue)
      ? pod
      : undefined) ??
    ofNode.find(({ key }) => NODE_FAILURES.has(key)) ??
    problems.find(({ subject, isStarting }) => subject.id === pod.uid && !isStarting)
  );
}

function nodeCausesOf(
  cause: Milestone["cause"],
  waiting: readonly PodView[],
  problems: readonly Problem[],
): readonly Problem[] {
  if (!cause || "uid" in cause || (cause.key !== "node-down" && cause.key !== "node-not-ready")) return [];
  const nodes = new Set(waiting.map(({ node }) => node));
  return problems.filter(({ key, subject }) => key === cause.key && nodes.has(baseName(subject.id)));
}

/** The problems that block a step whatever its pods do. */
function blockersOf(
  { id, pods }: WorkloadView,
  isIncomplete: boolean,
  hasOwnScheduler: boolean,
  problems: readonly Problem[],
): Partial<Record<MilestoneName, Problem | undefined>> {
  return {
    desired: problems.find(({ key }) => WRITE_FAILURES.has(key)),
    created:
      outageOf(problems, ["kube-controller-manager"]) ??
      problems.find(({ key, values, subject }) =>
        key === "pods"
          ? isIncomplete && values.cause === "terminating" && pods.includes(subject.id)
          : key === "create-failed" && subject.id === id,
      ),
    scheduled: hasOwnScheduler ? undefined : outageOf(problems, ["kube-scheduler"]),
  };
}

export interface Tally {
  /** The pods that are neither terminating nor finished, by the index of their last milestone. */
  readonly byProgress: readonly (readonly PodView[])[];
  /** The number of pods above which further ones are surplus. */
  readonly limit: number;
  readonly rows: readonly Pick<Milestone, "name" | "count" | "isGap">[];
}

/** Counts in one pass, which is all that a collapsed card needs. @param truth false to use only the API's data */
export function tallyOf(workload: WorkloadView, pods: readonly PodView[], truth: boolean): Tally {
  const { want, kind, rolling, maxTotal, misscheduled = 0, progress } = workload;
  const byProgress = MILESTONES.map((): PodView[] => []);
  for (const pod of pods)
    if (pod.look !== "terminating" && pod.phase !== "Succeeded" && pod.phase !== "Failed")
      byProgress[progressOf(pod, truth)]?.push(pod);
  const reached = (at: number): number => byProgress.slice(at).reduce((sum, { length }) => sum + length, 0);
  // A rollout may exceed the desired number. A DaemonSet's surge is at most one pod on each node.
  const surges = kind === "DaemonSet" && byProgress.flat().some(({ revision }) => revision);
  const limit = (surges ? 2 * want : rolling ? maxTotal : want) + misscheduled;
  const created = reached(1);
  const gap =
    created >= want && created <= limit ? MILESTONES.findIndex((_, at) => reached(at) < created) : 1;
  // A pod that has stopped responding is Ready until Kubernetes notices.
  const ready = byProgress.flat().filter(({ believedReady }) => believedReady).length;
  const rows = MILESTONES.map((name, at) => ({
    name,
    count: at === 0 ? want : name === "ready" ? ready : reached(at),
    isGap: at === gap && progress.state !== "terminating",
  }));
  return { byProgress, limit, rows };
}

/** @param problems the reported ones, if the tally uses only the API's data */
export function milestonesOf(
  workload: WorkloadView,
  { byProgress, limit, rows }: Tally,
  problems: readonly Problem[],
): readonly Milestone[] {
  const created = rows[1]?.count ?? 0;
  const total = Math.max(workload.want, created);
  const isOverdue = problems.some(
    ({ key, values, subject, isStarting }) =>
      key === "pods" &&
      !isStarting &&
      (values.cause === "not-ready" || values.cause === "crash") &&
      workload.pods.includes(subject.id),
  );
  const causeOf = (pod: PodView, progress: number): Milestone["cause"] =>
    progress < 4 ? podCauseOf(pod, progress, problems, isOverdue) : undefined;
  const slotted = (total > MAX_SLOTS ? [] : byProgress)
    .flatMap((pods, progress) => pods.map((pod) => ({ pod, progress, cause: causeOf(pod, progress) })))
    .toSorted(
      (a, b) =>
        b.progress - a.progress || Number(a.pod.revision === "new") - Number(b.pod.revision === "new"),
    );
  const hasOwnScheduler = byProgress.some((pods) => pods.some(({ scheduler }) => scheduler));
  const blockers = blockersOf(workload, created < workload.want, hasOwnScheduler, problems);
  return rows.map(({ name, count, isGap }, at) => {
    const waiting = byProgress[at - 1] ?? [];
    const stateOf = (slot: number): SlotState => {
      const { pod, progress = 0, cause } = slotted[slot] ?? {};
      if (name === "ready" ? pod?.believedReady : progress >= at)
        return slot >= limit && at > 0 ? "surplus" : "done";
      return cause ? "failed" : progress === at - 1 ? "waiting" : "empty";
    };
    const blocked = waiting.find((pod) => causeOf(pod, at - 1));
    const reason = blockers[name] ?? (blocked && causeOf(blocked, at - 1));
    return {
      name,
      count,
      total,
      isGap,
      slots: Array.from({ length: total > MAX_SLOTS ? 0 : at === 0 ? count : total }, (_, slot) => ({
        state: stateOf(slot),
        revision: at === 0 ? undefined : slotted[slot]?.pod.revision,
      })),
      waiting,
      cause: reason,
      nodeCauses: nodeCausesOf(reason, waiting, problems),
    };
  });
}

const MILESTONE_OF_CAPTION: Partial<Readonly<Record<CaptionView["key"], MilestoneName>>> = {
  "deployment-made": "desired",
  "deployment-scaled": "desired",
  "deployment-image": "desired",
  "workload-made": "desired",
  "workload-scaled": "desired",
  "workload-updated": "desired",
  "replicaset-made": "created",
  "replicaset-scaled": "created",
  "pods-created": "created",
  "pods-deleted": "created",
  "pods-evicted": "created",
  "pods-preempted": "created",
  "pods-moved-on": "created",
  "pods-placed": "scheduled",
  "pods-bound": "scheduled",
  "pods-unplaced": "scheduled",
  "pods-found": "running",
  "pods-rejected": "running",
  "pods-waiting": "running",
  "pods-reported": "running",
  "pods-restarted": "running",
  "container-died": "running",
  "mount-failed": "running",
  "pods-ready": "ready",
  "pods-back": "ready",
  "pods-unready": "ready",
  "endpoints-added": "ready",
  "endpoints-removed": "ready",
};

/** The milestone that a caption is about, if it is about this workload or its pods. */
export const narratedMilestone = (
  { key, about }: Pick<CaptionView, "key" | "about">,
  { id, pods }: WorkloadView,
): MilestoneName | undefined =>
  about.some((one) => one === id || pods.includes(one)) ? MILESTONE_OF_CAPTION[key] : undefined;
