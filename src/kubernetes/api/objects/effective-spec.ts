/**
 * A pod's effective resources during an in-place resize (`staging/src/k8s.io/component-helpers/resource/helpers.go`
 * with UseStatusResources).
 */
import { compareQuantities } from "../notation/quantity";
import type { Container, ContainerStatus, Pod, PodSpec } from "../types";

type Amounts = Readonly<Record<string, string>>;

/** The pod fields needed to compute resources. */
export interface Resizable {
  readonly spec: PodSpec;
  readonly metadata?: { readonly generation?: number };
  readonly status?: Pod["status"];
}

/**
 * Returns the spec with each container's resources set to the maximum of desired, allocated and actual. An
 * infeasible resize is ignored. In the common case of no resize, detected by generation, returns the spec itself.
 */
export function effectiveSpec(pod: Resizable): PodSpec {
  const { spec, status } = pod;
  if (status === undefined || (pod.metadata?.generation ?? 1) <= 1) return spec;
  const infeasible = isResizeInfeasible(status);
  const containers = effective(spec.containers, status.containerStatuses, infeasible);
  const { initContainers } = spec;
  const inits = initContainers && effective(initContainers, status.initContainerStatuses, infeasible);
  if (containers === spec.containers && inits === initContainers) return spec;
  return inits === undefined ? { ...spec, containers } : { ...spec, containers, initContainers: inits };
}

function isResizeInfeasible({ conditions }: Pod["status"]): boolean {
  const pending = conditions?.find(({ type }) => type === "PodResizePending");
  return pending?.reason === "Infeasible";
}

function effective(
  containers: Container[],
  statuses: readonly ContainerStatus[] | undefined,
  infeasible: boolean,
): Container[] {
  let changed = false;
  const made = containers.map((container) => {
    const status = statuses?.find(({ name }) => name === container.name);
    const actual = status?.resources;
    if (actual === undefined) return container;
    const { resources } = container;
    const held = maxAmounts(actual.requests, status?.allocatedResources);
    const requests = infeasible ? held : maxAmounts(resources?.requests, held);
    const limits = infeasible ? actual.limits : maxAmounts(resources?.limits, actual.limits);
    if (same(requests, resources?.requests) && same(limits, resources?.limits)) return container;
    changed = true;
    return {
      ...container,
      resources: { ...resources, ...(requests && { requests }), ...(limits && { limits }) },
    };
  });
  return changed ? made : containers;
}

/** The larger amount of each resource. */
function maxAmounts(a: Amounts | undefined, b: Amounts | undefined): Record<string, string> | undefined {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  const made: Record<string, string> = { ...a };
  for (const [name, amount] of Object.entries(b)) {
    const other = made[name];
    if (other === undefined || compareQuantities(amount, other) > 0) made[name] = amount;
  }
  return made;
}

function same(a: Amounts | undefined, b: Amounts | undefined): boolean {
  if (a === b) return true;
  const names = Object.keys(a ?? {});
  if (names.length !== Object.keys(b ?? {}).length) return false;
  return names.every((name) => a?.[name] === b?.[name]);
}
