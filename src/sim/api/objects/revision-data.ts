/** The snapshot of its owner that a ControllerRevision stores. */
import type { ControllerRevision, PodTemplateSpec } from "../types";

/** A patch that makes the template what it was; `kubectl rollout undo` sends it as it is. */
export function dataOf(template: PodTemplateSpec): NonNullable<ControllerRevision["data"]> {
  return { spec: { template: { ...template, $patch: "replace" } } } as NonNullable<
    ControllerRevision["data"]
  >;
}

/** The template that a revision keeps. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec {
  const data = revision.data as { spec?: { template?: PodTemplateSpec & { $patch?: string } } } | undefined;
  const { $patch: _directive, ...template } = data?.spec?.template ?? {};
  return template;
}
