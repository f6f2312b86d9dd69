import { lowOnResource } from "../../../../shared/kubernetes/messages";
import { podRequests } from "../../../api/objects/pod-requests";
import type { Pod } from "../../../api/types";
import { formatBytes, value } from "../../../api/notation/quantity";
import { objectRef, type EventRecorder } from "../../../client/event-recorder";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import type { Micros } from "../../../../machine/kernel/time";
import type { CriClient } from "../../runtime/cri/client";
import type { ContainerStats } from "../../runtime/cri/types";
import { diskSpaces } from "../../../../machine/kernel/disk-space";
import { diskMonitor, type KubeletControl } from "./control";
import { NOTHING_RESERVED } from "../reserved";
import type { NodeFacts } from "./node-object";
import { EVICTION_CLEANUP, PRESSURE_TRANSITION } from "../defaults";
import { podRounds, type PodUsage } from "../pod-round";
import { isCritical } from "../pods/pod-kind";
import { hasStorageLimit } from "./storage-limits";
import { podFeatures } from "../pod-features";

/**
 * Evicts pods one at a time under memory pressure (`pkg/kubelet/eviction/eviction_manager.go`). Also enforces local
 * storage limits, and starts `disk-eviction` once disk usage is tracked.
 */
export class EvictionManager {
  readonly #process: Process;
  readonly #cri: CriClient;
  readonly #recorder: EventRecorder;
  readonly #freeMemory: number;
  readonly #host: KubeletControl;
  #lastMet: Micros = -Infinity;
  #pressure = false;
  #busy = false;
  #monitorsDisk = false;

  constructor({ reserved = NOTHING_RESERVED }: NodeFacts, host: KubeletControl) {
    this.#process = host.process;
    this.#cri = host.cri;
    this.#recorder = host.recorder;
    this.#freeMemory = reserved.freeMemory;
    this.#host = host;
  }

  get memoryPressure(): boolean {
    return this.#pressure;
  }

  /** Checks host memory and pod storage usage. Called every 10 s. */
  check(): void {
    const { host, now } = this.#process;
    if (!this.#monitorsDisk && diskSpaces.has(host.disk)) {
      this.#monitorsDisk = true;
      this.#process.spawn("disk eviction", diskMonitor.get()(this.#host));
    }
    let used = 0;
    for (const p of host.processes.values()) used += p.memoryBytes;
    const available = host.memoryBytes - used;
    if (available < this.#freeMemory) {
      this.#lastMet = now;
      this.#setPressure(true);
      if (!this.#busy) {
        this.#busy = true;
        this.#process.spawn("eviction", this.#reclaim(Math.max(0, available)));
      }
    } else if (this.#pressure && now - this.#lastMet >= PRESSURE_TRANSITION) this.#setPressure(false);
    const limited: Pod[] = [];
    for (const pod of this.#host.activePods())
      if (hasStorageLimit(pod) && !isCritical(pod)) limited.push(pod);
    if (limited.length > 0) this.#process.spawn("local storage", this.#checkStorage(limited));
  }

  *#checkStorage(pods: readonly Pod[]): Task {
    const stats = yield* this.#cri.call("ContainerStats", {}, { quiet: true });
    const active = new Set([...this.#host.activePods()].map(({ metadata }) => metadata.uid));
    for (const pod of pods) {
      const message = stats.ok
        ? podFeatures.get().storageProblem(this.#process.host, pod, stats.value)
        : undefined;
      if (message === undefined || !active.has(pod.metadata.uid)) continue;
      this.#process.kernel.setQuiet(false);
      this.#recorder.event(objectRef(pod), "Warning", "Evicted", message);
      this.#host.evict(pod, message, 1, "limit");
    }
  }

  #setPressure(pressure: boolean): void {
    if (pressure === this.#pressure) return;
    this.#pressure = pressure;
    this.#process.kernel.setQuiet(false);
    this.#host.healthChanged();
  }

  *#reclaim(available: number): Task {
    this.#host.nodeEvent("Warning", "EvictionThresholdMet", "Attempting to reclaim memory");
    const response = yield* this.#cri.call("ContainerStats", {}, { quiet: true });
    const stats = response.ok ? response.value : [];
    const ranking = rankForEviction(this.#usage(stats));
    const pod = ranking[0]?.pod;
    if (pod !== undefined) {
      const threshold = this.#freeMemory;
      const message =
        `${lowOnResource("memory")} Threshold quantity: ${formatBytes(threshold)}, ` +
        `available: ${formatBytes(available)}. ${offenders(pod, stats, "memory", (one) => one.memoryBytes)}`;
      this.#recorder.event(objectRef(pod), "Warning", "Evicted", message);
      this.#host.evict(pod, message, 1);
      podRounds(this.#process)?.note(pod, "rank", "done", { eviction: { available, threshold, ranking } });
      const until = this.#process.now + EVICTION_CLEANUP;
      while (this.#process.now < until && !this.#host.hasEnded(pod.metadata.uid)) yield 1_000_000;
    }
    this.#busy = false;
  }

  #usage(stats: readonly ContainerStats[]): PodUsage[] {
    const bytes = new Map<string, number>();
    for (const s of stats) bytes.set(s.podUid, (bytes.get(s.podUid) ?? 0) + s.memoryBytes);
    const usage: PodUsage[] = [];
    for (const pod of this.#host.activePods()) {
      if (isCritical(pod)) continue;
      const requested = podRequests(pod).memoryBytes;
      usage.push({ pod, bytes: bytes.get(pod.metadata.uid) ?? 0, requested });
    }
    return usage;
  }
}

/**
 * Ranks pods by whether usage exceeds requests, then by lowest priority, then by largest excess (`helpers.go`
 * rankMemoryPressure, rankDiskPressureFunc).
 */
export function rankForEviction(usage: readonly PodUsage[]): PodUsage[] {
  const above = (u: PodUsage): number => (u.bytes > u.requested ? 0 : 1);
  return [...usage].sort(
    (a, b) =>
      above(a) - above(b) ||
      (a.pod.spec.priority ?? 0) - (b.pod.spec.priority ?? 0) ||
      b.bytes - b.requested - (a.bytes - a.requested),
  );
}

/** The part of an eviction's message that names the containers above their request (`helpers.go` evictionMessage). */
export function offenders(
  { metadata, spec }: Pod,
  stats: readonly ContainerStats[],
  resource: string,
  usageOf: (stats: ContainerStats) => number,
): string {
  let text = "";
  for (const { name, resources } of [...spec.containers, ...(spec.initContainers ?? [])]) {
    const [used = 0] = stats.filter((one) => one.podUid === metadata.uid && one.name === name).map(usageOf);
    const request = resources?.requests?.[resource] ?? "0";
    const using = `Container ${name} was using ${formatBytes(used)}, request is ${request}`;
    if (used > value(request)) text += `${using}, has larger consumption of ${resource}. `;
  }
  return text;
}
