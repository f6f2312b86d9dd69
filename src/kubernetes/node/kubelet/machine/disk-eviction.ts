/**
 * Handles low disk space: reports DiskPressure, removes exited containers and unused images, then evicts pods one by
 * one if needed (`pkg/kubelet/eviction/eviction_manager.go` synchronize).
 */
import { lowOnResource } from "../../../../shared/kubernetes/messages";
import { klogS } from "../../../api/klog";
import { formatBytes } from "../../../api/notation/quantity";
import { podRequests } from "../../../api/objects/pod-requests";
import type { Pod } from "../../../api/types";
import { objectRef } from "../../../client/event-recorder";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import { BLOCK, diskSpaceOf, usedBy } from "../../../../machine/kernel/disk-space";
import type { ContainerStats } from "../../runtime/cri/types";
import { EVICTION_CLEANUP, PRESSURE_TRANSITION } from "../defaults";
import { isCritical, specGrace } from "../pods/pod-kind";
import { PODS } from "../volumes/volume-paths";
import { waitUntil, type KubeletControl } from "./control";
import { offenders, rankForEviction } from "./eviction";
import { ImageGc } from "./image-gc";
import { diskThresholds, durationOr, type Threshold } from "./thresholds";

/** `evictionMonitoringPeriod` */
const PERIOD: Micros = 10 * SECOND;
const RESOURCE = "ephemeral-storage";

export function* monitorDisk(kubelet: KubeletControl): Task {
  const eviction = new DiskEviction(kubelet);
  for (;;) {
    const evicted = yield* eviction.synchronize();
    if (evicted === undefined) {
      kubelet.process.kernel.setQuiet(true);
      yield PERIOD;
    } else {
      yield SECOND;
      yield* waitUntil(() => kubelet.hasEnded(evicted.metadata.uid), EVICTION_CLEANUP);
    }
  }
}

/** A container's writable layer, plus one block for its log. */
const usageOf = ({ diskBytes }: ContainerStats): number => (Math.ceil(diskBytes / BLOCK) + 1) * BLOCK;

class DiskEviction {
  readonly #kubelet: KubeletControl;
  readonly #thresholds: readonly Threshold[];
  readonly #images: ImageGc;
  readonly #metSince = new Map<Threshold, Micros>();
  #lastMet: Micros = -Infinity;

  constructor(kubelet: KubeletControl) {
    this.#kubelet = kubelet;
    this.#thresholds = diskThresholds(kubelet.settings);
    this.#images = new ImageGc(kubelet);
  }

  /** Returns the evicted pod, if any. */
  *synchronize(): Task<Pod | undefined> {
    const { process, pleg, cri } = this.#kubelet;
    const ended = [...pleg.pods()].filter(({ uid }) => this.#kubelet.hasEnded(uid));
    for (const path of ended.flatMap(({ uid }) => this.#emptyDirs(uid))) process.host.disk.unlink(path);
    yield* this.#images.collectIfDue(this.#available());
    if (this.#observe() === undefined) return undefined;
    this.#log("attempting to reclaim");
    this.#kubelet.nodeEvent("Warning", "EvictionThresholdMet", `Attempting to reclaim ${RESOURCE}`);
    for (const { id } of ended.flatMap(({ containers }) => containers))
      yield* cri.call("RemoveContainer", { containerId: id });
    yield* this.#images.free(Infinity);
    const stats = yield* cri.call("ContainerStats", {}, { quiet: true });
    const threshold = this.#observe();
    this.#log(
      threshold ? "must evict pod(s) to reclaim" : "able to reduce resource pressure without evicting pods.",
    );
    return threshold !== undefined && stats.ok ? this.#evictOne(threshold, stats.value) : undefined;
  }

  #available(): number {
    return diskSpaceOf.get()(this.#kubelet.process.host).available();
  }

  #emptyDirs(uid: string): string[] {
    return this.#kubelet.process.host.disk.list(`${PODS}${uid}/volumes/kubernetes.io~empty-dir/`);
  }

  /** Updates DiskPressure, and returns a threshold whose grace period has elapsed. */
  #observe(): Threshold | undefined {
    const kubelet = this.#kubelet;
    const { now, kernel } = kubelet.process;
    const available = this.#available();
    for (const one of this.#thresholds) {
      const since = this.#metSince.get(one);
      if (available < one.bytes + (since === undefined ? 0 : one.minimumReclaim))
        this.#metSince.set(one, since ?? now);
      else this.#metSince.delete(one);
    }
    if (this.#metSince.size > 0) this.#lastMet = now;
    const transition = durationOr(kubelet.settings["evictionPressureTransitionPeriod"], PRESSURE_TRANSITION);
    const pressure = now - this.#lastMet < transition;
    if (pressure !== kubelet.diskPressure) {
      kubelet.diskPressure = pressure;
      kernel.setQuiet(false);
      kubelet.healthChanged();
    }
    return this.#thresholds.find((one) => now - (this.#metSince.get(one) ?? Infinity) >= one.gracePeriod);
  }

  #evictOne(threshold: Threshold, stats: readonly ContainerStats[]): Pod | undefined {
    const { process, recorder, settings } = this.#kubelet;
    const statsOf = ({ metadata }: Pod): ContainerStats[] =>
      stats.filter(({ podUid }) => podUid === metadata.uid);
    const usage = Array.from(this.#kubelet.activePods(), (pod) => {
      const volumes = this.#emptyDirs(pod.metadata.uid).map((path) => usedBy(process.host.disk.read(path)));
      const bytes = [...volumes, ...statsOf(pod).map(usageOf)].reduce((sum, one) => sum + one, 0);
      return { pod, bytes, requested: podRequests(pod).ephemeralBytes };
    });
    const pod = rankForEviction(usage).find((one) => !isCritical(one.pod))?.pod;
    if (pod === undefined) {
      this.#log("unable to evict any pods from the node", {});
      return undefined;
    }
    const message =
      `${lowOnResource(RESOURCE)} Threshold quantity: ${formatBytes(threshold.bytes)}, ` +
      `available: ${formatBytes(this.#available())}. ${offenders(pod, stats, RESOURCE, usageOf)}`;
    const soft = Math.min(Number(settings["evictionMaxPodGracePeriod"]) || 0, specGrace(pod));
    process.kernel.setQuiet(false);
    recorder.event(objectRef(pod), "Warning", "Evicted", message);
    this.#kubelet.evict(pod, message, threshold.gracePeriod === 0 ? 1 : Math.max(1, soft));
    return pod;
  }

  #log(text: string, values: Readonly<Record<string, string>> = { resourceName: RESOURCE }): void {
    klogS(this.#kubelet.process, "I", "eviction_manager.go:376", `Eviction manager: ${text}`, values);
  }
}
