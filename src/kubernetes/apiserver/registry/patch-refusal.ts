/**
 * Errors for patches whose result cannot be decoded or has unknown fields (apiserver
 * `pkg/endpoints/handlers/patch.go`).
 */
import { compareText } from "../../../shared/text/compare";
import { isRecord } from "../../../shared/data/record";
import { goText } from "../../api/notation/go-text";
import { invalid as invalidField } from "../../api/field-error";
import type { Problem } from "../../api/schema/scalars";
import { invalid } from "../../api/requests/status";
import type { Status } from "../../api/types";

/** The error quotes `patch` in Go map syntax for a strategic merge patch, and the result `patched` for other types. */
export function refusePatched(
  strategic: boolean,
  patch: unknown,
  patched: unknown,
  problem: Problem,
): Status {
  const value = strategic ? goText(patch) : sortedJson(patched);
  const text = strategic ? problem.converter : problem.text;
  return invalid("", "", "", [invalidField("patch", value, text)]);
}

/** Serializes JSON with sorted keys, like Go maps. */
function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_key, member: unknown) => {
    if (!isRecord(member)) return member;
    return Object.fromEntries(Object.entries(member).toSorted(([a], [b]) => compareText(a, b)));
  });
}
