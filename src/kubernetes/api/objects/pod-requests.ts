/** Computes a pod's resource requests (`staging/src/k8s.io/component-helpers/resource/helpers.go`). */
import { effectiveSpec, type Resizable } from "./effective-spec";
import { milliValue, value } from "../notation/quantity";
import type { Container, PodSpec } from "../types";

/** Resource amounts in the units that the scheduler and kubelet use. */
export interface Resources {
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly ephemeralBytes: number;
  /** Other resources such as `nvidia.com/gpu`, in whole units; undefined if there are none. */
  readonly extended: ReadonlyMap<string, number> | undefined;
}

type Quantities = Readonly<Record<string, string>>;

interface Sum {
  cpuMilli: number;
  memoryBytes: number;
  ephemeralBytes: number;
  extended: Map<string, number> | undefined;
}

const cache = new WeakMap<PodSpec, Resources>();

/** A pod's resource requests; during a resize, the maximum of actual and desired. */
export function podRequests(pod: Resizable): Resources {
  return specRequests(effectiveSpec(pod));
}

/**
 * A spec's resource requests: the larger of the sum over containers and sidecars and the peak during init
 * containers, or the pod-level requests if set, plus overhead. Cached per spec.
 */
export function specRequests(spec: PodSpec): Resources {
  const known = cache.get(spec);
  if (known !== undefined) return known;
  const computed = sumRequests(spec);
  cache.set(spec, computed);
  return computed;
}

/** True if the pod requests CPU or memory as a whole (`IsPodLevelRequestsSet`). */
export const hasPodLevelRequests = ({ resources }: PodSpec): boolean =>
  resources?.requests?.["cpu"] !== undefined || resources?.requests?.["memory"] !== undefined;

function sumRequests(spec: PodSpec): Resources {
  const total = emptySum();
  for (const container of spec.containers) add(total, requestsOf(container));
  const sidecars = emptySum();
  const peak = emptySum();
  for (const init of spec.initContainers ?? []) {
    const requests = requestsOf(init);
    if (init.restartPolicy === "Always") {
      add(total, requests);
      add(sidecars, requests);
      raise(peak, sidecars);
    } else {
      const whileRunning = emptySum();
      add(whileRunning, requests);
      addSum(whileRunning, sidecars);
      raise(peak, whileRunning);
    }
  }
  raise(total, peak);
  const { cpu, memory } = spec.resources?.requests ?? {};
  if (cpu !== undefined) total.cpuMilli = milliValue(cpu);
  if (memory !== undefined) total.memoryBytes = value(memory);
  if (spec.overhead !== undefined) add(total, spec.overhead);
  return total;
}

function requestsOf(container: Container): Quantities | undefined {
  return container.resources?.requests;
}

function emptySum(): Sum {
  return { cpuMilli: 0, memoryBytes: 0, ephemeralBytes: 0, extended: undefined };
}

/** Converts a resource list, such as a node's allocatable. A missing list counts as zero. */
export function toResources(quantities: Quantities | undefined): Resources {
  const sum = emptySum();
  add(sum, quantities);
  return sum;
}

function add(sum: Sum, quantities: Quantities | undefined): void {
  if (quantities === undefined) return;
  for (const name in quantities) {
    const quantity = quantities[name]!;
    switch (name) {
      case "cpu":
        sum.cpuMilli += milliValue(quantity);
        break;
      case "memory":
        sum.memoryBytes += value(quantity);
        break;
      case "ephemeral-storage":
        sum.ephemeralBytes += value(quantity);
        break;
      default:
        sum.extended ??= new Map();
        sum.extended.set(name, (sum.extended.get(name) ?? 0) + value(quantity));
    }
  }
}

function addSum(sum: Sum, other: Resources): void {
  sum.cpuMilli += other.cpuMilli;
  sum.memoryBytes += other.memoryBytes;
  sum.ephemeralBytes += other.ephemeralBytes;
  if (other.extended === undefined) return;
  sum.extended ??= new Map();
  for (const [name, n] of other.extended) sum.extended.set(name, (sum.extended.get(name) ?? 0) + n);
}

function raise(sum: Sum, other: Resources): void {
  sum.cpuMilli = Math.max(sum.cpuMilli, other.cpuMilli);
  sum.memoryBytes = Math.max(sum.memoryBytes, other.memoryBytes);
  sum.ephemeralBytes = Math.max(sum.ephemeralBytes, other.ephemeralBytes);
  if (other.extended === undefined) return;
  sum.extended ??= new Map();
  for (const [name, n] of other.extended) {
    sum.extended.set(name, Math.max(sum.extended.get(name) ?? 0, n));
  }
}
