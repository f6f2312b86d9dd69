/**
 * Diffs two objects into a strategic merge patch (apimachinery `pkg/util/strategicpatch/patch.go`, diffMaps): added
 * and changed fields, `null` for removed ones, and the directives `$setElementOrder/x`,
 * `$deleteFromPrimitiveList/x`, `$retainKeys` and `$patch: delete` for merged lists.
 */
import { isRecord } from "../data/record";
import { compareCodePoints } from "../text/compare";
import { isReplaced, listSchema, memberSchema, retainsKeys, type MergeSchema } from "./merge-schema";

type JsonObject = Readonly<Record<string, unknown>>;

export const DIRECTIVE = "$patch";
export const RETAIN_KEYS = "$retainKeys";
export const SET_ORDER = "$setElementOrder/";
export const DELETE_PRIMITIVES = "$deleteFromPrimitiveList/";

/** Selects the differences to include in the patch. */
export interface DiffOptions {
  /** Include added and changed fields. */
  readonly changes: boolean;
  /** Include deleted fields. */
  readonly deletions: boolean;
  /** Emit `$setElementOrder` for merged lists. */
  readonly order: boolean;
}

/** How the caller compares values, and reports lists that cannot be merged. */
interface Options extends DiffOptions {
  readonly isEqual: (a: unknown, b: unknown) => boolean;
  readonly textOf: (value: unknown) => string;
  readonly fail: (message: string) => Error;
}

export function createStrategicPatch(
  original: JsonObject,
  modified: JsonObject,
  schema: MergeSchema,
  options: Options,
  retain = false,
): Record<string, unknown> {
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(modified)) {
    if (!Object.hasOwn(original, key)) {
      if (options.changes) patch[key] = modified[key];
    } else diffMember(patch, key, original[key], modified[key], memberSchema(schema, key), options);
  }
  const gone = Object.keys(original).filter((key) => !Object.hasOwn(modified, key));
  if (options.deletions) for (const key of gone) patch[key] = null;
  if (retain) {
    const kept = Object.keys(modified).filter((key) => modified[key] !== null);
    const more = gone.some((key) => original[key] !== null);
    if (kept.length > 0 && (Object.keys(patch).length > 0 || more)) {
      patch[RETAIN_KEYS] = kept.sort(compareCodePoints);
    }
  }
  return patch;
}

function diffMember(
  patch: Record<string, unknown>,
  key: string,
  before: unknown,
  after: unknown,
  schema: MergeSchema,
  options: Options,
): void {
  if (isRecord(before) && isRecord(after)) {
    if (isReplaced(schema)) {
      if (options.changes) patch[key] = after;
      return;
    }
    const inner = createStrategicPatch(before, after, schema, options, retainsKeys(schema));
    if (Object.keys(inner).length > 0) patch[key] = inner;
  } else if (Array.isArray(before) && Array.isArray(after) && listSchema(schema).merge) {
    diffLists(patch, key, before, after, schema, options);
  } else if (options.changes && !options.isEqual(before, after)) {
    patch[key] = after;
  }
}

function diffLists(
  patch: Record<string, unknown>,
  key: string,
  original: readonly unknown[],
  modified: readonly unknown[],
  schema: MergeSchema,
  options: Options,
): void {
  if (original.length === 0) {
    if (modified.length > 0 && options.changes) patch[key] = modified;
    return;
  }
  checkItems(options, original, modified);
  const { mergeKey, item } = listSchema(schema);
  const retain = retainsKeys(schema);
  if (mergeKey === undefined) {
    diffScalars(patch, key, original, modified, options);
    return;
  }
  const items = diffItems(original, modified, { mergeKey, item, retain }, options);
  if (items.length > 0) patch[key] = items;
  const sameOrder =
    original.length === modified.length &&
    original.every((o, i) => keyText(o, mergeKey, options) === keyText(modified[i], mergeKey, options));
  const other = items.length > 0;
  if (!options.order || !((options.changes && (other || !sameOrder)) || (options.deletions && other))) return;
  if (modified.length > 0) {
    patch[SET_ORDER + key] = modified.map((m) => ({ [mergeKey]: (m as JsonObject)[mergeKey] }));
  }
}

interface ItemRules {
  readonly mergeKey: string;
  readonly item: MergeSchema;
  readonly retain: boolean;
}

/** Returns added and changed items in the order of `modified`, followed by deletions. */
function diffItems(
  original: readonly unknown[],
  modified: readonly unknown[],
  { mergeKey, item, retain }: ItemRules,
  options: Options,
): unknown[] {
  // Items with duplicate merge keys are paired in order.
  const left = new Map<string, JsonObject[]>();
  for (const o of original) {
    const text = keyText(o, mergeKey, options);
    left.set(text, [...(left.get(text) ?? []), o as JsonObject]);
  }
  const found: unknown[] = [];
  for (const m of modified as readonly JsonObject[]) {
    const before = left.get(keyText(m, mergeKey, options))?.shift();
    if (before === undefined) {
      if (options.changes) found.push(m);
      continue;
    }
    const inner = createStrategicPatch(before, m, item, options, retain);
    if (Object.keys(inner).length > 0) found.push({ ...inner, [mergeKey]: m[mergeKey] });
  }
  if (!options.deletions) return found;
  const texts = [...left].filter(([, rest]) => rest.length > 0).map(([text]) => text);
  for (const text of texts.sort(compareCodePoints)) {
    for (const o of left.get(text) ?? []) found.push({ [DIRECTIVE]: "delete", [mergeKey]: o[mergeKey] });
  }
  return found;
}

function keyText(item: unknown, mergeKey: string, { textOf, fail }: Options): string {
  if (isRecord(item) && Object.hasOwn(item, mergeKey)) return textOf(item[mergeKey]);
  throw fail(`map: ${textOf(item)} does not contain declared merge key: ${mergeKey}`);
}

function diffScalars(
  patch: Record<string, unknown>,
  key: string,
  original: readonly unknown[],
  modified: readonly unknown[],
  options: Options,
): void {
  const byText = (a: unknown, b: unknown): number => compareCodePoints(options.textOf(a), options.textOf(b));
  const gone = options.deletions ? [...new Set(without(original, modified))].sort(byText) : [];
  const added = options.changes ? without(modified, original) : [];
  if (added.length > 0) patch[key] = added;
  if (gone.length > 0) patch[DELETE_PRIMITIVES + key] = gone;
  const other = options.changes && !options.isEqual(original, modified);
  if (options.order && modified.length > 0 && (gone.length > 0 || other)) patch[SET_ORDER + key] = modified;
}

/** Returns the multiset difference of `list` and `other`. */
function without(list: readonly unknown[], other: readonly unknown[]): unknown[] {
  const left = [...other];
  return list.filter((value) => {
    const at = left.indexOf(value);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

function checkItems({ textOf, fail }: Options, ...lists: readonly (readonly unknown[])[]): void {
  const types = new Set(lists.flat().map(typeOf));
  if (types.has("list")) throw fail("lists of lists are not supported");
  if (types.size > 1) {
    throw fail(`list element types are not identical: ${textOf(lists)}`);
  }
}

function typeOf(value: unknown): string {
  return Array.isArray(value) ? "list" : value === null ? "nil" : typeof value;
}
