/**
 * Entry points for pod and pod template validation. The rules (`rules/pod`) load lazily: until a request
 * has waited for them, only the cluster's own pods exist, and those are valid.
 */
import { Lazy } from "../../../shared/lazy";
import type { FieldError } from "../field-error";
import type { Pod, PodSpec, PodTemplateSpec } from "../types";

/** The annotation that marks the mirror pod of a static pod. */
export const MIRROR = "kubernetes.io/config.mirror";
/** Go's rendering of an unnamed field path. */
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

/** Validates a workload's pod template. */
export function validatePodTemplate(template: PodTemplateSpec, field: string): FieldError[] {
  return podRules.ifLoaded?.validateTemplate(template, field) ?? [];
}
