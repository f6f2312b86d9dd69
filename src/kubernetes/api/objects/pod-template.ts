/** Compares pod templates between Deployments and their ReplicaSets. */
import { deepEqual } from "../../../shared/data/deep-equal";
import type { PodTemplateSpec } from "../types";

export const POD_TEMPLATE_HASH = "pod-template-hash";

/** Whether two templates are equal, ignoring the `pod-template-hash` label. */
export function sameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || !deepEqual(a.spec, b.spec)) return false;
  return deepEqual(withoutHash(a).metadata, withoutHash(b).metadata);
}

/** Removes the `pod-template-hash` label. */
export function withoutHash(template: PodTemplateSpec): PodTemplateSpec {
  const { [POD_TEMPLATE_HASH]: _hash, ...labels } = template.metadata?.labels ?? {};
  return { ...template, metadata: { ...template.metadata, labels } };
}
