/** English messages for the workload bar and its list. */
import { plural } from "./plural";

/** Short enough for the workload bar. */
const ABSENT: Readonly<Record<string, string>> = {
  "kube-controller-manager": "no controllers",
  "kube-scheduler": "no scheduler",
};

export const workloadBar = {
  release: {
    group: (name: string) => `Releases and autoscaling of ${name}`,
    more: "More",
    next: (version: string) => `Release ${version}`,
    other: "Release…",
    broken: "Release a broken version",
    brokenShort: "Release broken",
    rollback: (target: string) => `Roll back to ${target}`,
    revision: (revision: number) => `revision ${revision}`,
    addPreStop: "Add preStop",
    removePreStop: "Remove preStop",
    autoscale: "Autoscale",
    removeAutoscaler: "Delete the autoscaler",
    usage: (percent: number | undefined) => (percent === undefined ? "unknown" : `${percent} %`),
    target: (percent: number) => `target ${percent} %`,
    readyOf: (version: string, ready: number, total: number) => `${version}: ${ready} of ${total} ready`,
  },
  ledger: {
    title: "Workloads",
    /** Each follows a number. */
    counted: {
      desired: "desired",
      created: "created",
      scheduled: "scheduled",
      running: "running",
      ready: "ready",
      responding: "responding",
      reported: "reported",
    },
    expand: (name: string) => `Milestones of ${name}`,
    /** Replaces the milestones while they all equal the desired count. */
    settled: (count: number): string => (count === 0 ? "no pods" : count === 1 ? "ready" : "all ready"),
    bar: "Focused workload",
    none: "No workloads",
    failing: (count: number) => `${plural(count, "other workload")} with a problem`,
    actionsOf: (name: string) => `Actions for ${name}…`,
    inEtcd: (kind: string) => `${kind}, in etcd`,
    perNode: "one for each eligible node",
    noEligibleNode: "no eligible node",
    autoscaler: "autoscaler",
    cpu: (usage: number | undefined, target: number) =>
      `CPU ${usage === undefined ? "unknown" : `${usage} %`}, target ${target} %`,
    controller: (kind: string) => `${kind} controller`,
    kubelets: "kubelets",
    probes: "readiness probes",
    reported: (count: number) => `Reported: ${count} ready`,
    responding: (count: number) =>
      count === 0 ? "None responds" : `Only ${count} ${count === 1 ? "responds" : "respond"}`,
    cutOff: (count: number) => `${count} on a node that is cut off`,
    terminating: (count: number) => `${count} Terminating`,
    surplus: (count: number) => `${count} more than desired`,
    noQuorum: "etcd has no quorum",
    absent: ABSENT,
    notRunning: (component: string) => `${component} is not running`,
    budget: (name: string, count: number) => `Budget ${name}: at least ${count} ready`,
    blocksDrain: (host: string) => `It blocks the drain of ${host}`,
    pendingScale: (now: number, desired: number) => `${now} → ${desired}, sending…`,
    notACount: (typed: string) => `“${typed}” is not a number of replicas`,
    tooMany: (replicas: number) => `${replicas} replicas exceed the limit`,
    replicaLimit: (max: number) =>
      `This control scales to at most ${max} replicas. Use kubectl scale for more.`,
    job: { done: "done", running: "running", waiting: "not running", failed: "failed" },
    activeJobs: (count: number) => plural(count, "active Job"),
    nextRun: (span: string) => `next run in ${span}`,
    held: {
      paused: "Paused",
      suspended: "Suspended",
      partition: "The rollout waits at its partition",
      "on-delete": "OnDelete: old pods stay until they are deleted",
      forbid: "Forbid: runs are skipped while a Job is active",
      gated: "Waiting for scheduling gates",
    },
    failed: (reason: string) => `Failed: ${reason}`,
    deleting: (finalizers: string) => `Being deleted. Finalizers: ${finalizers}`,
    autoscalerDisabled: "The autoscaler is disabled at 0 replicas",
    misscheduled: (count: number) =>
      count === 1 ? "1 stays on a node that takes no new pod" : `${count} stay on nodes that take no new pod`,
    stillRunning: (count: number) => `${count} still running, but reported not ready`,
    otherScheduler: (name: string) => `No scheduler named ${name} has picked up the pod`,
    fewer: (name: string) => `Scale ${name} down`,
    more: (name: string) => `Scale ${name} up`,
    wantField: (name: string) => `Desired replicas of ${name}`,
    revisions: (old: number, current: number) => `Rollout: ${old} old, ${current} new`,
    newImage: "New:",
    maxTotal: (count: number) => `At most ${plural(count, "pod")}`,
    minAvailable: (count: number) => `At least ${count} available`,
    image: "Click to change the image",
  },
};
