import { formatTime, parseTime } from "../../../../shared/time/time";
import { claimsDevices } from "../../../api/objects/device-claims";
import type { Pod, PodStatus } from "../../../api/types";
import { objectRef, type EventRecorder } from "../../../client/event-recorder";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import type { CriClient } from "../../runtime/cri/client";
import type { PodStatus as CriPod } from "../../runtime/cri/types";
import { devices } from "../devices/lazy";
import type { Allocations } from "../resize/allocations";
import type { ContainerFacts } from "../status/container-statuses";
import type { MirrorPods } from "./mirror-pods";
import type { Pleg } from "../pleg";
import { isStatic } from "./pod-kind";
import { graceOf, type PodKiller } from "./pod-killer";
import type { PodRuntime } from "./pod-runtime";
import { withSandbox } from "../status/pod-conditions";
import { podStatusOf } from "../status/pod-status";
import { DONE, FAILED, type PodSyncer, type PodWorker, type SyncOutcome } from "./pod-workers";
import type { ProbeManager } from "../probes/probe-manager";
import type { ReasonCache } from "../containers/reason-cache";
import type { ResizeManager } from "../resize/resize-manager";
import type { RuntimeState } from "../runtime-state";
import type { StatusManager } from "../status/status-manager";
import { isOver } from "../status/status-patch";
import type { VolumeManager } from "../volumes/volume-manager";
import { podRounds } from "../pod-round";
import { podObserverOf, type StopCause } from "../../runtime/cri/pod-observer";

export interface PodSyncerParts {
  readonly process: Process;
  readonly cri: CriClient;
  readonly pleg: Pleg;
  readonly statuses: StatusManager;
  readonly probes: ProbeManager;
  readonly runtime: PodRuntime;
  readonly runtimeState: RuntimeState;
  readonly killer: PodKiller;
  readonly mirrors: MirrorPods;
  readonly recorder: EventRecorder;
  readonly reasons: ReasonCache;
  readonly allocations: Allocations;
  readonly resizes: ResizeManager;
  readonly volumes: VolumeManager;
  /** Called when a worker finishes cleaning up its pod. */
  readonly onFinished: () => void;
}

/** The sync steps of a pod worker (`pkg/kubelet/kubelet.go` SyncPod, SyncTerminatingPod, SyncTerminatedPod). */
export class KubeletPodSyncer implements PodSyncer {
  readonly #parts: PodSyncerParts;
  /** The runtime status of terminating pods. */
  readonly #ending = new Map<string, CriPod>();
  /** Evicted pods whose containers are yet to be removed. */
  readonly #evicted = new Map<string, CriPod>();

  constructor(parts: PodSyncerParts) {
    this.#parts = parts;
  }

  *sync(worker: PodWorker, wanted: Pod): Task<SyncOutcome> {
    const { pleg, probes, runtime, runtimeState, mirrors, recorder, allocations, resizes, volumes } =
      this.#parts;
    const rounds = podRounds(this.#parts.process);
    rounds?.note(wanted, "runtime", runtimeState.up ? "done" : "waiting");
    // All pods are resynced once the runtime is reachable.
    if (!pleg.listed) return DONE;
    yield* pleg.fresh(worker.uid);
    if (worker.ending.settled) return DONE;
    const runtimePod = pleg.get(worker.uid);
    // Sync to the allocated resources, ignoring pending resizes.
    const pod = allocations.apply(wanted);
    resizes.look(pod, runtimePod);
    const status = this.report(wanted, runtimePod, false);
    if (isOver(status) || this.#overdue(worker, pod, status)) return { kind: "terminal" };
    // All pods are resynced when the runtime recovers.
    if (!runtimeState.up) return DONE;
    if (runtimeState.networkError !== undefined && pod.spec.hostNetwork !== true) {
      const text = `network is not ready: container runtime network not ready: ${runtimeState.networkError}`;
      recorder.event(objectRef(pod), "Warning", "NetworkNotReady", text);
      rounds?.note(pod, "network", "waiting");
      return { kind: "network" };
    }
    if (isStatic(pod)) mirrors.ensure(pod);
    const mount = volumes.ready(pod) ? "mounted" : yield* volumes.mount(pod, worker.ending);
    // Upstream also retries mounts between syncs, so a timeout must not delay the next attempt.
    if (mount === "timed out") return { kind: "at", at: this.#parts.process.now };
    if (mount === "failed") return FAILED;
    rounds?.note(pod, "volumes", "done");
    probes.add(pod);
    const outcome = yield* runtime.sync(pod, runtimePod, status, worker.ending, (listed) => {
      rounds?.note(pod, "sandbox", "done");
      rounds?.see(pod, listed);
      const { process, statuses } = this.#parts;
      statuses.set(pod, withSandbox(pod, statuses.previous(pod), formatTime(process.wallTime)));
    });
    if (worker.ending.settled) return DONE;
    if (outcome.resizeError !== undefined) {
      resizes.failed(pod, outcome.resizeError);
      this.report(worker.pod ?? wanted, pleg.get(worker.uid), false);
    }
    // Start errors reach the status with the next sync. So a pod shows `Error` before `CrashLoopBackOff`.
    if (outcome.failed) return FAILED;
    return outcome.retryAt === undefined ? DONE : { kind: "at", at: outcome.retryAt };
  }

  *terminate(worker: PodWorker): Task<boolean> {
    const { cri, killer, pleg, probes, process, statuses } = this.#parts;
    const { uid } = worker;
    podObserverOf(process)?.terminating(uid, this.#stopCause(worker));
    probes.stopLiveness(uid);
    if (worker.pod !== undefined && pleg.listed) this.report(worker.pod, pleg.get(uid), false);
    // Relist, to include containers that were being created when termination began.
    const listed = yield* cri.call("ListPodSandbox", { podUids: [uid] });
    podRounds(process)?.note(worker.pod, "runtime", listed.ok ? "done" : "waiting");
    if (!listed.ok) return false;
    const status = listed.value[0];
    const { pod } = worker;
    if (status !== undefined) {
      const grace =
        pod === undefined ? Math.max(1, worker.graceOverride ?? 1) * SECOND : this.#grace(worker, pod);
      worker.deadline = process.now + grace;
      this.#ending.set(uid, status);
      const fine = yield* killer.killPod(pod, status, grace);
      this.#ending.delete(uid);
      worker.deadline = 0;
      if (!fine) return false;
    }
    probes.remove(uid);
    const after = yield* cri.call("ListPodSandbox", { podUids: [uid] });
    if (!after.ok) return false;
    const left = after.value[0];
    if (left?.containers.some((c) => c.state === "RUNNING") === true) return false;
    podRounds(process)?.note(pod, "teardown", "done");
    if (worker.pod === undefined) return true;
    // Upstream's removal of an evicted pod's containers races with reading their exit codes
    // (kubernetes/kubernetes#122160). Here the removal always comes first, as on the recorded node.
    if (left && statuses.previous(worker.pod).reason === "Evicted") {
      this.#evicted.set(uid, left);
      this.report(worker.pod, undefined, false);
    } else this.report(worker.pod, left, true);
    return true;
  }

  *terminated(worker: PodWorker): Task {
    const { pod, uid } = worker;
    const evicted = this.#evicted.get(uid);
    if (pod && evicted) {
      this.#evicted.delete(uid);
      yield* this.#parts.runtime.remove(evicted);
      this.report(pod, undefined, true);
    }
    this.#parts.volumes.lasting?.release(uid);
    if (pod !== undefined && claimsDevices(pod)) yield* devices.get().release(this.#parts.process, uid);
    if (pod !== undefined) this.#parts.statuses.finish(pod);
    this.#parts.onFinished();
  }

  /** Generates a pod's status and passes it to the status manager. */
  report(wanted: Pod, runtimePod: CriPod | undefined, terminal: boolean): PodStatus {
    const { statuses, process, allocations, resizes } = this.#parts;
    const pod = allocations.apply(wanted);
    podRounds(process)?.see(pod, runtimePod);
    const previous = statuses.previous(pod);
    const status = podStatusOf({
      pod,
      runtime: runtimePod,
      previous,
      facts: this.#facts(pod),
      resize: resizes.conditions(pod.metadata.uid),
      hostIp: process.host.ip,
      now: process.wallTime,
      terminal,
    });
    statuses.set(pod, status);
    return status;
  }

  #facts(pod: Pod): ContainerFacts {
    const { probes, reasons, process } = this.#parts;
    return {
      dateOf: process.host.clock.at,
      waitingReason: (name) => reasons.get(pod.metadata.uid, name),
      ready: (container, id) => probes.succeeded(pod, container, "readiness", id),
      started: (container, id) => probes.succeeded(pod, container, "startup", id),
    };
  }

  #stopCause({ pod }: PodWorker): StopCause {
    const status = pod && this.#parts.statuses.previous(pod);
    if (status?.reason === "Evicted") return "eviction";
    return status && isOver(status) ? "kubelet" : "deletion";
  }

  #grace(worker: PodWorker, pod: Pod): Micros {
    return graceOf(pod, worker.graceOverride);
  }

  /** A second deletion may shorten the grace period of terminating containers. */
  graceChanged(worker: PodWorker): void {
    const status = this.#ending.get(worker.uid);
    if (status === undefined || worker.pod === undefined) return;
    const { killer, process } = this.#parts;
    const grace = this.#grace(worker, worker.pod);
    if (process.now + grace >= worker.deadline) return;
    worker.deadline = process.now + grace;
    killer.hurry(status, grace);
  }

  /** Enforces `activeDeadlineSeconds` (`pkg/kubelet/active_deadline.go`). */
  #overdue(worker: PodWorker, pod: Pod, status: PodStatus): boolean {
    const { process, recorder, statuses } = this.#parts;
    const seconds = pod.spec.activeDeadlineSeconds;
    worker.due = Infinity;
    if (seconds === undefined || status.startTime === undefined) return false;
    const end = parseTime(status.startTime) + seconds * SECOND - process.host.clockOffset;
    if (end > process.now) {
      worker.due = end;
      return false;
    }
    const reason = "DeadlineExceeded";
    const message = "Pod was active on the node longer than the specified deadline";
    recorder.event(objectRef(pod), "Normal", reason, message);
    statuses.set(pod, { ...status, phase: "Failed", reason, message });
    return true;
  }
}
