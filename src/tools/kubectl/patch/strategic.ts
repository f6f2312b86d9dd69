/**
 * Creates two-way and three-way strategic merge patches; the latter preserve fields set by other writers
 * (apimachinery `pkg/util/strategicpatch/patch.go`). Inputs are never mutated.
 */
import { isRecord } from "../../../shared/data/record";
import {
  listSchema,
  memberSchema,
  isReplaced,
  type MergeSchema,
} from "../../../shared/kubernetes/merge-schema";
import { type JsonObject } from "../../../kubernetes/api/patch/patch-error";
import { inOrder } from "../../../kubernetes/api/patch/strategic-merge-patch";
import { fail } from "../cli/failure";
import { toYaml } from "../print/yaml";
import { haveConflicts } from "./conflicts";
import {
  DELETE_PRIMITIVES,
  DIRECTIVE,
  RETAIN_KEYS,
  SET_ORDER,
} from "../../../shared/kubernetes/strategic-patch";
import { diffObjects, sameJson } from "./differences";

/** Returns the patch from `original` to `modified`, or `{}` if they are equal. */
export function twoWayPatch(original: JsonObject, modified: JsonObject, schema: MergeSchema): JsonObject {
  return diffObjects(original, modified, schema, { changes: true, deletions: true, order: true });
}

/**
 * The patch that updates `current` to `modified`, and removes the fields dropped since `original`, the previous
 * configuration.
 *
 * @param overwrite if false, fields changed by another writer are a conflict
 * @throws Failure on a conflict, or if lists cannot be merged
 */
export function threeWayPatch(
  original: JsonObject,
  modified: JsonObject,
  current: JsonObject,
  schema: MergeSchema,
  overwrite = true,
): JsonObject {
  const delta = diffObjects(current, modified, schema, { changes: true, deletions: false, order: true });
  const gone = diffObjects(original, modified, schema, { changes: false, deletions: true, order: true });
  const patch = joinObjects(gone, delta, schema);
  if (overwrite) return patch;
  const changed = diffObjects(original, current, schema, { changes: true, deletions: true, order: false });
  if (haveConflicts(patch, changed, schema)) throw conflict(patch, changed);
  return patch;
}

/** Builds the error for a patch that would overwrite another writer's changes. */
export function conflict(patch: JsonObject, changed: JsonObject): Error {
  return fail(
    `patch:\n${toYaml(patch)}\nconflicts with changes made from original to current:\n${toYaml(changed)}\n`,
  );
}

/** Merges `delta` into the deletion patch, preserving directives. */
function joinObjects(gone: JsonObject, delta: JsonObject, schema: MergeSchema): JsonObject {
  const patch: Record<string, unknown> = { ...gone };
  for (const key of Object.keys(delta)) {
    const order = key.startsWith(SET_ORDER);
    if ((order || key === RETAIN_KEYS) && Object.hasOwn(gone, key) && !sameJson(gone[key], delta[key])) {
      throw fail(
        order ? "invalid patch format of setElementOrder list" : "invalid patch format of retainKeys",
      );
    }
    patch[key] = joinMember(gone, delta, key, schema);
  }
  return patch;
}

function joinMember(gone: JsonObject, delta: JsonObject, key: string, parent: MergeSchema): unknown {
  const after = delta[key];
  const before = Object.hasOwn(gone, key) ? gone[key] : undefined;
  if (key === RETAIN_KEYS || key === DIRECTIVE || key.startsWith(SET_ORDER)) return after;
  if (key.startsWith(DELETE_PRIMITIVES)) return after;
  const schema = memberSchema(parent, key);
  if (isRecord(before) && isRecord(after)) {
    return isReplaced(schema) ? after : joinObjects(before, after, schema);
  }
  if (!Array.isArray(before) || !Array.isArray(after)) return after;
  const order = delta[SET_ORDER + key];
  return joinLists(before, after, Array.isArray(order) ? order : after, schema);
}

/** Merges list patches in the desired order, with deletions last. */
function joinLists(
  gone: readonly unknown[],
  delta: readonly unknown[],
  order: readonly unknown[],
  schema: MergeSchema,
): readonly unknown[] {
  const { merge, mergeKey, item } = listSchema(schema);
  if (!merge) return delta;
  if (mergeKey === undefined) return inOrder([...new Set([...gone, ...delta])], order, gone, undefined);
  const joined = [...gone] as JsonObject[];
  for (const change of delta as readonly JsonObject[]) {
    const at = joined.findIndex((j) => j[mergeKey] === change[mergeKey]);
    if (at < 0) joined.push(change);
    else joined[at] = joinObjects(joined[at] as JsonObject, change, item);
  }
  return inOrder(joined, order, gone, mergeKey);
}
