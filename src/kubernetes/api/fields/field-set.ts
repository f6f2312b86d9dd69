/**
 * Field sets as trees (structured-merge-diff `fieldpath/set.go`).
 *
 * Nodes are interned, so the pods of a template share their managed fields and most operations reduce to reference
 * comparisons. Interned nodes are eventually evicted; an equal node created later is a different object, which is
 * slightly slower but still correct.
 */
import { FNV_PRIME, FNV_START, mixText } from "../../../shared/encoding/hash";
import { sameItems } from "../../../shared/data/deep-equal";
import { compareElements } from "./element";

export interface FieldSet {
  /** The interning key. Equal sets have equal hashes. */
  readonly hash: number;
  /** Whether this path itself is in the set, rather than only its descendants. */
  readonly member: boolean;
  /** Sorted path elements, parallel to `children`. */
  readonly elements: readonly string[];
  readonly children: readonly FieldSet[];
}

/** A field set, with undefined for the empty set. */
export type MaybeSet = FieldSet | undefined;

/** A member without descendants. */
export const LEAF: FieldSet = { hash: 0, member: true, elements: [], children: [] };

/** The intern table keeps between one and two times this many recently used nodes. */
const REMEMBERED = 1024;

let young = new Map<number, FieldSet>();
let old = new Map<number, FieldSet>();

/** Builds a set from sorted, unique elements; undefined if empty. */
export function makeSet(
  elements: readonly string[],
  children: readonly FieldSet[],
  member: boolean,
): FieldSet | undefined {
  if (elements.length === 0) return member ? LEAF : undefined;
  let hash = member ? FNV_START : FNV_PRIME;
  for (let i = 0; i < elements.length; i++) hash = mixText(hash + children[i]!.hash, elements[i]!);
  // Small integers are the fastest Map keys.
  hash >>>= 2;
  const recent = young.get(hash);
  const known = recent ?? old.get(hash);
  const isKnown =
    known?.member === member && sameItems(known.children, children) && sameItems(known.elements, elements);
  if (isKnown && known === recent) return known;
  const made = isKnown ? known : { hash, member, elements, children };
  if (young.size >= REMEMBERED) {
    old = young;
    young = new Map();
  }
  young.set(hash, made);
  return made;
}

/** Like `makeSet` for unsorted elements. Sorts both lists in place. */
export function makeUnordered(elements: string[], children: FieldSet[], member: boolean): MaybeSet {
  if (elements.length > FEW) return makeMany(elements, children, member);
  for (let i = 1; i < elements.length; i++) {
    const element = elements[i]!;
    const child = children[i]!;
    let j = i;
    for (; j > 0 && compareElements(elements[j - 1]!, element) > 0; j--) {
      elements[j] = elements[j - 1]!;
      children[j] = children[j - 1]!;
    }
    elements[j] = element;
    children[j] = child;
  }
  return makeSet(elements, children, member);
}

/** Up to this many elements, use insertion sort and linear search. */
const FEW = 24;

function makeMany(elements: readonly string[], children: readonly FieldSet[], member: boolean): MaybeSet {
  const order = elements.map((_element, i) => i);
  order.sort((a, b) => compareElements(elements[a]!, elements[b]!));
  return makeSet(
    order.map((i) => elements[i]!),
    order.map((i) => children[i]!),
    member,
  );
}

/** Returns the subtree under a path element. */
export function childOf(set: MaybeSet, element: string): MaybeSet {
  if (set === undefined || element === "") return undefined;
  const { elements, children } = set;
  if (elements.length <= FEW) {
    const i = elements.indexOf(element);
    return i < 0 ? undefined : children[i];
  }
  let low = 0;
  let high = elements.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const order = compareElements(elements[middle]!, element);
    if (order === 0) return children[middle];
    if (order < 0) low = middle + 1;
    else high = middle - 1;
  }
  return undefined;
}

/** Combines two sets by applying `join` to each pair of children. */
function zip(
  a: FieldSet,
  b: FieldSet,
  member: boolean,
  join: (a: MaybeSet, b: MaybeSet) => MaybeSet,
): MaybeSet {
  // Allocated at the first difference from `a`: most writes change nothing here.
  let elements: string[] | undefined = member === a.member ? undefined : [];
  let children: FieldSet[] = [];
  let i = 0;
  let j = 0;
  while (i < a.elements.length || j < b.elements.length) {
    const left = a.elements[i];
    const right = b.elements[j];
    const order = orderOf(left, right);
    const before = order <= 0 ? a.children[i] : undefined;
    const joined = join(before, order >= 0 ? b.children[j] : undefined);
    if (elements === undefined && joined !== before) {
      elements = a.elements.slice(0, i);
      children = a.children.slice(0, i);
    }
    if (elements !== undefined && joined !== undefined) {
      elements.push((order <= 0 ? left : right)!);
      children.push(joined);
    }
    if (order <= 0) i++;
    if (order >= 0) j++;
  }
  return elements === undefined ? a : makeSet(elements, children, member);
}

function orderOf(left: string | undefined, right: string | undefined): number {
  if (left === undefined) return 1;
  return right === undefined ? -1 : compareElements(left, right);
}

export function union(a: MaybeSet, b: MaybeSet): MaybeSet {
  if (a === b || b === undefined) return a;
  if (a === undefined) return b;
  return zip(a, b, a.member || b.member, union);
}

/** Returns `a` minus `b`. Descendants of a path in `b` are kept. */
export function difference(a: MaybeSet, b: MaybeSet): MaybeSet {
  if (a === undefined || b === undefined) return a;
  if (a === b) return undefined;
  if (b === LEAF) return a.member ? makeSet(a.elements, a.children, false) : a;
  return zip(a, b, a.member && !b.member, difference);
}

/** Returns `a` minus the paths in `b` and all their descendants. */
export function recursiveDifference(a: MaybeSet, b: MaybeSet): MaybeSet {
  if (a === undefined || b === undefined) return a;
  if (b.member) return undefined;
  return zip(a, b, a.member, recursiveDifference);
}

/** Keeps only these paths and their descendants. `*` matches any element (`fieldpath.Set.FilterIncludeMatches`). */
export function below(set: MaybeSet, places: readonly (readonly string[])[]): MaybeSet {
  if (set === undefined || places.some((place) => place.length === 0)) return set;
  const elements: string[] = [];
  const children: FieldSet[] = [];
  for (const [i, element] of set.elements.entries()) {
    const on = places.filter(([first]) => first === "*" || first === element).map((place) => place.slice(1));
    const child = on.length === 0 ? undefined : below(set.children[i], on);
    if (child === undefined) continue;
    elements.push(element);
    children.push(child);
  }
  return makeSet(elements, children, false);
}

export function intersection(a: MaybeSet, b: MaybeSet): MaybeSet {
  if (a === b || a === undefined) return a;
  if (b === undefined) return undefined;
  return zip(a, b, a.member && b.member, intersection);
}

/** Whether a path is in the set. */
export function has(set: MaybeSet, path: readonly string[]): boolean {
  let at = set;
  for (const element of path) at = childOf(at, element);
  return at !== undefined && at.member;
}

/** Builds a set that contains one path. */
export function single(path: readonly string[]): FieldSet {
  let made: FieldSet = LEAF;
  for (const element of [...path].reverse()) made = makeSet([element], [made], false) ?? LEAF;
  return made;
}

/** Lists all paths in pre-order. */
export function pathsOf(set: MaybeSet): string[][] {
  const found: string[][] = [];
  if (set !== undefined) collect(set, [], found);
  return found;
}

function collect(set: FieldSet, path: string[], found: string[][]): void {
  for (let i = 0; i < set.elements.length; i++) {
    const child = set.children[i]!;
    const at = [...path, set.elements[i]!];
    if (child.member) found.push(at);
    collect(child, at, found);
  }
}
