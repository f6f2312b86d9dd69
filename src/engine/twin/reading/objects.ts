/** Collects and deduplicates the objects of imported kinds from a dump's documents. */
import { isRecord } from "../../../shared/data/record";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import { findMigratableKind } from "../../../kubernetes/api/renewal/kinds";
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
const MAX_LIST_DEPTH = 8;

export class ObjectCollector {
  readonly #byKey = new Map<string, DumpObject>();
  /** The newest list resourceVersion, per object and per kind and namespace. */
  readonly #listVersions = new Map<string, number>();
  /** Counts of skipped objects, by kind. */
  readonly leftOut = new Map<string, number>();

  get all(): readonly DumpObject[] {
    // An object that is missing from a newer list of the same cluster was deleted.
    const isGone = ([key, { def, namespace }]: [string, DumpObject]): boolean =>
      (this.#listVersions.get(key) ?? 0) < (this.#listVersions.get(`${def.kind}/${namespace ?? ""}`) ?? 0);
    return [...this.#byKey].filter((entry) => !isGone(entry)).map(([, found]) => found);
  }

  /** Adds an object, a list of objects, or an export with one list per kind. */
  add(value: unknown, path: string, hint: string | undefined, depth = 0, listVersion = 0): void {
    if (depth > MAX_LIST_DEPTH) return;
    if (Array.isArray(value)) {
      for (const item of value) this.add(item, path, hint, depth + 1, listVersion);
      return;
    }
    if (!isRecord(value)) return;
    const fields = "Items" in value || "ObjectMeta" in value ? withJsonNames(value) : value;
    const { kind, items, metadata } = fields;
    const declared = typeof kind === "string" && kind !== "" ? kind : undefined;
    if (Array.isArray(items)) {
      const ofItems =
        declared === undefined || declared === "List"
          ? (linkedKind(fields) ?? hint)
          : declared.replace(/List$/, "");
      this.add(items, path, ofItems, depth + 1, isRecord(metadata) ? versionOf(metadata) : 0);
    } else if (isRecord(metadata) && typeof metadata["name"] === "string") {
      this.#take(fields, metadata, metadata["name"], declared ?? hint, path, listVersion);
    } else if (declared === undefined) {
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
    listVersion: number,
  ): void {
    const def = kind === undefined ? undefined : findMigratableKind(object["apiVersion"], kind);
    if (def === undefined) {
      const left = kind ?? "?";
      this.leftOut.set(left, (this.leftOut.get(left) ?? 0) + 1);
      return;
    }
    const declared = metadata["namespace"];
    const namespace = def.namespaced
      ? typeof declared === "string" && declared !== ""
        ? declared
        : "default"
      : undefined;
    const place = `${def.kind}/${namespace ?? ""}`;
    const key = `${place}/${name}`;
    for (const seen of listVersion === 0 ? [] : [place, key])
      this.#listVersions.set(seen, Math.max(listVersion, this.#listVersions.get(seen) ?? 0));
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
const USER_KEYED_MAPS: ReadonlySet<string> = new Set([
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
function withJsonNames(value: Fields, depth = 0): Fields {
  const result: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value))
    result[jsonName(key)] = USER_KEYED_MAPS.has(key) ? member : renamed(member, depth);
  const { objectMeta, ...rest } = result;
  if (isRecord(objectMeta)) return { ...rest, metadata: objectMeta };
  // Pod and Job templates have inline metadata too, but no name.
  const hasInlineMetadata = "spec" in result || ("name" in result && "status" in result);
  if ("metadata" in result || !hasInlineMetadata) return result;
  const { spec, status, ...metadata } = result;
  return { metadata, ...(spec === undefined ? {} : { spec }), ...(status === undefined ? {} : { status }) };
}

function renamed(value: unknown, depth: number): unknown {
  if (depth > 100) return undefined;
  if (Array.isArray(value)) return value.map((item: unknown) => renamed(item, depth + 1));
  return isRecord(value) ? withJsonNames(value, depth + 1) : value;
}

/** `NodeName` → `nodeName`, `ClusterIP` → `clusterIP`, `UID` → `uid`. */
const jsonName = (key: string): string =>
  key.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (start) => start.toLowerCase());
