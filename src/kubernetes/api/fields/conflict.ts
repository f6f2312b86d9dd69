/** Server-side apply conflicts (apimachinery `pkg/util/managedfields/internal/conflict.go`). */
import { compareText } from "../../../shared/text/compare";
import { applyConflict } from "../requests/status";
import type { Status, StatusCause } from "../types";
import { describeElement } from "./element";
import { pathsOf, type FieldSet } from "./field-set";
import type { ManagedFieldsEntry } from "./managers";

/** A manager and its conflicting fields. */
export interface Conflict {
  readonly entry: ManagedFieldsEntry;
  readonly fields: FieldSet;
}

/** Formats a manager for error messages. */
export function describeManager({
  manager = "",
  operation,
  apiVersion,
  subresource,
}: ManagedFieldsEntry): string {
  const subresourceText = subresource === undefined ? "" : ` with subresource ${JSON.stringify(subresource)}`;
  return `${JSON.stringify(manager)}${subresourceText}${operation === "Update" ? ` using ${apiVersion}` : ""}`;
}

export function describePath(path: readonly string[]): string {
  return path.map(describeElement).join("");
}

/** Builds the 409 for an apply conflict. */
export function conflictStatus(conflicts: readonly Conflict[]): Status {
  const byManager = conflicts.map(({ entry, fields }) => ({
    name: describeManager(entry),
    paths: pathsOf(fields).map(describePath),
  }));
  byManager.sort((a, b) => compareText(a.name, b.name));
  const causes: StatusCause[] = [];
  for (const { name, paths } of byManager) {
    for (const field of paths) {
      causes.push({ reason: "FieldManagerConflict", message: `conflict with ${name}`, field });
    }
  }
  const [only] = causes;
  if (only !== undefined && causes.length === 1) {
    return applyConflict(`Apply failed with 1 conflict: ${only.message}: ${only.field}`, causes);
  }
  const texts = byManager.map(({ name, paths }) => {
    return `conflicts with ${name}:\n${paths.map((path) => `- ${path}`).join("\n")}`;
  });
  return applyConflict(`Apply failed with ${causes.length} conflicts: ${texts.join("\n")}`, causes);
}
