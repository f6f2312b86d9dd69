import type { Micros } from "../../../machine/kernel/time";
import type { PodWorkers, WorkerState } from "./pods/pod-workers";
import type { Backoff } from "./pods/sync-schedule";
import type { ProbeManager, ProbeView } from "./probes/probe-manager";
import type { ReasonCache } from "./containers/reason-cache";

/** A timer that a pod waits for on its node. */
export interface KubeletTimer {
  readonly kind: Backoff["kind"] | "termination grace";
  /** "" for the pod as a whole. */
  readonly container: string;
  readonly start: Micros;
  readonly end: Micros;
}

/** The kubelet's internal state for one pod. */
export interface KubeletPodView {
  readonly uid: string;
  readonly state: WorkerState;
  readonly timers: readonly KubeletTimer[];
  readonly probes: readonly ProbeView[];
  /** Waiting reasons by container name, such as `CrashLoopBackOff`. */
  readonly waiting: Readonly<Record<string, string>>;
}

/** The kubelet's observable state (`process.view`). */
export interface KubeletView {
  /** Looks up a pod by UID (not its mirror's). Returns undefined if it has no worker. */
  pod(uid: string): KubeletPodView | undefined;
  /** All pods that have a worker. */
  pods(): KubeletPodView[];
}

interface Parts {
  readonly workers: PodWorkers;
  readonly probes: ProbeManager;
  readonly reasons: ReasonCache;
  readonly now: () => Micros;
}

export function viewOf(parts: Parts): KubeletView {
  const one = (uid: string): KubeletPodView | undefined => {
    const worker = parts.workers.get(uid);
    if (worker === undefined) return undefined;
    const waiting: Record<string, string> = {};
    for (const c of worker.pod?.spec.containers ?? []) {
      const why = parts.reasons.get(uid, c.name);
      if (why !== undefined) waiting[c.name] = why.reason;
    }
    return {
      uid,
      state: worker.state,
      timers: timersOf(uid, parts),
      probes: parts.probes.view(uid),
      waiting,
    };
  };
  return {
    pod: one,
    pods: () => [...parts.workers.values()].map((w) => one(w.uid) as KubeletPodView),
  };
}

function timersOf(uid: string, parts: Parts): KubeletTimer[] {
  const worker = parts.workers.get(uid);
  const timers: KubeletTimer[] = [];
  if (worker === undefined) return timers;
  const now = parts.now();
  if (worker.deadline > now) {
    const start = worker.terminatingSince;
    timers.push({ kind: "termination grace", container: "", start, end: worker.deadline });
  }
  if (worker.state !== "syncing") return timers;
  const { initContainers = [], containers = [] } = worker.pod?.spec ?? {};
  for (const { name } of [...initContainers, ...containers]) {
    const { backoff, syncs } = parts.reasons.get(uid, name) ?? {};
    const end = syncs?.at(-1) ?? 0;
    if (backoff && end > now) timers.push({ ...backoff, container: name, end });
  }
  return timers;
}
