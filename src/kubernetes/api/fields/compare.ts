/**
 * Diffs two versions of an object into field sets (structured-merge-diff `typed/compare.go`).
 *
 * Shared references are skipped, so the cost is proportional to the change.
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import type { ListShape, Shape } from "../schema/shape";
import { alwaysThere, emptyMember, granularityOf, keysOf, memberShape, type Granularity } from "./always";
import { fieldElement, keyElement, valueElement } from "./element";
import { LEAF, makeUnordered, type FieldSet, type MaybeSet } from "./field-set";

export interface Difference {
  /** Added or modified fields, which the writer now owns. */
  readonly changed: MaybeSet;
  readonly removed: MaybeSet;
}

type ByMembers = Granularity & { as: "struct" | "map" };

export const SAME: Difference = { changed: undefined, removed: undefined };
const CHANGED_LEAF: Difference = { changed: LEAF, removed: undefined };
const REMOVED_LEAF: Difference = { changed: undefined, removed: LEAF };

/** A node's children, unsorted. */
interface Branches {
  readonly elements: string[];
  readonly children: FieldSet[];
}

/** Most nodes have one child, and pushing to an empty array would allocate 17 slots. */
function branch(to: Branches | undefined, element: string, child: FieldSet): Branches {
  if (to === undefined) return { elements: [element], children: [child] };
  to.elements.push(element);
  to.children.push(child);
  return to;
}

function setOf(branches: Branches | undefined, member: boolean): MaybeSet {
  if (branches === undefined) return member ? LEAF : undefined;
  return makeUnordered(branches.elements, branches.children, member);
}

/** Collects the differences of the parts of one value. */
export class Parts {
  #changed: Branches | undefined;
  #removed: Branches | undefined;

  add(element: string, { changed, removed }: Difference): void {
    if (changed !== undefined) this.#changed = branch(this.#changed, element, changed);
    if (removed !== undefined) this.#removed = branch(this.#removed, element, removed);
  }

  finish(isNew: boolean, isGone: boolean): Difference {
    if (this.#changed === undefined && this.#removed === undefined && !isNew && !isGone) return SAME;
    return { changed: setOf(this.#changed, isNew), removed: setOf(this.#removed, isGone) };
  }
}

/** Compares two values of the same shape. Undefined and null mean absent. */
export function compare(before: unknown, after: unknown, shape: Shape | undefined): Difference {
  if (before === after) return SAME;
  const left = before ?? undefined;
  const right = after ?? undefined;
  if (left === right) return SAME;
  if (typeof shape === "string") return compareLeaves(left, right);
  const how = granularityOf(shape, left, right);
  if (how.as === "leaf" || (isEmpty(left) && isEmpty(right) && alwaysThere(shape).length === 0)) {
    return compareLeaves(left, right);
  }
  const parts = new Parts();
  if (how.as === "list") {
    compareLists(left as unknown[] | undefined, right as unknown[] | undefined, how.shape, parts);
  } else {
    const members = left as Record<string, unknown> | undefined;
    compareMembers(members, right as Record<string, unknown> | undefined, how, parts);
  }
  return parts.finish(left === undefined, right === undefined);
}

function compareLeaves(left: unknown, right: unknown): Difference {
  if (left === undefined) return CHANGED_LEAF;
  if (right === undefined) return REMOVED_LEAF;
  return deepEqual(left, right) ? SAME : CHANGED_LEAF;
}

/** Whether a value is absent, or an empty list or object. */
function isEmpty(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value === undefined;
  if (Array.isArray(value)) return value.length === 0;
  for (const _key in value) return false;
  return true;
}

function compareMember(name: string, before: unknown, after: unknown, how: ByMembers, parts: Parts): void {
  if (before === after) return;
  const found = compare(before, after, memberShape(how, name));
  if (found !== SAME) parts.add(fieldElement(name), found);
}

function compareMembers(
  left: Record<string, unknown> | undefined,
  right: Record<string, unknown> | undefined,
  how: ByMembers,
  parts: Parts,
): void {
  const always = alwaysThere(how.shape);
  for (const name in left) {
    if (!always.includes(name)) compareMember(name, left[name], right?.[name], how, parts);
  }
  for (const name in right) {
    if (always.includes(name) || (left !== undefined && Object.hasOwn(left, name))) continue;
    compareMember(name, undefined, right[name], how, parts);
  }
  for (const name of always) {
    const before = left === undefined ? undefined : (left[name] ?? emptyMember(name));
    const after = right === undefined ? undefined : (right[name] ?? emptyMember(name));
    compareMember(name, before, after, how, parts);
  }
}

function compareLists(
  left: readonly unknown[] = [],
  right: readonly unknown[] = [],
  shape: ListShape,
  parts: Parts,
): void {
  const rightNames = shortNames(right, shape);
  const leftNames = rightNames && shortNames(left, shape);
  if (leftNames !== undefined && rightNames !== undefined) {
    for (const [i, name] of rightNames.entries()) {
      const at = leftNames.indexOf(name);
      parts.add(name, compare(at < 0 ? undefined : left[at], right[i], shape.list));
    }
    for (const [i, name] of leftNames.entries()) {
      if (!rightNames.includes(name)) parts.add(name, compare(left[i], undefined, shape.list));
    }
    return;
  }
  const before = byElement(left, shape);
  const after = byElement(right, shape);
  for (const [element, items] of before) {
    parts.add(element, compareItems(items, after.get(element) ?? [], shape.list));
  }
  for (const [element, items] of after) {
    if (!before.has(element)) parts.add(element, compareItems([], items, shape.list));
  }
}

/** Lists up to this length are searched linearly. */
const SHORT = 12;

/** Fast path: returns the path elements of a short list without duplicates, otherwise undefined. */
function shortNames(items: readonly unknown[], shape: ListShape): string[] | undefined {
  if (items.length > SHORT) return undefined;
  const names = items.map((item) => itemElement(item, shape) ?? "");
  return names.every((name, i) => name !== "" && names.indexOf(name) === i) ? names : undefined;
}

/** Items with duplicate keys are treated as a single leaf (`visitListItems`). */
function compareItems(left: readonly unknown[], right: readonly unknown[], shape: Shape): Difference {
  if (left.length <= 1 && right.length <= 1) return compare(left[0], right[0], shape);
  if (left.length > 1 && right.length > 1) return deepEqual(left, right) ? SAME : CHANGED_LEAF;
  if (left.length > 1) return { ...compare(undefined, right[0], shape), removed: LEAF };
  return { ...compare(left[0], undefined, shape), changed: LEAF };
}

/** Groups list items by path element, skipping invalid items. */
export function byElement(items: readonly unknown[], shape: ListShape): Map<string, unknown[]> {
  const found = new Map<string, unknown[]>();
  for (const item of items) {
    const element = itemElement(item, shape);
    if (element === undefined) continue;
    const known = found.get(element);
    if (known === undefined) found.set(element, [item]);
    else known.push(item);
  }
  return found;
}

/** The path element of an item in a granular list. */
export function itemElement(item: unknown, shape: ListShape): string | undefined {
  return shape.listType === "set" ? valueElement(item) : keyElement(item, keysOf(shape));
}
