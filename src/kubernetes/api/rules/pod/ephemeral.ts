/** Validation of ephemeral containers. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { forbiddenField, notFoundField } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { PodSpec } from "../../types";
import { validateImageName } from "./container";

type EphemeralContainer = NonNullable<PodSpec["ephemeralContainers"]>[number];

/** Fields that ephemeral containers do not support. */
const NOT_ALLOWED = [
  ...["ports", "resources", "resizePolicy", "restartPolicy", "restartPolicyRules", "livenessProbe"],
  ...["readinessProbe", "startupProbe", "lifecycle"],
];

export function validateEphemeral(
  container: EphemeralContainer,
  { containers = [], initContainers = [] }: Partial<PodSpec>,
  field: string,
  errors: FieldError[],
): void {
  const text = "cannot be set for an Ephemeral Container";
  validateImageName(container, field, errors);
  const target = container.targetContainerName ?? "";
  if (target !== "" && ![...containers, ...initContainers].some(({ name }) => name === target)) {
    errors.push(notFoundField(`${field}.targetContainerName`, target));
  }
  const fields = new Map<string, unknown>(Object.entries(container));
  for (const key of NOT_ALLOWED) {
    const value = fields.get(key);
    if (value === undefined || deepEqual(value, {}) || deepEqual(value, [])) continue;
    errors.push(forbiddenField(`${field}.${key}`, text));
  }
  for (const [i, mount] of (container.volumeMounts ?? []).entries()) {
    for (const key of ["subPath", "subPathExpr"] as const) {
      if (mount[key]) errors.push(forbiddenField(`${field}.volumeMounts[${i}].${key}`, text));
    }
  }
}

/** Ephemeral containers may be added, but not changed or removed. */
export function validateEphemeralUpdate(next: PodSpec, prev: PodSpec, errors: FieldError[]): void {
  const field = "spec.ephemeralContainers";
  for (const old of prev.ephemeralContainers ?? []) {
    const now = next.ephemeralContainers?.find(({ name }) => name === old.name);
    if (deepEqual(now, old)) continue;
    const act = now === undefined ? "removed" : "changed";
    const text = `existing ephemeral containers ${JSON.stringify(old.name)} may not be ${act}\n`;
    errors.push(forbiddenField(field, text));
  }
}
