/** Collects and deduplicates the objects of imported kinds from a dump's documents. */
import { isRecord } from "../../shared/record";
import type { ResourceDefinition } from "../../sim/api/resource";
import { findMigratableKind } from "../../sim/api/renewal/kinds";
import { kindNamed } from "../kinds";

export type Fields = Readonly<Record<string, unknown>>;

export interface DumpObject {
  readonly def: ResourceDefinition;
  readonly namespace: string | undefined;
  readonly name: string;
  /** The raw object, in its original API version. */
  readonly object: Fields;
  /** The source file. */
  readonly path: string;
}

/** Deeper than any tool nests lists. */
const DEEPEST = 8;

export class ObjectsFound {
  readonly #byKey = new Map<string, DumpObject>();
  /** The newest list resourceVersion, per object and per kind and namespace. */
  readonly #seen = new Map<string, number>();
  /** Counts of skipped objects, by kind. */
  readonly leftOut = new Map<string, number>();

  get all(): readonly DumpObject[] {
    // An object that is missing from a newer list of the same cluster was deleted.
    const isGone = ([key, { def, namespace }]: [string, DumpObject]): boolean =>
      (this.#seen.get(key) ?? 0) < (this.#seen.get(`${def.kind}/${namespace ?? ""}`) ?? 0);
    return [...this.#byKey].filter((entry) => !isGone(entry)).map(([, found]) => found);
  }

  /** Adds an object, a list of objects, or an export with one list per kind. */
  add(value: unknown, path: string, hint: string | undefined, depth = 0, madeAt = 0): void {
    if (depth > DEEPEST) return;
    if (Array.isArray(value)) {
      for (const item of value) this.add(item, path, hint, depth + 1, madeAt);
      return;
    }
    if (!isRecord(value)) return;
    const fields = "Items" in value || "ObjectMeta" in value ? withUsualNames(value) : value;
    const { kind, items, metadata } = fields;
    const told = typeof kind === "string" && kind !== "" ? kind : undefined;
    if (Array.isArray(items)) {
      const ofItems =
        told === undefined || told === "List" ? (linkedKind(fields) ?? hint) : told.replace(/List$/, "");
      this.add(items, path, ofItems, depth + 1, isRecord(metadata) ? versionOf(metadata) : 0);
    } else if (isRecord(metadata) && typeof metadata["name"] === "string") {
      this.#take(fields, metadata, metadata["name"], told ?? hint, path, madeAt);
    } else if (told === undefined) {
      for (const [key, member] of Object.entries(fields))
        if (typeof member === "object") this.add(member, path, kindNamed(key)?.kind ?? hint, depth + 1);
    }
  }

  #take(
    object: Fields,
    metadata: Fields,
    name: string,
    kind: string | undefined,
    path: string,
    madeAt: number,
  ): void {
    const def = kind === undefined ? undefined : findMigratableKind(object["apiVersion"], kind);
    if (def === undefined) {
      const left = kind ?? "?";
      this.leftOut.set(left, (this.leftOut.get(left) ?? 0) + 1);
      return;
    }
    const told = metadata["namespace"];
    const namespace = def.namespaced
      ? typeof told === "string" && told !== ""
        ? told
        : "default"
      : undefined;
    const place = `${def.kind}/${namespace ?? ""}`;
    const key = `${place}/${name}`;
    for (const seen of madeAt === 0 ? [] : [place, key])
      this.#seen.set(seen, Math.max(madeAt, this.#seen.get(seen) ?? 0));
    const known = this.#byKey.get(key)?.object["metadata"];
    if (!isRecord(known) || versionOf(metadata) >= versionOf(known))
      this.#byKey.set(key, { def, namespace, name, object, path });
  }
}

const versionOf = ({ resourceVersion }: Fields): number => Number(resourceVersion) || 0;

/** Infers the kind from an old list's `selfLink`, such as `/api/v1/nodes`. */
function linkedKind({ selfLink, metadata }: Fields): string | undefined {
  const link = selfLink ?? (isRecord(metadata) ? metadata["selfLink"] : undefined);
  return typeof link === "string" ? kindNamed(link.split("/").at(-1) ?? "")?.kind : undefined;
}

/** Maps whose keys are user data, not Go field names. */
const OWN_KEYS: ReadonlySet<string> = new Set([
  "labels",
  "annotations",
  "matchLabels",
  "Labels",
  "Annotations",
  "Capacity",
  "Allocatable",
  "NodeSelector",
  "Selector",
  "Limits",
  "Requests",
  "Data",
]);

/** Old versions of `kubectl cluster-info dump` wrote Go field names (`Spec`, `NodeName`) and inlined the metadata. */
function withUsualNames(value: Fields, depth = 0): Fields {
  const made: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value))
    made[usualName(key)] = OWN_KEYS.has(key) ? member : renamed(member, depth);
  const { objectMeta, ...rest } = made;
  if (isRecord(objectMeta)) return { ...rest, metadata: objectMeta };
  // Pod and Job templates have inline metadata too, but no name.
  const hasInlineMetadata = "spec" in made || ("name" in made && "status" in made);
  if ("metadata" in made || !hasInlineMetadata) return made;
  const { spec, status, ...metadata } = made;
  return { metadata, ...(spec === undefined ? {} : { spec }), ...(status === undefined ? {} : { status }) };
}

function renamed(value: unknown, depth: number): unknown {
  if (depth > 100) return undefined;
  if (Array.isArray(value)) return value.map((item: unknown) => renamed(item, depth + 1));
  return isRecord(value) ? withUsualNames(value, depth + 1) : value;
}

/** `NodeName` → `nodeName`, `ClusterIP` → `clusterIP`, `UID` → `uid`. */
const usualName = (key: string): string =>
  key.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (start) => start.toLowerCase());
