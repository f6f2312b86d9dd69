import { formatBytes, formatMilli, milliValue, value } from "../../../api/notation/quantity";
import type { Container } from "../../../api/types";
import type { ContainerResources, ContainerStatus as CriContainer } from "../../runtime/cri/types";

/** The `resources` field of a container's spec or status. */
export type Requirements = NonNullable<Container["resources"]>;

const NONE: Requirements = Object.freeze({});

/** The desired resources of a container or of a whole pod. */
export function desiredResources({ resources }: Pick<Container, "resources">): ContainerResources {
  const { requests, limits } = resources ?? NONE;
  const cpu = (text: string | undefined): number => (text === undefined ? 0 : milliValue(text));
  const bytes = (text: string | undefined): number => (text === undefined ? 0 : value(text));
  return {
    cpuRequest: cpu(requests?.["cpu"]),
    cpuLimit: cpu(limits?.["cpu"]),
    memoryRequest: bytes(requests?.["memory"]),
    memoryLimit: bytes(limits?.["memory"]),
  };
}

interface Comparison {
  readonly with: Requirements;
  readonly equal: boolean;
  readonly shown: Requirements;
}

/** Caches the last comparison with the spec, which every sync needs and which rarely changes. */
const compared = new WeakMap<CriContainer, Comparison>();

function compare(container: Container, record: CriContainer): Comparison {
  const resources = container.resources ?? NONE;
  const known = compared.get(record);
  if (known?.with === resources) return known;
  const wanted = desiredResources(container);
  const actual = record.resources;
  const equal =
    wanted.cpuRequest === actual.cpuRequest &&
    wanted.cpuLimit === actual.cpuLimit &&
    wanted.memoryRequest === actual.memoryRequest &&
    wanted.memoryLimit === actual.memoryLimit;
  const made = { with: resources, equal, shown: equal ? resources : shownResources(resources, actual) };
  compared.set(record, made);
  return made;
}

/** True if a running container's resources match its spec. */
export function hasDesiredResources(container: Container, record: CriContainer): boolean {
  return compare(container, record).equal;
}

/**
 * Resources for a container's status: actual if it is running, else allocated (`pkg/kubelet/kubelet_pods.go`
 * convertContainerStatusResources).
 */
export function statusResources(container: Container, record: CriContainer): Requirements {
  return record.state === "RUNNING" ? compare(container, record).shown : (container.resources ?? NONE);
}

function shownResources(allocated: Requirements, actual: ContainerResources): Requirements {
  const { limits, requests } = allocated;
  const made: Requirements = { ...allocated };
  if (limits !== undefined) made.limits = { ...limits, ...amounts(actual.cpuLimit, actual.memoryLimit) };
  if (requests !== undefined) {
    made.requests = { ...requests, ...amounts(actual.cpuRequest, actual.memoryRequest) };
  }
  return made;
}

function amounts(cpu: number, memory: number): Record<string, string> {
  const made: Record<string, string> = {};
  if (cpu > 0) made["cpu"] = formatMilli(cpu);
  if (memory > 0) made["memory"] = formatBytes(memory);
  return made;
}
