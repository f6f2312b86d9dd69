/** Selects the files that `kubectl apply --recursive` would read. It needs no cluster. */
import { sourceDocuments } from "../../../kubernetes/api/text/source-documents";
import { isManifest } from "../../../scene/manifests/check";
import { isManifestFile } from "../../../scene/manifests/source/file-types";
import { folderTools } from "../../../scene/manifests/validation/tool-inputs";
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { err, ok, type Result } from "../../../shared/result";
import { compareFileNames } from "../../../shared/text/compare-file-names";
import type { SubmissionProblem } from "../results";
import { MAX_EXPANDED_CHARS, MAX_FILES } from "./limits";

/** The characters of all values and their paths, which validation lists. Stops counting above `max`. */
function expandedSize(value: unknown, max: number, pathLength = 1): number {
  let size = pathLength + (typeof value === "string" ? value.length : 0);
  if (typeof value !== "object" || value === null) return size;
  for (const [key, member] of Object.entries(value)) {
    if (size > max) break;
    size += expandedSize(member, max - size, pathLength + key.length + 1);
  }
  return size;
}

/** @returns the manifests, in kubectl's order */
export function selectManifests(
  all: readonly ManifestFile[],
): Result<readonly ManifestFile[], SubmissionProblem> {
  if (all.length > MAX_FILES) return err({ type: "too-many", of: "files", max: MAX_FILES });
  const files = all.toSorted((a, b) => compareFileNames(a.name, b.name));
  const { toolOf } = folderTools(files);
  for (const { name } of files) {
    const tool = toolOf(name);
    if (tool) return err({ type: "tool-input", file: name, tool });
  }
  const manifests = files.filter(({ name }) => isManifest(name, files.length === 1));
  let room = MAX_EXPANDED_CHARS;
  let hasContent = false;
  for (const { name, text } of manifests)
    for (const { read } of sourceDocuments(text)) {
      hasContent ||= !read.ok || read.value !== null;
      if (read.ok) room -= expandedSize(read.value, room);
      if (room < 0) return err({ type: "expands", file: name });
    }
  if (hasContent) return ok(manifests);
  const skipped = files.filter((file) => !manifests.includes(file) && file.text.trim() !== "");
  return err({ type: "empty", skipped: (skipped.find(isManifestFile) ?? skipped[0])?.name });
}
