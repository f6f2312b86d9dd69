/** Follows the objects in etcd, and keeps each change with its time. */
import { CONTROLLER_NAME } from "../../../shared/kubernetes/controller-manifests";
import type { ApiObject } from "../../../kubernetes/api/types";
import { decode, StoredValue } from "../../../kubernetes/apiserver/storage/stored-value";
import type { EtcdView } from "../../../kubernetes/etcd/view";
import type { Micros } from "../../../machine/kernel/time";

type Named = Pick<ApiObject, "kind" | "metadata">;

export interface StoredChange {
  readonly at: Micros;
  readonly before: ApiObject | undefined;
  /** The new state, or the last state of a removed object. */
  readonly object: ApiObject;
  readonly isRemoval: boolean;
}

export const objectId = ({ kind, metadata }: Named): string =>
  `${kind}/${metadata.namespace ?? ""}/${metadata.name}`;

/** `Pod shop-0`, or `ConfigMap team-a/settings` outside the default namespace. */
export const describeObject = ({ kind, metadata: { namespace, name } }: Named): string =>
  `${kind} ${namespace && namespace !== "default" ? `${namespace}/` : ""}${name}`.trimEnd();

/** True for the objects that run the controller under test. */
export const runsController = ({ metadata }: ApiObject): boolean =>
  (metadata.name === CONTROLLER_NAME || metadata.labels?.["app"] === CONTROLLER_NAME) &&
  metadata.namespace === "default";

export class StoreLog {
  readonly #etcd: EtcdView;
  readonly #byKey = new Map<string, ApiObject>();
  readonly #changesById = new Map<string, StoredChange[]>();
  #revision: number;

  constructor(etcd: EtcdView) {
    this.#etcd = etcd;
    this.#revision = etcd.revision;
    for (const { key, value, modRevision } of etcd.list("/")) this.#record(0, key, value, modRevision);
  }

  /** Applies new writes one at a time, and calls the listener after each. */
  catchUp(now: Micros, listener: (change: StoredChange) => void): void {
    if (this.#etcd.revision === this.#revision) return;
    for (const { type, kv } of this.#etcd.changesSince(this.#revision + 1) ?? []) {
      const change = this.#record(now, kv.key, type === "put" ? kv.value : undefined, kv.modRevision);
      if (change) listener(change);
    }
    this.#revision = this.#etcd.revision;
  }

  get(object: Named): ApiObject | undefined {
    const last = this.changesOf(object).at(-1);
    return last?.isRemoval ? undefined : last?.object;
  }

  list(kind?: string): ApiObject[] {
    return [...this.#byKey.values()].filter((object) => kind === undefined || object.kind === kind);
  }

  /** The objects that were stored at an earlier time. */
  listAt(time: Micros): ApiObject[] {
    return [...this.#changesById.values()].flatMap((changes) => {
      const last = changes.findLast(({ at }) => at <= time);
      return last === undefined || last.isRemoval ? [] : [last.object];
    });
  }

  changesOf(object: Named): readonly StoredChange[] {
    return this.#changesById.get(objectId(object)) ?? [];
  }

  #record(at: Micros, key: string, value: unknown, revision: number): StoredChange | undefined {
    const before = this.#byKey.get(key);
    const isRemoval = !(value instanceof StoredValue);
    const object = isRemoval ? before : decode(value, revision);
    if (object === undefined) return undefined;
    if (isRemoval) this.#byKey.delete(key);
    else this.#byKey.set(key, object);
    const change = { at, before, object, isRemoval };
    const changes = this.#changesById.get(objectId(object)) ?? [];
    changes.push(change);
    this.#changesById.set(objectId(object), changes);
    return change;
  }
}
