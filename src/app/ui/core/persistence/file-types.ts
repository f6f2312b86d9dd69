/** Detects lessons and saved sessions from their content. */
import { unwrapJson } from "../../../../shared/data/unwrap-json";
import { isManifest } from "./manifests";

/** Returns the JSON of a saved session; undefined for a manifest or other text. */
export function sessionIn(content: string): string | undefined {
  if (/^\s*\{/.test(content)) return isManifest(content) ? undefined : content;
  const json = unwrapJson(content);
  return /^\{\s*"format"\s*:\s*"kubarium session"/.test(json) ? json : undefined;
}

/** Detects a lesson by its front matter, accepting the dashes and capitals of word processors. */
export function isLesson(content: string): boolean {
  const begin = content.slice(0, 2000);
  return (
    /^\s*[-–—]{1,4}\s*[\r\n]/.test(begin) && /^\s*(?:format|title)\s*:/im.test(begin) && !isManifest(begin)
  );
}
