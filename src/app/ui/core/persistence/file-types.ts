/** Detects lessons and saved sessions from their content. */
import { unwrapJson } from "../../../../shared/data/unwrap-json";
import { isManifest } from "./manifests";

/** Returns the JSON of a saved session; undefined for a manifest or other text. */
export function sessionIn(content: string): string | undefined {
  if (/^\s*\{/.test(content)) return isManifest(content) ? undefined : content;
  const json = unwrapJson(content);
  return /^\{\s*"format"\s*:\s*"kubarium session"/.test(json) ? json : undefined;
}

/** Detects a lesson or a lab by its front matter, accepting the dashes and capitals of word processors. */
export function isLesson(content: string): boolean {
  const begin = content.slice(0, 2000);
  const [before, head] = begin.split(/^[^\S\r\n]*[-–—]{1,4}[^\S\r\n]*[\r\n]/m);
  if (head === undefined || before?.trim() !== "") return false;
  const isTitled = (text: string): boolean => /^\s*(?:format|title)\s*:/im.test(text) && !isManifest(text);
  // A setup or a lab's solution can follow the front matter at once.
  return isTitled(begin) || (/^format\s*:/im.test(head) && isTitled(head));
}
