import { POD_REJECTED } from "../../../../shared/kubernetes/messages";
import { compareText } from "../../../../shared/text/compare";
import { qosClass } from "../../../api/objects/qos";
import { findCondition, isPodTerminal } from "../../../api/objects/meta";
import { formatTime } from "../../../../shared/time/time";
import { klogS } from "../../../api/klog";
import type { Pod, PodStatus } from "../../../api/types";
import type { Process } from "../../../../machine/kernel/process";
import { objectRef, type EventRecorder } from "../../../client/event-recorder";
import { checkPodAdmission, type NodeAdmissionState, type AdmissionRejection } from "./admission";
import type { Allocations } from "../resize/allocations";
import type { MirrorPods } from "./mirror-pods";
import type { Pleg } from "../pleg";
import { fullName, isMirror, isStatic } from "./pod-kind";
import type { PodManager } from "./pod-manager";
import type { PodWorkers } from "./pod-workers";
import type { ResizeManager } from "../resize/resize-manager";
import type { StatusManager } from "../status/status-manager";
import { podRounds } from "../pod-round";

export interface PodIntakeParts {
  readonly pods: PodManager;
  readonly statuses: StatusManager;
  readonly workers: PodWorkers;
  readonly mirrors: MirrorPods;
  readonly recorder: EventRecorder;
  readonly pleg: Pleg;
  readonly allocations: Allocations;
  readonly resizes: ResizeManager;
  /** Returns the node's current admission state. */
  readonly admissionState: () => NodeAdmissionState;
  readonly housekeepingSoon: () => void;
  readonly process: Process;
}

/**
 * Dispatches pod updates from the API and static manifests to the pod workers (`pkg/kubelet/kubelet.go`
 * HandlePodAdditions, HandlePodUpdates, HandlePodRemoves).
 */
export class PodIntake {
  readonly #parts: PodIntakeParts;
  /** Static pods that wait for a predecessor of the same name to terminate. */
  readonly #waiting = new Set<Pod>();

  constructor(parts: PodIntakeParts) {
    this.#parts = parts;
  }

  /** Handles a newly bound pod, or one from the initial list. */
  added(pod: Pod): void {
    if (isMirror(pod)) {
      this.#mirrorChanged(pod);
      return;
    }
    this.#log("SyncLoop ADD", pod);
    this.#parts.pods.set(pod);
    this.#parts.allocations.restore(pod);
    if (pod.metadata.deletionTimestamp === undefined) {
      if (!this.#admit(pod)) return;
      this.#parts.resizes.admitted(pod);
    }
    this.#parts.resizes.retry();
    // A stale API server may have omitted the pod earlier, causing its termination. If so, restart it.
    if (pod.metadata.deletionTimestamp === undefined) this.#parts.workers.again(pod);
    else this.#parts.workers.update(pod);
  }

  updated(old: Pod, pod: Pod): void {
    if (isMirror(pod)) {
      this.#mirrorChanged(pod);
      return;
    }
    this.#parts.pods.set(pod);
    this.#parts.statuses.observe(pod.metadata.uid, pod);
    if (!differs(old, pod) && !gatesMoved(old, pod)) return;
    const refused = this.#parts.statuses.get(pod.metadata.uid)?.phase === "Failed";
    const known = this.#parts.workers.get(pod.metadata.uid) !== undefined;
    if (refused && !known && pod.metadata.deletionTimestamp === undefined) return;
    if (old.spec !== pod.spec) {
      this.#parts.resizes.changed(pod);
      this.#parts.resizes.retry();
    }
    this.#parts.workers.update(pod);
  }

  /** Handles the deletion of a Pod object. */
  removed(pod: Pod): void {
    if (isMirror(pod)) {
      this.#parts.pods.deleteMirror(pod);
      const of = this.#parts.pods.staticOf(pod);
      if (of !== undefined) this.#parts.mirrors.ensure(of);
      return;
    }
    this.#log("SyncLoop REMOVE", pod);
    this.#parts.pods.delete(pod);
    const { uid } = pod.metadata;
    if (this.#parts.workers.get(uid) === undefined) this.#parts.statuses.forget(uid);
    else this.#parts.workers.end(uid, pod, pod.metadata.deletionGracePeriodSeconds);
    if (this.#parts.workers.get(uid) === undefined) this.#parts.resizes.forget(uid);
    this.#parts.resizes.retry();
    this.#parts.housekeepingSoon();
  }

  #log(message: string, { metadata: { namespace, name } }: Pod): void {
    klogS(this.#parts.process, "I", "kubelet.go:2537", message, {
      source: "api",
      pods: [`${namespace}/${name}`],
    });
  }

  #mirrorChanged(mirror: Pod): void {
    this.#parts.pods.setMirror(mirror);
    const of = this.#parts.pods.staticOf(mirror);
    if (of === undefined) return;
    this.#parts.mirrors.ensure(of);
    this.#parts.statuses.observe(of.metadata.uid, mirror);
    this.#parts.statuses.retry(of.metadata.uid);
  }

  /** Replaces the set of static pods. */
  manifests(list: readonly Pod[]): void {
    const names = new Set(list.map((pod) => pod.metadata.uid));
    for (const pod of [...this.#parts.pods.pods.values()]) {
      if (!isStatic(pod) || names.has(pod.metadata.uid)) continue;
      this.#parts.pods.delete(pod);
      if (!this.#waiting.delete(pod)) this.#parts.workers.end(pod.metadata.uid, pod, undefined);
      this.#parts.housekeepingSoon();
    }
    for (const pod of list) {
      if (this.#parts.pods.pods.has(pod.metadata.uid)) continue;
      this.#parts.pods.setStatic(pod);
      if (this.#predecessorRuns(pod)) this.#waiting.add(pod);
      else this.#parts.workers.again(pod);
    }
    this.#parts.mirrors.ensureAll();
  }

  /** Retries deferred resizes and waiting static pods after a pod terminates. */
  ended(): void {
    this.#parts.resizes.retry();
    for (const pod of this.#waiting) {
      if (this.#predecessorRuns(pod)) continue;
      this.#waiting.delete(pod);
      this.#parts.workers.again(pod);
    }
    this.#parts.housekeepingSoon();
  }

  /**
   * Admission results do not survive a kubelet restart. Once the Node and pods have synced, readmits all pods, oldest
   * first, and kills those that no longer fit. Pressure and shutdown are handled by their own managers.
   */
  readmit(isExempt: (pod: Pod) => boolean): void {
    const nodeState = {
      ...this.#parts.admissionState(),
      memoryPressure: false,
      diskPressure: false,
      isShuttingDown: false,
    };
    const all = [...this.#promised()].filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    const admitted = all.filter(isStatic);
    const candidates = all.filter((pod) => !isStatic(pod));
    candidates.sort((a, b) => compareText(a.metadata.creationTimestamp, b.metadata.creationTimestamp));
    for (const pod of candidates) {
      const refusal = isExempt(pod) ? undefined : checkPodAdmission(pod, admitted, nodeState);
      if (refusal === undefined) admitted.push(pod);
      else {
        this.#parts.statuses.setFinal(pod, this.#reject(pod, refusal));
        this.#parts.workers.end(pod.metadata.uid, undefined, 1);
      }
    }
  }

  /** Static pods with the same name must not overlap, because they use the same ports. */
  #predecessorRuns(pod: Pod): boolean {
    for (const worker of this.#parts.workers.values()) {
      if (worker.uid === pod.metadata.uid || worker.pod === undefined) continue;
      const running = worker.state === "syncing" || worker.state === "terminating";
      if (running && fullName(worker.pod) === fullName(pod)) return true;
    }
    return false;
  }

  /** Runs admission. A rejected pod is never started, and its status gives the reason. */
  #admit(pod: Pod): boolean {
    const { allocations } = this.#parts;
    const refusal = checkPodAdmission(
      allocations.apply(pod),
      [...this.#promised()],
      this.#parts.admissionState(),
    );
    // Pods that were started before a restart of the kubelet are checked by `readmit`.
    if (refusal === undefined || this.#parts.pleg.get(pod.metadata.uid) !== undefined) return true;
    if (pod.status.phase === "Running" || isPodTerminal(pod)) return true;
    this.#parts.statuses.set(pod, this.#reject(pod, refusal));
    return false;
  }

  /** Records the Event of a rejection, and returns the pod's status. */
  #reject(pod: Pod, refusal: AdmissionRejection): PodStatus {
    this.#parts.recorder.event(objectRef(pod), "Warning", refusal.reason, refusal.message);
    podRounds(this.#parts.process)?.begin(pod, "refuse");
    return {
      phase: "Failed",
      reason: refusal.reason,
      message: `${POD_REJECTED}: ${refusal.message}`,
      qosClass: qosClass(pod.spec),
      startTime: pod.status.startTime ?? formatTime(this.#parts.process.wallTime),
      observedGeneration: pod.metadata.generation ?? 1,
    };
  }

  /** The active pods with their allocated resources. */
  *#promised(): Generator<Pod> {
    for (const pod of this.active()) yield this.#parts.allocations.apply(pod);
  }

  /** Pods that consume node resources. */
  *active(): Generator<Pod> {
    for (const pod of this.#parts.pods.pods.values()) {
      const { uid } = pod.metadata;
      const phase = this.#parts.statuses.get(uid)?.phase ?? pod.status.phase;
      if (phase === "Failed" || phase === "Succeeded") continue;
      const worker = this.#parts.workers.get(uid);
      if (worker !== undefined && worker.state !== "syncing" && worker.state !== "terminating") continue;
      yield pod;
    }
  }
}

/** Whether a readiness gate's condition changed (NeedToReconcilePodReadiness). */
function gatesMoved(old: Pod, pod: Pod): boolean {
  if (old.status === pod.status) return false;
  return (pod.spec.readinessGates ?? []).some(
    ({ conditionType }) =>
      findCondition(old.status.conditions, conditionType)?.status !==
      findCondition(pod.status.conditions, conditionType)?.status,
  );
}

/** Whether an update needs a sync. Status-only updates do not. */
function differs(old: Pod, pod: Pod): boolean {
  const a = old.metadata;
  const b = pod.metadata;
  return (
    old.spec !== pod.spec ||
    a.labels !== b.labels ||
    a.annotations !== b.annotations ||
    a.deletionTimestamp !== b.deletionTimestamp ||
    a.deletionGracePeriodSeconds !== b.deletionGracePeriodSeconds
  );
}
