/** Whether two strategic merge patches set a field differently (`strategicpatch`, MergingMapsHaveConflicts). */
import { compareCodePoints } from "../../../shared/text/compare";
import { isRecord } from "../../../shared/data/record";
import {
  isReplaced,
  listSchema,
  memberSchema,
  type MergeSchema,
} from "../../../shared/kubernetes/merge-schema";
import { type JsonObject } from "../../../kubernetes/api/patch/patch-error";
import { goText } from "../../../kubernetes/api/notation/go-text";

import { DIRECTIVE, RETAIN_KEYS } from "../../../shared/kubernetes/strategic-patch";
import { sameJson } from "./differences";

export function haveConflicts(left: unknown, right: unknown, schema: MergeSchema): boolean {
  if (isRecord(left)) {
    // A directive applies to the whole object.
    if (!isRecord(right) || left[DIRECTIVE] !== right[DIRECTIVE]) return true;
    if (isReplaced(schema)) return false;
    return Object.keys(left).some(
      (key) =>
        key !== DIRECTIVE &&
        key !== RETAIN_KEYS &&
        Object.hasOwn(right, key) &&
        haveConflicts(left[key], right[key], memberSchema(schema, key)),
    );
  }
  if (Array.isArray(left)) return !Array.isArray(right) || listsConflict(left, right, schema);
  return !sameJson(left, right);
}

function listsConflict(left: readonly unknown[], right: readonly unknown[], schema: MergeSchema): boolean {
  const { merge, mergeKey, item } = listSchema(schema);
  if (merge) {
    // Primitive lists merge as a union and never conflict.
    if (mergeKey === undefined) return false;
    const byKey = new Map((right as readonly JsonObject[]).map((r) => [goText(r[mergeKey]), r]));
    return (left as readonly JsonObject[]).some((l) => {
      const other = byKey.get(goText(l[mergeKey]));
      return other !== undefined && haveConflicts(l, other, item);
    });
  }
  if (left.length !== right.length) return true;
  const [a, b] = [plainSorted(left), plainSorted(right)];
  return a.some((l, i) => haveConflicts(l, b[i], item));
}

/** Sorts and deduplicates a primitive list for comparison. Lists of objects are unchanged. */
function plainSorted(list: readonly unknown[]): readonly unknown[] {
  if (list.some((v) => typeof v === "object")) return list;
  return [...new Set(list)].sort((a, b) => compareCodePoints(goText(a), goText(b)));
}
