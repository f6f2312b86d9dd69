/**
 * Warnings for created and updated workloads (`pkg/registry/apps`, `pkg/registry/batch`: WarningsOnCreate,
 * WarningsOnUpdate).
 */
import { lazyRules } from "../lazy-rules";
import type { ApiObject, PodTemplateSpec } from "../types";
import { isDns1123Label } from "../validation/names";

/**
 * Warnings for a kind with a pod template at `path`, emitted when the spec is new or changed. `named`: pod names
 * derive from the object's name.
 */
export function templateWarnings<T extends ApiObject>(
  path: string,
  templateOf: (obj: T) => PodTemplateSpec | undefined,
  named = false,
): (obj: T, prev: T | undefined) => string[] {
  return (obj, prev) => {
    if (prev !== undefined && specOf(obj) === specOf(prev)) return [];
    const template = templateOf(obj);
    const texts =
      (template?.spec && lazyRules.ifLoaded?.warnings.pod(template.spec, template.metadata, path)) ?? [];
    return named && prev === undefined ? [...nameWarnings(obj, "Pod names and hostnames"), ...texts] : texts;
  };
}

function specOf(obj: ApiObject): unknown {
  return (obj as { spec?: unknown; template?: unknown }).spec ?? (obj as { template?: unknown }).template;
}

/** Warns if a name that is used in hostnames is not a DNS label. */
export function nameWarnings({ metadata }: ApiObject, use: string): string[] {
  const problems = isDns1123Label(metadata.name ?? "", false);
  if (problems.length === 0) return [];
  const text = `this is used in ${use}, which can result in surprising behavior; a DNS label is recommended`;
  return [`metadata.name: ${text}: [${problems.join(" ")}]`];
}
