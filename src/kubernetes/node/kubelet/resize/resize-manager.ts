import { compareText } from "../../../../shared/text/compare";
import { qosClass } from "../../../api/objects/qos";
import { specRequests } from "../../../api/objects/pod-requests";
import { formatTime } from "../../../../shared/time/time";
import type { Pod, PodCondition } from "../../../api/types";
import { objectRef, type EventRecorder } from "../../../client/event-recorder";
import type { KernelEvent } from "../../../../machine/kernel/event-queue";
import type { Process } from "../../../../machine/kernel/process";
import type { PodStatus as CriPod } from "../../runtime/cri/types";
import { checkResourceFit, type NodeAdmissionState, type AdmissionRejection } from "../pods/admission";
import type { Allocations } from "./allocations";
import { hasDesiredResources } from "../containers/container-resources";
import { newest } from "../status/container-statuses";
import { RESIZE_RETRY } from "../defaults";
import { isSidecar } from "../pods/pod-kind";
import { resizing } from "./lazy";

/** The status conditions of a pod's resize. Both are undefined once it is complete. */
export interface ResizeConditions {
  readonly pending: PodCondition | undefined;
  readonly inProgress: PodCondition | undefined;
}

export interface ResizeManagerParts {
  readonly process: Process;
  readonly recorder: EventRecorder;
  readonly allocations: Allocations;
  /** Looks up a pod with its desired spec. */
  readonly pod: (uid: string) => Pod | undefined;
  /** Pods that consume node resources. */
  readonly active: () => Iterable<Pod>;
  readonly admissionState: () => NodeAdmissionState;
  /** Whether the initial pod list has completed. */
  readonly sourcesReady: () => boolean;
  /** Requests a pod sync. */
  readonly sync: (pod: Pod) => void;
}

const OVER: ResizeConditions = { pending: undefined, inProgress: undefined };

/** Accepts, defers or rejects resizes (`pkg/kubelet/allocation/allocation_manager.go`). Pod workers apply them. */
export class ResizeManager {
  readonly #parts: ResizeManagerParts;
  /** Pods whose desired and allocated resources differ. */
  readonly #waiting = new Set<string>();
  readonly #conditions = new Map<string, ResizeConditions>();
  #timer: KernelEvent | undefined;

  constructor(parts: ResizeManagerParts) {
    this.#parts = parts;
  }

  /** Undefined if the pod was never resized. */
  conditions(uid: string): ResizeConditions | undefined {
    return this.#conditions.get(uid);
  }

  /** Handles a pod that was admitted now or before a kubelet restart. */
  admitted(pod: Pod): void {
    const { allocations } = this.#parts;
    if (!allocations.has(pod.metadata.uid)) {
      allocations.set(pod);
      return;
    }
    const find = (type: string) => pod.status.conditions?.find((c) => c.type === type);
    const reported = { pending: find("PodResizePending"), inProgress: find("PodResizeInProgress") };
    if (reported.pending !== undefined || reported.inProgress !== undefined)
      this.#conditions.set(pod.metadata.uid, reported);
    this.changed(pod);
  }

  /** Queues a possible resize for the next `retry`. */
  changed(pod: Pod): void {
    const { uid } = pod.metadata;
    const { allocations } = this.#parts;
    if (!allocations.has(uid)) return;
    if (allocations.apply(pod) === pod && this.#conditions.get(uid)?.pending === undefined) return;
    this.#waiting.add(uid);
  }

  /** Retries deferred resizes, which may fit now. */
  retry(): void {
    if (this.#waiting.size === 0 || !this.#parts.sourcesReady()) return;
    const { kernel } = this.#parts.process;
    if (this.#timer !== undefined) kernel.cancel(this.#timer);
    this.#timer = undefined;
    for (const pod of this.#inOrder()) {
      const { uid } = pod.metadata;
      const before = this.#conditions.get(uid);
      this.#decide(pod);
      const after = this.#conditions.get(uid);
      if (after?.pending?.reason !== "Deferred") this.#waiting.delete(uid);
      if (after !== before) this.#parts.sync(pod);
    }
    if (this.#waiting.size === 0) return;
    this.#timer = this.#parts.process.after(RESIZE_RETRY, again, this as ResizeManager);
  }

  /** The retry timer's callback. */
  again(): void {
    this.#timer = undefined;
    this.retry();
  }

  /**
   * Orders pending resizes: those that increase no request first, then by priority, QoS class and longest wait.
   * Drops deleted pods.
   */
  #inOrder(): Pod[] {
    const found: Pod[] = [];
    for (const uid of this.#waiting) {
      const pod = this.#parts.pod(uid);
      if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) this.#waiting.delete(uid);
      else found.push(pod);
    }
    if (found.length < 2) return found;
    const since = (pod: Pod): string =>
      this.#conditions.get(pod.metadata.uid)?.pending?.lastTransitionTime ?? "9";
    const rank = (pod: Pod): number => (qosClass(pod.spec) === "Guaranteed" ? 0 : 1);
    return found.sort(
      (a, b) =>
        Number(this.#increasesRequests(a)) - Number(this.#increasesRequests(b)) ||
        (b.spec.priority ?? 0) - (a.spec.priority ?? 0) ||
        rank(a) - rank(b) ||
        compareText(since(a), since(b)),
    );
  }

  #increasesRequests(pod: Pod): boolean {
    const before = specRequests(this.#parts.allocations.apply(pod).spec);
    const after = specRequests(pod.spec);
    return after.cpuMilli > before.cpuMilli || after.memoryBytes > before.memoryBytes;
  }

  /** Allocates the desired resources, or sets PodResizePending. */
  #decide(pod: Pod): void {
    const { allocations, recorder, process } = this.#parts;
    const { uid, generation = 0 } = pod.metadata;
    const now = this.#conditions.get(uid) ?? OVER;
    if (allocations.apply(pod) === pod) {
      if (now.pending !== undefined) this.#conditions.set(uid, { ...now, pending: undefined });
      return;
    }
    const refusal = this.#refuse(pod);
    if (refusal === undefined) {
      allocations.set(pod);
      process.host.disk.fsync();
      const inProgress = this.#condition("PodResizeInProgress", undefined, generation);
      this.#conditions.set(uid, { pending: undefined, inProgress });
      recorder.event(
        objectRef(pod),
        "Normal",
        "ResizeStarted",
        resizing.get().resizeMessage("started", pod, generation),
      );
      return;
    }
    const { reason, message } = refusal;
    const { pending: old } = now;
    if (old?.reason === reason && old.message === message && old.observedGeneration === generation) return;
    const pending = this.#condition("PodResizePending", old, generation, refusal);
    this.#conditions.set(uid, { ...now, pending });
    if (old?.reason === reason && old.observedGeneration === generation) return;
    const text = resizing.get().resizeMessage(reason, pod, generation, message);
    recorder.event(objectRef(pod), "Warning", `Resize${reason}`, text);
  }

  #refuse(pod: Pod): AdmissionRejection | undefined {
    const { allocations, active } = this.#parts;
    const nodeState = this.#parts.admissionState();
    const { cpuMilli, memoryBytes } = specRequests(pod.spec);
    const { allocatable } = nodeState;
    const never = (resource: string, requested: number, capacity: number): AdmissionRejection => {
      const which = `${resource}, requested: ${requested}, capacity: ${capacity}`;
      return { reason: "Infeasible", message: `Node didn't have enough capacity: ${which}` };
    };
    if (memoryBytes > allocatable.memoryBytes) return never("memory", memoryBytes, allocatable.memoryBytes);
    if (cpuMilli > allocatable.cpuMilli) return never("cpu", cpuMilli, allocatable.cpuMilli);
    const others = [...active()].map((other) => allocations.apply(other));
    const lacking = checkResourceFit(pod, others, nodeState);
    return lacking === undefined ? undefined : { reason: "Deferred", message: lacking.message };
  }

  /** Checks whether actual resources match allocated ones (`IsPodResizeInProgress`). */
  look(pod: Pod, runtime: CriPod | undefined): void {
    const { uid, generation = 0 } = pod.metadata;
    const now = this.#conditions.get(uid);
    const running = runtime !== undefined && isBeingResized(pod, runtime);
    if (running === (now?.inProgress !== undefined)) return;
    if (running) {
      const inProgress = this.#condition("PodResizeInProgress", undefined, generation);
      this.#conditions.set(uid, { pending: now?.pending, inProgress });
      return;
    }
    const granted = now?.inProgress?.observedGeneration ?? generation;
    this.#conditions.set(uid, { pending: now?.pending, inProgress: undefined });
    const text = resizing.get().resizeMessage("completed", pod, granted);
    this.#parts.recorder.event(objectRef(pod), "Normal", "ResizeCompleted", text);
    this.retry();
  }

  /** Records a failure to apply an accepted resize. */
  failed(pod: Pod, message: string): void {
    const { uid, generation = 0 } = pod.metadata;
    const now = this.#conditions.get(uid) ?? OVER;
    const old = now.inProgress;
    if (old?.reason === "Error" && old.message === message && old.observedGeneration === generation) return;
    const inProgress = this.#condition("PodResizeInProgress", old, generation, { reason: "Error", message });
    this.#conditions.set(uid, { ...now, inProgress });
    const text = resizing.get().resizeMessage("error", pod, generation, message);
    this.#parts.recorder.event(objectRef(pod), "Warning", "ResizeError", text);
  }

  /** Clears the state of a terminated or deleted pod. */
  forget(uid: string): void {
    this.#waiting.delete(uid);
    this.#conditions.delete(uid);
    this.#parts.allocations.forget(uid);
  }

  #condition(
    type: string,
    old: PodCondition | undefined,
    observedGeneration: number,
    why?: AdmissionRejection,
  ): PodCondition {
    const now = formatTime(this.#parts.process.wallTime);
    const since = old?.reason === why?.reason ? old?.lastTransitionTime : undefined;
    const dates = { lastProbeTime: now, lastTransitionTime: since ?? now };
    return { type, status: "True", ...dates, observedGeneration, ...why };
  }
}

function isBeingResized(pod: Pod, runtime: CriPod): boolean {
  const { containers, initContainers } = pod.spec;
  for (const container of containers) {
    const last = newest(runtime, container.name);
    if (last?.state === "RUNNING" && !hasDesiredResources(container, last)) return true;
  }
  for (const container of initContainers ?? []) {
    if (!isSidecar(container)) continue;
    const last = newest(runtime, container.name);
    if (last?.state === "RUNNING" && !hasDesiredResources(container, last)) return true;
  }
  return false;
}

function again(manager: ResizeManager): void {
  manager.again();
}
