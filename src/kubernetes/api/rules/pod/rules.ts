/** Validation of pods and pod templates. */
import { forbiddenField, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Pod, PodTemplateSpec } from "../../types";
import { validateAnnotations, validateLabels } from "../../validation/object-meta";
import { MIRROR, NOWHERE, type PodRules } from "../../validation/pods";
import { withLabelKeys } from "./affinity";
import {
  validateAnnotationsUpdate,
  validateAppArmorMatch,
  validatePodAnnotations,
  validateSeccompMatch,
} from "./annotations";
import { validateImageName } from "./container";
import { validateEphemeralUpdate } from "./ephemeral";
import { withPodLevelRequests } from "./pod-resources";
import { validatePodSpec } from "./spec";
import { validateStatus } from "./status";
import { validateSpecUpdate } from "./update";

/** Validation shared by create and update. */
function validateWhole({ metadata, spec }: Pod): FieldError[] {
  const errors: FieldError[] = [];
  validatePodAnnotations(metadata.annotations ?? {}, spec, "metadata.annotations", errors);
  errors.push(...validatePodSpec(spec, "spec", metadata.name ?? ""));
  validateTokens({ metadata, spec }, errors);
  for (const list of ["containers", "initContainers"] as const) {
    for (const [i, container] of (spec[list] ?? []).entries()) {
      validateImageName(container, `spec.${list}[${i}]`, errors);
    }
  }
  return errors;
}

/** A projected token requires a serviceAccountName. */
function validateTokens({ spec }: Pick<Pod, "metadata" | "spec">, errors: FieldError[]): void {
  if (spec.serviceAccountName) return;
  for (const [i, { projected }] of (spec.volumes ?? []).entries()) {
    for (const [j, { serviceAccountToken }] of (projected?.sources ?? []).entries()) {
      if (serviceAccountToken === undefined) continue;
      const field = `spec.volumes[${i}].projected.sources[${j}].serviceAccountToken`;
      errors.push(forbiddenField(field, "must not be specified when serviceAccountName is not set"));
    }
  }
}

function validate(pod: Pod): FieldError[] {
  const { metadata, spec } = pod;
  const errors = validateWhole(pod);
  if ((spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbiddenField("spec.ephemeralContainers", "cannot be set on create"));
  }
  if (spec.nodeName && (spec.schedulingGates ?? []).length > 0) {
    const text = "cannot be set until all schedulingGates have been cleared";
    errors.push(forbiddenField("spec.nodeName", text));
  }
  validateSeccompMatch(metadata.annotations ?? {}, spec, "spec", errors);
  validateAppArmorMatch(metadata.annotations ?? {}, spec, "spec", errors);
  return errors;
}

function validateUpdate(next: Pod, prev: Pod): FieldError[] {
  const { annotations = {} } = next.metadata;
  const { annotations: before = {} } = prev.metadata;
  if (next.spec === prev.spec && annotations === before) return [];
  const errors = validateWhole(next);
  validateAnnotationsUpdate(annotations, before, errors);
  if (next.spec !== prev.spec) validateSpecUpdate(next.spec, prev.spec, errors);
  return errors;
}

/** Validates an update of the ephemeralcontainers subresource. */
function validateEphemeral(next: Pod, prev: Pod): FieldError[] {
  if (prev.metadata.annotations?.[MIRROR] !== undefined) {
    return [forbiddenField(NOWHERE, "static pods do not support ephemeral containers")];
  }
  const errors = validateWhole(next);
  validateEphemeralUpdate(next.spec, prev.spec, errors);
  return errors;
}

const validTemplates = new WeakSet<PodTemplateSpec>();

function validateTemplate(template: PodTemplateSpec, field: string): FieldError[] {
  if (validTemplates.has(template)) return [];
  const errors: FieldError[] = [];
  const { labels = {}, annotations = {} } = template.metadata ?? {};
  validateLabels(labels, `${field}.labels`, errors);
  validateAnnotations(annotations, `${field}.annotations`, errors);
  const { spec } = template;
  if (spec === undefined) {
    errors.push(required(`${field}.spec`));
    return errors;
  }
  validatePodAnnotations(annotations, spec, `${field}.annotations`, errors);
  errors.push(...validatePodSpec(spec, `${field}.spec`));
  validateSeccompMatch(annotations, spec, `${field}.spec`, errors);
  validateAppArmorMatch(annotations, spec, `${field}.spec`, errors);
  if ((spec.ephemeralContainers ?? []).length > 0) {
    const text = "ephemeral containers not allowed in pod template";
    errors.push(forbiddenField(`${field}.spec.ephemeralContainers`, text));
  }
  if (errors.length === 0) validTemplates.add(template);
  return errors;
}

function prepare(pod: Pod): Pod {
  const spec = withPodLevelRequests(withLabelKeys(pod.spec, pod.metadata.labels ?? {}));
  return spec === pod.spec ? pod : { ...pod, spec };
}

export const rulesOfPods: PodRules = {
  prepare,
  validate,
  validateUpdate,
  validateEphemeral,
  validateStatus,
  validateSpec: validatePodSpec,
  validateTemplate,
};
