/** A twin under construction: a cluster's objects, and the types of the repairs applied to them. */
import { longHash } from "../../../shared/encoding/hash";
import type { Guess } from "../../../shared/contracts/twin";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { ApiObject, StoredObject } from "../../../kubernetes/api/types";

/** Fields besides metadata that objects of any kind may have. */
interface ObjectParts {
  readonly spec?: unknown;
  readonly status?: unknown;
  readonly data?: unknown;
}
export type DraftObject = StoredObject & ObjectParts;
/** A synthetic object. Its kind supplies the defaults. */
export type SyntheticBody = ApiObject & ObjectParts & { readonly [part: string]: unknown };

/** The objects that a repair adds, changes or drops, and the guesses that it made. */
export interface RepairResult {
  readonly put?: readonly DraftObject[];
  readonly drop?: readonly StoredObject[];
  /** The subjects of each guess, by message key. */
  readonly guesses?: Readonly<Partial<Record<Guess["key"], readonly string[]>>>;
}

/** Each repair sees the results of the earlier ones. */
export type Repair = (cluster: TwinDraft) => RepairResult;

const keyOf = (kind: string, namespace: string | undefined, name: string | undefined): string =>
  `${kind}/${namespace ?? ""}/${name ?? ""}`;

/** How a guess names an object: `Pod shop/web-1`. */
export const titleOf = ({ kind, metadata: { namespace, name = "" } }: ApiObject): string =>
  `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;

export class TwinDraft {
  readonly #byKind = new Map<string, Map<string, StoredObject>>();

  constructor(objects: Iterable<StoredObject>) {
    for (const object of objects) this.#put(object);
  }

  get all(): readonly StoredObject[] {
    return [...this.#byKind.values()].flatMap((objects) => [...objects.values()]);
  }

  /** All objects of a kind. */
  of<T extends StoredObject>({ kind }: ResourceDefinition<T>): readonly T[] {
    // Each object was decoded by its kind's schema.
    const isOfKind = (object: StoredObject): object is T => object.kind === kind;
    return [...(this.#byKind.get(kind)?.values() ?? [])].filter(isOfKind);
  }

  find<T extends StoredObject>(
    def: ResourceDefinition<T>,
    namespace: string | undefined,
    name: string,
  ): T | undefined {
    const found = this.#byKind.get(def.kind)?.get(keyOf(def.kind, namespace, name));
    const isOfKind = (object: StoredObject): object is T => object.kind === def.kind;
    return found !== undefined && isOfKind(found) ? found : undefined;
  }

  has({ kind }: { readonly kind: string }, namespace: string | undefined, name: string): boolean {
    return this.#byKind.get(kind)?.has(keyOf(kind, namespace, name)) === true;
  }

  apply({ put = [], drop = [] }: RepairResult): this {
    for (const object of drop) this.#byKind.get(object.kind)?.delete(keyOfObject(object));
    for (const object of put) this.#put(object);
    return this;
  }

  #put(object: StoredObject): void {
    let objects = this.#byKind.get(object.kind);
    if (objects === undefined) this.#byKind.set(object.kind, (objects = new Map()));
    objects.set(keyOfObject(object), object);
  }
}

const keyOfObject = ({ kind, metadata }: StoredObject): string =>
  keyOf(kind, metadata.namespace, metadata.name);

/** A deterministic uid for an object that had none. */
export function syntheticUid(kind: string, namespace: string | undefined, name: string): string {
  const hash = longHash(keyOf(kind, namespace, name), 4);
  return [
    hash.slice(0, 8),
    hash.slice(8, 12),
    `4${hash.slice(13, 16)}`,
    `8${hash.slice(17, 20)}`,
    hash.slice(20),
  ].join("-");
}
