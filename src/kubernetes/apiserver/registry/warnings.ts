/**
 * `Warning` response headers (apiserver `pkg/endpoints/filters/warning.go`, apimachinery `pkg/util/net/http.go`
 * NewWarningHeader).
 */
import { lazyRules } from "../../api/lazy-rules";
import type { ApiResponse } from "../../../shared/http/http";
import type { ApiObject } from "../../api/types";
import type { Scope } from "./scope";

/** A request's duplicate fields and collected warnings. */
export interface Notes {
  readonly duplicateFields: readonly string[];
  /** Deduplicated warning messages. */
  readonly warnings: string[];
}

/** Above this total length, each warning is truncated to `TEXT_MAX`. */
const TOTAL_MAX = 4096;
const TEXT_MAX = 256;
const NO_FIELDS: readonly string[] = [];

export function newNotes(duplicateFields: readonly string[] = NO_FIELDS): Notes {
  return { duplicateFields, warnings: [] };
}

/** Adds a warning for the client, ignoring duplicates. */
export function warn({ notes }: Scope, text: string): void {
  if (text !== "" && !notes.warnings.includes(text)) notes.warnings.push(text);
}

/** Adds the collected warnings to a response. */
export function withWarnings(response: ApiResponse, { notes }: Scope): ApiResponse {
  const { warnings } = notes;
  if (warnings.length === 0) return response;
  return { ...response, headers: { ...response.headers, warning: warningHeader(warnings) } };
}

/** Joins warnings into one header, each as `299 - "text"`. */
export function warningHeader(texts: readonly string[]): string {
  const total = texts.reduce((sum, text) => sum + text.length, 0);
  const shown = total <= TOTAL_MAX ? texts : texts.map((text) => text.slice(0, TEXT_MAX));
  const header: string[] = [];
  let length = 0;
  for (const text of shown) {
    length += text.length;
    if (length > TOTAL_MAX) break;
    header.push(`299 - "${text.replaceAll(CONTROLS, "").replaceAll(/["\\]/g, "\\$&")}"`);
  }
  return header.join(", ");
}

// oxlint-disable-next-line no-control-regex -- these are what may not be in a header
const CONTROLS = /[\u0000-\u001f\u007f]/g;

/** Collects the warnings for a created or updated object, unless the request is `quiet`. */
export function warnOf(scope: Scope, object: ApiObject, prev: ApiObject | undefined): void {
  if (scope.quiet) return;
  for (const text of scope.hub.warnings(object, prev)) warn(scope, text);
  for (const text of lazyRules.ifLoaded?.ignoredFieldWarnings(object, prev) ?? []) warn(scope, text);
}
