import type { Pod } from "../../../api/types";
import type { Task } from "../../../../machine/kernel/task";
import { criErrorText, type CriClient } from "../../runtime/cri/client";
import type { ContainerResources } from "../../runtime/cri/types";
import { desiredResources } from "../containers/container-resources";
import { isSidecar } from "../pods/pod-kind";
import type { Resize } from "../pods/pod-actions";

interface Step extends Resize {
  readonly wanted: ContainerResources;
  /** The resources last applied by the runtime. */
  applied: ContainerResources;
}

/**
 * Applies allocated resources to running containers: memory before CPU, and decreases before increases. Returns the
 * first error (`pkg/kubelet/kuberuntime/kuberuntime_manager.go` doPodResizeAction).
 */
export function* resizeContainers(
  cri: CriClient,
  pod: Pod,
  resizes: readonly Resize[],
): Task<string | undefined> {
  const steps = resizes.map<Step>(({ container, record }) => ({
    container,
    record,
    wanted: desiredResources(container),
    applied: record.resources,
  }));
  const tooSmall = yield* checkUsage(cri, pod, steps);
  if (tooSmall !== undefined) return tooSmall;
  for (const [limit, request] of PARTS) {
    const concerned = steps.filter(
      ({ wanted, applied }) => wanted[limit] !== applied[limit] || wanted[request] !== applied[request],
    );
    const growth = ({ wanted, applied }: Step): number =>
      wanted[limit] - applied[limit] || wanted[request] - applied[request];
    concerned.sort((a, b) => Number(growth(a) > 0) - Number(growth(b) > 0));
    for (const step of concerned) {
      const { record, wanted, applied } = step;
      const resources = { ...applied, [limit]: wanted[limit], [request]: wanted[request] };
      const updated = yield* cri.call("UpdateContainerResources", { containerId: record.id, resources });
      if (!updated.ok) return criErrorText(updated.error);
      step.applied = resources;
    }
  }
  return undefined;
}

const PARTS = [
  ["memoryLimit", "memoryRequest"],
  ["cpuLimit", "cpuRequest"],
] as const;

/** Rejects a memory limit below current usage, which would cause an OOM kill. */
function* checkUsage(cri: CriClient, pod: Pod, steps: readonly Step[]): Task<string | undefined> {
  const lowered = steps.filter(({ wanted, applied }) => isLess(wanted.memoryLimit, applied.memoryLimit));
  const limits = podLimits(pod, steps);
  const podLowered = isLess(limits.wanted, limits.applied);
  if (lowered.length === 0 && !podLowered) return undefined;
  const stats = yield* cri.call("ContainerStats", {});
  if (!stats.ok) return criErrorText(stats.error);
  const own = stats.value.filter(({ podUid }) => podUid === pod.metadata.uid);
  const problems: string[] = [];
  const check = (what: string, limit: number, used: number): void => {
    if (used <= limit) return;
    problems.push(`attempting to set ${what} memory limit (${limit}) below current usage (${used})`);
  };
  if (podLowered)
    check(
      "pod",
      limits.wanted,
      own.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
    );
  for (const { container, record, wanted } of lowered) {
    const used = own.find(({ id }) => id === record.id)?.memoryBytes ?? 0;
    check(`container ${JSON.stringify(container.name)}`, wanted.memoryLimit, used);
  }
  if (problems.length === 0) return undefined;
  const all = problems.length === 1 ? problems[0] : `[${problems.join(", ")}]`;
  return `cannot decrease memory limits: ${all}`;
}

/** Compares limits, where 0 means unlimited. */
function isLess(limit: number, than: number): boolean {
  return limit > 0 && (than === 0 || limit < than);
}

/** Sums the containers' memory limits; 0 if any is unlimited. */
function podLimits(pod: Pod, steps: readonly Step[]): { readonly wanted: number; readonly applied: number } {
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? []).filter(isSidecar)];
  const wanted = containers.map((container) => desiredResources(container).memoryLimit);
  const actual = containers.map(({ name }, i) => {
    const step = steps.find(({ container }) => container.name === name);
    return step === undefined ? wanted[i]! : step.applied.memoryLimit;
  });
  const total = (limits: readonly number[]): number =>
    limits.includes(0) ? 0 : limits.reduce((sum, limit) => sum + limit, 0);
  return { wanted: total(wanted), applied: total(actual) };
}
