/** The snapshot of its owner that a ControllerRevision stores. */
import type { ControllerRevision, PodTemplateSpec } from "../types";

/** Builds the patch that restores a template. `kubectl rollout undo` sends it unchanged. */
export function dataOf(template: PodTemplateSpec): NonNullable<ControllerRevision["data"]> {
  return { spec: { template: { ...template, $patch: "replace" } } } as NonNullable<
    ControllerRevision["data"]
  >;
}

/** Extracts the pod template from a revision. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec {
  const data = revision.data as { spec?: { template?: PodTemplateSpec & { $patch?: string } } } | undefined;
  const { $patch: _directive, ...template } = data?.spec?.template ?? {};
  return template;
}
