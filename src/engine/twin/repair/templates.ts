/** Accessors for pod templates, so that pod repairs also apply to workloads. */
import type { Container, PodSpec, PodTemplateSpec, StoredObject } from "../../../kubernetes/api/types";
import type { DraftObject } from "./twin-draft";

interface Templated {
  readonly template?: PodTemplateSpec;
  readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } };
}
type Described = StoredObject & { readonly spec?: PodSpec & Templated };

/** An object's pod template. For a pod, its own metadata and spec. */
export function templateOf(object: StoredObject): PodTemplateSpec | undefined {
  const { kind, metadata, spec }: Described = object;
  if (kind === "Pod") return { metadata, ...(spec === undefined ? {} : { spec }) };
  return spec?.template ?? spec?.jobTemplate?.spec?.template;
}

/** Replaces an object's pod template. A pod keeps its own metadata. */
export function withTemplate(object: StoredObject, template: PodTemplateSpec): DraftObject {
  const { kind, spec }: Described = object;
  if (kind === "Pod") return { ...object, spec: template.spec };
  const { jobTemplate } = spec ?? {};
  if (jobTemplate === undefined) return { ...object, spec: { ...spec, template } };
  const job = { ...jobTemplate, spec: { ...jobTemplate.spec, template } };
  return { ...object, spec: { ...spec, jobTemplate: job } };
}

export function containersOf(spec: PodSpec | undefined): readonly Container[] {
  return spec === undefined ? [] : [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
}
