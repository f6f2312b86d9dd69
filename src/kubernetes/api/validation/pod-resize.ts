/**
 * Validation of writes to pods/NAME/resize (`pkg/registry/core/pod/strategy.go` podResizeStrategy,
 * `pkg/apis/core/validation/validation.go` ValidatePodResize).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { forbiddenField, invalid } from "../field-error";
import type { FieldError } from "../field-error";
import { qosClass } from "../objects/qos";
import type { Container, Pod } from "../types";
import { MIRROR, NOWHERE, podRules } from "./pods";

type Requirements = NonNullable<Container["resources"]>;
type Amounts = Requirements["limits"];
type List = "containers" | "initContainers";

/**
 * Applies only the requested resources and resize policies to the stored pod. Renamed, reordered, added or removed
 * containers are kept as requested, for validation to reject.
 */
export function onlyResize(next: Pod, prev: Pod): Pod {
  const spec = { ...prev.spec, containers: resized(next.spec.containers ?? [], prev.spec.containers) };
  const { initContainers } = next.spec;
  if (initContainers !== undefined) {
    spec.initContainers = resized(initContainers, prev.spec.initContainers ?? []);
  } else delete spec.initContainers;
  if (next.spec.resources === undefined) delete spec.resources;
  else spec.resources = next.spec.resources;
  const metadata = { ...prev.metadata };
  const { managedFields } = next.metadata;
  if (managedFields !== undefined) metadata.managedFields = managedFields;
  else delete metadata.managedFields;
  return { ...prev, metadata, spec };
}

function resized(next: Container[], prev: readonly Container[]): Container[] {
  const fits = next.length === prev.length && next.every(({ name }, i) => name === prev[i]?.name);
  if (!fits) return next;
  return next.map(({ resources, resizePolicy }, i) => {
    const made: Container = { ...prev[i]!, resources: resources ?? {} };
    if (resizePolicy !== undefined) made.resizePolicy = resizePolicy;
    else delete made.resizePolicy;
    return made;
  });
}

/** Validates a resize. `next` must be the result of `onlyResize`. */
export function validatePodResize(next: Pod, prev: Pod): FieldError[] {
  if (prev.metadata.annotations?.[MIRROR] !== undefined) {
    return [forbiddenField(NOWHERE, "static pods cannot be resized")];
  }
  if (prev.spec.os?.name === "windows") {
    return [forbiddenField(NOWHERE, "windows pods cannot be resized")];
  }
  const errors = podRules.get().validateSpec(next.spec, "spec");
  const before = prev.status.qosClass ?? qosClass(prev.spec);
  if (before !== qosClass(next.spec)) {
    errors.push(invalid("spec", before, "Pod QOS Class may not change as a result of resizing"));
  }
  if (!nodeSupportsResize(prev)) {
    errors.push(forbiddenField("spec", "Pod running on node without support for resize"));
  }
  validateWhole(next.spec.resources, prev.spec.resources, errors);
  const moved = [...orderErrors(next, prev, "containers"), ...orderErrors(next, prev, "initContainers")];
  if (moved.length > 0) return [...errors, ...moved];
  for (const list of ["initContainers", "containers"] as const) {
    for (const [i, old] of (prev.spec[list] ?? []).entries()) {
      const now = next.spec[list]![i]!;
      validateRemovals(now.resources, old.resources, `spec.${list}[${i}].resources`, "resource", errors);
    }
  }
  for (const [i, old] of prev.spec.containers.entries()) {
    if (sameBut(next.spec.containers[i]!, old)) continue;
    errors.push(forbiddenField("spec", "only cpu and memory resources are mutable"));
  }
  for (const [i, old] of (prev.spec.initContainers ?? []).entries()) {
    validateInit(next.spec.initContainers![i]!, old, `spec.initContainers[${i}]`, errors);
  }
  return errors;
}

function validateInit(next: Container, prev: Container, field: string, errors: FieldError[]): void {
  if (!sameBut(next, prev)) {
    const text = "only cpu and memory resources for init or sidecar containers are mutable";
    errors.push(forbiddenField(field, text));
  }
  if (next.restartPolicy === "Always" || deepEqual(next, prev)) return;
  for (const { restartPolicy } of next.resizePolicy ?? []) {
    if (restartPolicy !== "RestartContainer") continue;
    const text = "non-sidecar init containers with a resize policy of RestartContainer cannot be resized";
    errors.push(forbiddenField(field, text));
  }
}

/** Validates a pod-level resize with the same rules as for containers. */
function validateWhole(
  next: Requirements | undefined,
  prev: Requirements | undefined,
  errors: FieldError[],
): void {
  if (prev !== undefined && next === undefined) {
    errors.push(forbiddenField("spec.resources", "pod-level resources cannot be removed"));
    return;
  }
  validateRemovals(next, prev, "spec.resources", "pod-level resource", errors);
  if (deepEqual(othersOf(next), othersOf(prev))) return;
  errors.push(forbiddenField("spec", "only cpu and memory resources are mutable at pod-level"));
}

/** Whether the pod's status shows that its kubelet supports resizing; true if no container is reported as running. */
function nodeSupportsResize({ status }: Pod): boolean {
  const running = status.containerStatuses?.find(({ state }) => state?.running !== undefined);
  return running === undefined || running.resources !== undefined;
}

function orderErrors(next: Pod, prev: Pod, list: List): FieldError[] {
  const now = next.spec[list] ?? [];
  const old = prev.spec[list] ?? [];
  if (now.length !== old.length) {
    return [forbiddenField(`spec.${list}`, `${list} may not be added or removed on resize`)];
  }
  const text = `${list} may not be renamed or reordered on resize`;
  const errors: FieldError[] = [];
  for (const [i, { name }] of old.entries()) {
    if (now[i]?.name !== name) errors.push(forbiddenField(`spec.${list}[${i}].name`, text));
  }
  return errors;
}

function validateRemovals(
  next: Requirements | undefined,
  prev: Requirements | undefined,
  field: string,
  what: string,
  errors: FieldError[],
): void {
  for (const list of ["requests", "limits"] as const) {
    const now = next?.[list] ?? {};
    const gone = Object.keys(prev?.[list] ?? {}).some((name) => now[name] === undefined);
    if (gone) errors.push(forbiddenField(`${field}.${list}`, `${what} ${list} cannot be removed`));
  }
}

/** Whether two containers are equal, ignoring CPU and memory. */
function sameBut(next: Container, prev: Container): boolean {
  return deepEqual(withoutCompute(next), withoutCompute(prev));
}

function withoutCompute(container: Container): Container {
  return { ...container, resources: othersOf(container.resources) };
}

function othersOf({ limits, requests, ...others }: Requirements = {}): Requirements {
  return { ...others, limits: rest(limits), requests: rest(requests) };
}

function rest(amounts: Amounts): NonNullable<Amounts> {
  const { cpu: _cpu, memory: _memory, ...others } = amounts ?? {};
  return others;
}
