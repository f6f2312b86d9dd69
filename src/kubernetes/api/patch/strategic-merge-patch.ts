/**
 * Strategic merge patch (apimachinery `pkg/util/strategicpatch/patch.go`): a merge patch that knows which lists merge
 * by key, with the directives `$patch`, `$retainKeys`, `$setElementOrder/x` and `$deleteFromPrimitiveList/x`.
 * Copies only what changes; a patch that changes nothing returns its target.
 */
import { isRecord } from "../../../shared/data/record";
import { membersBefore } from "../copy";
import { deepEqual, sameItems } from "../../../shared/data/deep-equal";
import { goText } from "../notation/go-text";
import {
  isReplaced,
  listSchema,
  memberSchema,
  type MergeSchema,
} from "../../../shared/kubernetes/merge-schema";
import { PatchError } from "./patch-error";
import type { JsonObject } from "./patch-error";

const DIRECTIVE = "$patch";
const RETAIN_KEYS = "$retainKeys";
const SET_ORDER = "$setElementOrder/";
const BAD_RETAIN_KEYS = "invalid patch format of retainKeys";
const NO_MERGE_DIRECTIVE = "merging lists cannot yet be specified in the patch";
const DELETE_PRIMITIVES = "$deleteFromPrimitiveList/";

/** `target` with the patch applied. Throws `PatchError` on a malformed patch. */
export function applyStrategicMergePatch(
  target: JsonObject,
  patch: unknown,
  schema: MergeSchema,
): JsonObject {
  if (!isRecord(patch)) throw new PatchError("a strategic merge patch is an object");
  return mergeObject(target, patch, schema);
}

function mergeObject(target: JsonObject, patch: JsonObject, schema: MergeSchema): JsonObject {
  const directive = patch[DIRECTIVE];
  if (directive === "replace") return withoutDirectives(omit(patch, DIRECTIVE)) as JsonObject;
  if (directive === "delete") return {};
  if (directive !== undefined) throw unknownDirective(directive, patch);
  const result = new Draft(retainKeys(target, patch));
  for (const key of Object.keys(patch)) {
    if (key === DIRECTIVE || key === RETAIN_KEYS || key === "__proto__") continue;
    const change = patch[key];
    if (key.startsWith(SET_ORDER)) {
      mergeOrdered(result, patch, key.slice(SET_ORDER.length), asList(change), schema);
    } else if (key.startsWith(DELETE_PRIMITIVES)) {
      const list = key.slice(DELETE_PRIMITIVES.length);
      const before = result.get(list);
      const gone = new Set(asList(change));
      if (Array.isArray(before))
        result.set(
          list,
          before.filter((item) => !gone.has(item)),
        );
    } else if (!Object.hasOwn(patch, SET_ORDER + key)) {
      mergeField(result, key, change, memberSchema(schema, key));
    }
  }
  return result.finish();
}

/** An object that is copied when first changed. */
class Draft {
  readonly #base: JsonObject;
  #copy: Record<string, unknown> | undefined;

  constructor(base: JsonObject) {
    this.#base = base;
  }

  get(key: string): unknown {
    const at = this.#copy ?? this.#base;
    return Object.hasOwn(at, key) ? at[key] : undefined;
  }

  set(key: string, value: unknown): void {
    if (value === this.get(key)) return;
    this.#copy ??= Object.assign({}, this.#base);
    this.#copy[key] = value;
  }

  remove(key: string): void {
    if (!Object.hasOwn(this.#copy ?? this.#base, key)) return;
    this.#copy ??= Object.assign({}, this.#base);
    delete this.#copy[key];
  }

  finish(): JsonObject {
    return this.#copy ?? this.#base;
  }
}

function mergeField(result: Draft, key: string, change: unknown, schema: MergeSchema): void {
  if (change === undefined) return;
  if (change === null) {
    result.remove(key);
    return;
  }
  const before = result.get(key);
  if (isRecord(change)) {
    if (isRecord(before) && !isReplaced(schema)) result.set(key, mergeObject(before, change, schema));
    else if (change[DIRECTIVE] !== "delete") result.set(key, withoutDirectives(change));
  } else if (Array.isArray(change)) {
    const after = Array.isArray(before) ? mergeList(before, change, schema) : withoutDirectives(change);
    if (!deepEqual(after, before) || before === undefined) result.set(key, after);
  } else {
    result.set(key, change);
  }
}

/** Drops the keys of `target` that `$retainKeys` of the patch does not name. */
function retainKeys(target: JsonObject, patch: JsonObject): JsonObject {
  const retained = patch[RETAIN_KEYS];
  if (retained === undefined) return target;
  if (!Array.isArray(retained)) throw new PatchError(BAD_RETAIN_KEYS);
  const keep = new Set(retained as unknown[]);
  for (const key of Object.keys(patch)) {
    if (!key.startsWith("$") && patch[key] !== null && !keep.has(key)) throw new PatchError(BAD_RETAIN_KEYS);
  }
  const made: Record<string, unknown> = {};
  let dropped = false;
  for (const key of Object.keys(target)) {
    if (keep.has(key)) made[key] = target[key];
    else dropped = true;
  }
  return dropped ? made : target;
}

function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value as readonly unknown[];
  throw new PatchError(`expected a []interface {}, but received a ${goTypeOf(value)}`, 500);
}

function goTypeOf(value: unknown): string {
  if (value === null || value === undefined) return "%!s(<nil>)";
  if (typeof value === "object") return "map[string]interface {}";
  if (typeof value === "boolean") return "bool";
  return typeof value === "number" ? "int64" : "string";
}

function unknownDirective(directive: unknown, patch: JsonObject): PatchError {
  return new PatchError(`unknown patch type: ${goText(directive)} in map: ${goText(patch)}`, 500);
}

/** Rejects nested lists and items of mixed types. */
function checkItems(before: readonly unknown[], patch: readonly unknown[]): void {
  const items = [...before, ...patch];
  if (items.some((item) => Array.isArray(item)))
    throw new PatchError("lists of lists are not supported", 422);
  if (items.some((item) => goTypeOf(item) !== goTypeOf(items[0])))
    throw new PatchError(`list element types are not identical: ${goText([before, patch])}`, 500);
}

function mergeList(before: readonly unknown[], patch: readonly unknown[], schema: MergeSchema): unknown[] {
  const { merge, mergeKey, item: itemSchema } = listSchema(schema);
  if (!merge) return withoutDirectives(patch) as unknown[];
  checkItems(before, patch);
  if (mergeKey === undefined) {
    const merged = [...new Set([...before, ...patch])];
    return inOrder(merged, patch, before, undefined);
  }
  let deleted: Set<unknown> | undefined;
  const items: JsonObject[] = [];
  let replace = false;
  for (const item of patch) {
    if (!isRecord(item)) throw noMergeKey(item, mergeKey);
    const directive = item[DIRECTIVE];
    if (directive === undefined) items.push(item);
    else if (directive === "replace") replace = true;
    else if (directive === "delete") (deleted ??= new Set()).add(keyOf(item, mergeKey));
    else if (directive === "merge") throw new PatchError(NO_MERGE_DIRECTIVE, 500);
    else throw unknownDirective(directive, item);
  }
  if (replace) return items.map((item) => withoutDirectives(item));
  const merged = before.filter((m) => !isRecord(m) || deleted?.has(m[mergeKey]) !== true);
  const places = positions(merged, mergeKey);
  for (const item of items) {
    const key = keyOf(item, mergeKey);
    const at = places.get(key);
    if (at === undefined) {
      places.set(key, merged.length);
      merged.push(withoutDirectives(item));
    } else merged[at] = mergeObject(merged[at] as JsonObject, item, itemSchema);
  }
  return follows(merged, items, mergeKey) ? merged : inOrder(merged, items, before, mergeKey);
}

function keyOf(item: JsonObject, mergeKey: string): unknown {
  const key = item[mergeKey];
  if (key === undefined) throw noMergeKey(item, mergeKey);
  return key;
}

function noMergeKey(item: unknown, mergeKey: string): PatchError {
  return new PatchError(`map: ${goText(item)} does not contain declared merge key: ${mergeKey}`, 500);
}

/** Merges a list that has a `$setElementOrder` directive, then reorders it. */
function mergeOrdered(
  result: Draft,
  patch: JsonObject,
  key: string,
  order: readonly unknown[],
  parent: MergeSchema,
): void {
  const schema = memberSchema(parent, key);
  const change = patch[key];
  const before = result.get(key);
  if (schema === undefined && typeof parent === "object" && parent.struct !== undefined) {
    const text = `unable to find api field in struct ${parent.struct} for the json field "${key}"`;
    throw new PatchError(text, 500);
  }
  if (change === null) {
    result.remove(key);
    return;
  }
  const original = Array.isArray(before) ? (before as unknown[]) : undefined;
  let merged = original;
  if (change !== undefined) {
    const list = asList(change);
    checkOrder(list, order, listSchema(schema).mergeKey);
    merged =
      original === undefined ? (withoutDirectives(list) as unknown[]) : mergeList(original, list, schema);
  }
  if (merged === undefined) return;
  const { mergeKey } = listSchema(schema);
  const ordered = follows(merged, order, mergeKey)
    ? merged
    : inOrder(merged, order, orderOnServer(original ?? [], merged, mergeKey), mergeKey);
  if (original === undefined || !sameItems(ordered, original)) result.set(key, ordered);
}

/** The server-side order. New items fill the slots of deleted ones, because upstream deletes in place. */
function orderOnServer(
  before: readonly unknown[],
  merged: readonly unknown[],
  mergeKey: string | undefined,
): readonly unknown[] {
  if (mergeKey === undefined) return before;
  const [was, is] = [positions(before, mergeKey), positions(merged, mergeKey)];
  const kept = before.filter((item) => is.has(identity(item, mergeKey)));
  const made = merged.filter((item) => !was.has(identity(item, mergeKey)));
  return [...kept, ...made].slice(0, before.length);
}

/** The patch's items must follow its `$setElementOrder`. */
function checkOrder(
  patch: readonly unknown[],
  order: readonly unknown[],
  mergeKey: string | undefined,
): void {
  if (order.length === 0 || patch.length === 0) return;
  let at = 0;
  for (const item of patch) {
    if (isRecord(item) && item[DIRECTIVE] !== undefined) continue;
    while (at < order.length && identity(order[at], mergeKey) !== identity(item, mergeKey)) at++;
    if (at < order.length) continue;
    const [patchText, wanted] = [goText(patch), goText(order)];
    throw new PatchError(
      `The order in patch list:\n${patchText}\n doesn't match $setElementOrder list:\n${wanted}\n`,
      500,
    );
  }
}

function identity(item: unknown, mergeKey: string | undefined): unknown {
  return mergeKey !== undefined && isRecord(item) ? item[mergeKey] : item;
}

/** Lists up to this length are searched linearly. */
const SHORT = 12;

/** Fast path: whether a short list already has exactly the items of `order`, each once and in order. */
function follows(list: readonly unknown[], order: readonly unknown[], mergeKey: string | undefined): boolean {
  if (list.length !== order.length || list.length > SHORT) return false;
  const keys = list.map((item) => identity(item, mergeKey));
  return keys.every((key, i) => key === identity(order[i], mergeKey) && keys.indexOf(key) === i);
}

/**
 * Interleaves the patch's items (in patch order) with the others (in server order). Existing items keep their relative
 * order across the two groups; otherwise new items come first.
 */
export function inOrder(
  merged: readonly unknown[],
  patchOrder: readonly unknown[],
  serverOrder: readonly unknown[],
  mergeKey: string | undefined,
): unknown[] {
  const patchAt = positions(patchOrder, mergeKey);
  const serverAt = positions(serverOrder, mergeKey);
  const place = (item: unknown, at: ReadonlyMap<unknown, number>): number =>
    at.get(identity(item, mergeKey)) ?? -1;
  const named = merged.filter((item) => place(item, patchAt) >= 0);
  named.sort((a, b) => place(a, patchAt) - place(b, patchAt));
  const others = merged.filter((item) => place(item, patchAt) < 0);
  others.sort((a, b) => place(a, serverAt) - place(b, serverAt));
  const woven: unknown[] = [];
  let i = 0;
  let j = 0;
  while (i < others.length && j < named.length) {
    const left = place(others[i], serverAt);
    const right = place(named[j], serverAt);
    if (left >= 0 && right >= 0 && left < right) woven.push(others[i++]);
    else woven.push(named[j++]);
  }
  while (i < others.length) woven.push(others[i++]);
  while (j < named.length) woven.push(named[j++]);
  return woven;
}

function positions(list: readonly unknown[], mergeKey: string | undefined): Map<unknown, number> {
  const at = new Map<unknown, number>();
  for (let i = 0; i < list.length; i++) {
    const key = identity(list[i], mergeKey);
    if (!at.has(key)) at.set(key, i);
  }
  return at;
}

function omit(object: JsonObject, key: string): JsonObject {
  const { [key]: _omitted, ...rest } = object;
  return rest;
}

/** Strips directives and nulls from a patch value that has no merge target. */
function withoutDirectives<T>(value: T): T {
  if (Array.isArray(value)) {
    const kept = (value as unknown[]).filter((item) => !isRecord(item) || item[DIRECTIVE] === undefined);
    const made = kept.map((item) => withoutDirectives(item));
    return sameItems(made, value) ? value : (made as T);
  }
  if (!isRecord(value)) return value;
  let made: Record<string, unknown> | undefined;
  for (const key in value) {
    const member: unknown = value[key];
    const goes = member === null || isDirective(key);
    const plain = goes ? undefined : withoutDirectives(member);
    if (goes || plain !== member) made ??= membersBefore(value, key);
    if (made !== undefined && !goes) made[key] = plain;
  }
  return (made ?? value) as T;
}

function isDirective(key: string): boolean {
  if (!key.startsWith("$")) return key === "__proto__";
  return (
    key === DIRECTIVE || key === RETAIN_KEYS || key.startsWith(SET_ORDER) || key.startsWith(DELETE_PRIMITIVES)
  );
}
