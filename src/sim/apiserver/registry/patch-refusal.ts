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

/**
 * `patch`: what the client sent, `patched`: what came of it. A strategic merge patch is shown itself, as Go prints
 * maps; of other patches the outcome is.
 */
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

/** JSON with the members of objects by the alphabet, as Go writes maps. */
function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_key, member: unknown) => {
    if (!isRecord(member)) return member;
    return Object.fromEntries(Object.entries(member).toSorted(([a], [b]) => compareText(a, b)));
  });
}
