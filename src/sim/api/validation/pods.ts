/**
 * Entry points for pod and pod template validation. The rules (`rules/pod`) load lazily: until a request
 * has waited for them, only the cluster's own pods exist, and those are valid.
 */
import { Lazy } from "../../../shared/lazy";
import type { FieldError } from "../field-error";
import type { Pod, PodSpec, PodTemplateSpec } from "../types";

/** On the objects that stand for static pods. */
export const MIRROR = "kubernetes.io/config.mirror";
/** A path without a name, as Go prints it. */
export const NOWHERE = "[]";

export interface PodRules {
  /** Merges label keys such as `matchLabelKeys` into the pod's affinity selectors. */
  prepare(pod: Pod): Pod;
  validate(pod: Pod): FieldError[];
  validateUpdate(next: Pod, prev: Pod): FieldError[];
  validateEphemeral(next: Pod, prev: Pod): FieldError[];
  validateStatus(next: Pod, prev: Pod): FieldError[];
  validateSpec(spec: PodSpec, field: string): FieldError[];
  validateTemplate(template: PodTemplateSpec, field: string): FieldError[];
}

export const podRules = new Lazy<PodRules>("the checks of pods");

/** Errors of the template of a workload. */
export function validatePodTemplate(template: PodTemplateSpec, field: string): FieldError[] {
  return podRules.ifLoaded?.validateTemplate(template, field) ?? [];
}
