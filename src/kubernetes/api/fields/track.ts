/**
 * Tracks field ownership for writes other than apply (structured-merge-diff `merge/update.go` Update, apimachinery
 * `pkg/util/managedfields/internal/managedfieldsupdater.go`).
 */
import type { Shape, StructShape } from "../schema/shape";
import type { ApiObject } from "../types";
import { alwaysThere, emptyMember } from "./always";
import { compare, Parts, SAME, type Difference } from "./compare";
import { fieldElement } from "./element";
import { below, difference, single, union, type MaybeSet } from "./field-set";
import {
  isEntryOf,
  makeEntry,
  NO_MANAGERS,
  setOfEntry,
  settle,
  withSet,
  type ManagedFieldsEntry,
  type Manager,
  type Managers,
} from "./managers";

/** The old and new object in one API version. */
export interface Versioned {
  readonly before: ApiObject | undefined;
  readonly after: ApiObject;
  readonly shape: StructShape | undefined;
}

/** Converts both objects to a version; undefined if it is not served. */
export type AtVersion = (apiVersion: string) => Versioned | undefined;

/** The fields that a write to a resource or subresource leaves unchanged. */
export interface ResetFields {
  /** Top-level fields such as `status`. */
  readonly members: readonly string[];
  /** If set, everything not at or below one of these paths is reset; `*` matches any element. */
  readonly except?: readonly (readonly string[])[];
}

/** Restricts a set to the paths that the subresource may write. */
export function filterWritable(set: MaybeSet, { except }: ResetFields): MaybeSet {
  return except === undefined ? set : below(set, except);
}

/** Metadata that belongs to the server (`stripmeta.go`). */
const UNOWNED_METADATA = [
  "name",
  "namespace",
  "creationTimestamp",
  "selfLink",
  "uid",
  "clusterName",
  "generation",
  "managedFields",
  "resourceVersion",
];
const unowned = new Set(UNOWNED_METADATA);
const UNOWNED: MaybeSet = [
  ["f:apiVersion"],
  ["f:kind"],
  ["f:metadata"],
  ...UNOWNED_METADATA.map((name) => ["f:metadata", `f:${name}`]),
].reduce<MaybeSet>((all, path) => union(all, single(path)), undefined);

/** Strips the fields that are never owned. */
export function owned(set: MaybeSet): MaybeSet {
  return difference(set, UNOWNED);
}

/** The fields that a write changes, excluding reset fields and fields that are never owned. */
export function compareObjects({ before, after, shape }: Versioned, reset: ResetFields): Difference {
  if (before === after) return SAME;
  const left = (before ?? NOTHING) as Readonly<Record<string, unknown>>;
  const right = after as unknown as Readonly<Record<string, unknown>>;
  const always = alwaysThere(shape);
  const parts = new Parts();
  const look = (name: string): void => {
    if (
      left[name] === right[name] ||
      name === "apiVersion" ||
      name === "kind" ||
      reset.members.includes(name)
    )
      return;
    if (name === "metadata") {
      parts.add(fieldElement(name), compare(ownable(left[name]), ownable(right[name]), shape?.fields[name]));
      return;
    }
    const empty = always.includes(name) ? emptyMember(name) : undefined;
    const isNew = name === "spec" && left[name] === undefined;
    const difference = isNew ? compareNew : compare;
    parts.add(fieldElement(name), difference(left[name] ?? empty, right[name] ?? empty, shape?.fields[name]));
  };
  for (const name in right) look(name);
  for (const name in left) if (right[name] === undefined) look(name);
  const found = parts.finish(false, false);
  if (reset.except === undefined || found === SAME) return found;
  return { changed: filterWritable(found.changed, reset), removed: filterWritable(found.removed, reset) };
}

const NOTHING: object = Object.freeze({});

const comparedNew = new WeakMap<
  object,
  { readonly shape: Shape | undefined; readonly difference: Difference }
>();

/** Memoized `compare` for a new object's spec, which is large and shared by the pods of a template. */
function compareNew(before: unknown, after: unknown, shape: Shape | undefined): Difference {
  if (typeof after !== "object" || after === null) return compare(before, after, shape);
  const known = comparedNew.get(after);
  if (known !== undefined && known.shape === shape) return known.difference;
  const difference = compare(before, after, shape);
  comparedNew.set(after, { shape, difference });
  return difference;
}

/** The metadata fields that can have a manager. */
function ownable(metadata: unknown): Record<string, unknown> {
  const from = (metadata ?? NOTHING) as Readonly<Record<string, unknown>>;
  const made: Record<string, unknown> = {};
  for (const name in from) if (!unowned.has(name)) made[name] = from[name];
  return made;
}

/**
 * Returns the managers after an update. The writer becomes the sole owner of each changed field.
 * @param time the write time, in whole seconds
 */
export function trackUpdate(
  start: Managers,
  manager: Manager,
  at: AtVersion,
  reset: ResetFields,
  time: string,
): Managers {
  // An existing object without managers is not tracked until the first apply (`skipnonapplied.go`).
  if (start.length === 0 && at(manager.apiVersion)?.before !== undefined) return start;
  const differences = new Differences(at, reset);
  const { changed } = differences.of(manager.apiVersion) ?? SAME;
  const next: ManagedFieldsEntry[] = [];
  let same = true;
  let found = changed === undefined;
  for (const entry of start) {
    const wins = changed !== undefined && isEntryOf(entry, manager);
    if (wins) found = true;
    const made = wins ? gain(entry, differences, manager, time) : lose(entry, differences);
    if (made !== undefined) next.push(made);
    if (made !== entry) same = false;
  }
  if (!found) next.push(makeEntry(manager, changed, time));
  if (same && found) return start;
  return next.length === 0 ? NO_MANAGERS : settle(next);
}

/** Updates the writer's entry: drops removed fields and adds changed ones. */
function gain(
  entry: ManagedFieldsEntry,
  differences: Differences,
  manager: Manager,
  time: string,
): ManagedFieldsEntry {
  const { changed, removed } = differences.of(manager.apiVersion) ?? SAME;
  const set = union(difference(setOfEntry(entry), removed), changed);
  return entry.time === time ? (withSet(entry, set) ?? entry) : makeEntry(manager, set, time);
}

/** Drops removed and changed fields from another manager's entry; undefined if none remain. */
function lose(entry: ManagedFieldsEntry, differences: Differences): ManagedFieldsEntry | undefined {
  const found = differences.of(entry.apiVersion);
  if (found === undefined) return undefined;
  if (found === SAME) return entry;
  return withSet(entry, difference(difference(setOfEntry(entry), found.removed), found.changed));
}

/** Caches a write's diff for each API version that a manager uses. */
export class Differences {
  readonly #at: AtVersion;
  readonly #reset: ResetFields;
  /** Usually has a single entry. */
  #known: readonly { readonly apiVersion: string; readonly found: Difference | undefined }[] = [];

  constructor(at: AtVersion, reset: ResetFields) {
    this.#at = at;
    this.#reset = reset;
  }

  /** Undefined for versions that are not served. */
  of(apiVersion: string): Difference | undefined {
    for (const known of this.#known) if (known.apiVersion === apiVersion) return known.found;
    const versioned = this.#at(apiVersion);
    const found = versioned === undefined ? undefined : compareObjects(versioned, this.#reset);
    this.#known = [...this.#known, { apiVersion, found }];
    return found;
  }
}
