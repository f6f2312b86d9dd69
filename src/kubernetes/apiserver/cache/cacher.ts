/**
 * The watch cache of one resource (apiserver `pkg/storage/cacher/cacher.go`): the latest known state of each object,
 * recent events, and the watchers.
 *
 * Watchers that select one value of the trigger field (pods: `spec.nodeName`; nodes, leases, secrets, config maps:
 * the name) are indexed by it, so unrelated events cost them nothing.
 */
import { compareText } from "../../../shared/text/compare";
import { copyWith } from "../../api/copy";
import type { WatchEvent } from "../../../shared/http/http";
import { joinKey } from "../../api/objects/meta";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { CacheEvent } from "./cache-event";
import { EventHistory } from "./event-history";
import type { Selection } from "./selection";
import type { Watcher } from "./watcher";

type Objects = Map<string, ApiObject>;

const NAME = "metadata.name";

export class Cacher {
  readonly def: ResourceDefinition;
  /** The resource's etcd key prefix. */
  readonly prefix: string;
  readonly history = new EventHistory();
  /** Called after each change, to maintain derived indexes. */
  readonly listeners: ((event: CacheEvent) => void)[] = [];
  readonly #objects: Objects = new Map();
  readonly #byTrigger = new Map<string, Objects>();
  /** Built on the first lookup by namespace. Events and leases are numerous and rarely need it. */
  #byNamespace: Map<string, Objects> | undefined;
  readonly #unfiled = new Set<Watcher>();
  readonly #filed = new Map<string, Set<Watcher>>();
  #sorted: readonly ApiObject[] | undefined;
  #watcherCount = 0;

  constructor(def: ResourceDefinition) {
    this.def = def;
    this.prefix = `${def.storagePrefix}/`;
  }

  get size(): number {
    return this.#objects.size;
  }

  get watchers(): number {
    return this.#watcherCount;
  }

  /** The object under an etcd key. */
  get(key: string): ApiObject | undefined {
    return this.#objects.get(key);
  }

  /** Looks up an object by name. `namespace` is empty for cluster-scoped resources. */
  find(namespace: string, name: string): ApiObject | undefined {
    return this.#objects.get(this.prefix + joinKey(namespace, name));
  }

  /** Returns all objects, sorted by key. Callers must not mutate the list. */
  all(): readonly ApiObject[] {
    if (this.#sorted === undefined) this.#sorted = inKeyOrder(this.#objects);
    return this.#sorted;
  }

  /** Returns the matching objects, sorted by key. */
  list(selection: Selection): readonly ApiObject[] {
    const { namespace, wholeNamespace } = selection;
    const indexKey = this.indexKeyOf(selection);
    let pool: readonly ApiObject[];
    if (indexKey !== undefined) {
      if (this.def.triggerField === NAME) {
        const found = this.#objects.get(this.prefix + indexKey);
        pool = found === undefined ? [] : [found];
      } else pool = inKeyOrder(this.#byTrigger.get(indexKey));
    } else pool = namespace === "" ? this.all() : inKeyOrder(this.#ofNamespace(namespace));
    return wholeNamespace ? pool : pool.filter((obj) => selection.matches(obj));
  }

  /** Returns the objects whose trigger field has this value, in insertion order. */
  withTrigger(value: string): Iterable<ApiObject> {
    return this.#byTrigger.get(value)?.values() ?? [];
  }

  /** Returns the objects in a namespace, in insertion order. */
  inNamespace(namespace: string): Iterable<ApiObject> {
    return this.#ofNamespace(namespace)?.values() ?? [];
  }

  /** Returns the index key for a list or watch; undefined if the index does not apply. */
  indexKeyOf(selection: Selection): string | undefined {
    const { triggerField, namespaced } = this.def;
    if (triggerField === undefined || selection.fields === undefined) return undefined;
    const value = selection.fields.exact(triggerField);
    if (value === undefined || value === "") return undefined;
    if (triggerField !== NAME) return value;
    if (!namespaced) return value;
    return selection.namespace === "" ? undefined : joinKey(selection.namespace, value);
  }

  addWatcher(watcher: Watcher): void {
    this.#watcherCount++;
    if (watcher.indexKey === undefined) {
      this.#unfiled.add(watcher);
      return;
    }
    let filed = this.#filed.get(watcher.indexKey);
    if (filed === undefined) this.#filed.set(watcher.indexKey, (filed = new Set()));
    filed.add(watcher);
  }

  removeWatcher(watcher: Watcher): void {
    if (watcher.indexKey === undefined) {
      if (this.#unfiled.delete(watcher)) this.#watcherCount--;
      return;
    }
    const filed = this.#filed.get(watcher.indexKey);
    if (filed === undefined || !filed.delete(watcher)) return;
    this.#watcherCount--;
    if (filed.size === 0) this.#filed.delete(watcher.indexKey);
  }

  /** Ends all watches, when the resource is no longer served or the cache is invalidated. */
  endWatches(): void {
    const watchers = [...this.#unfiled];
    for (const filed of this.#filed.values()) watchers.push(...filed);
    for (const watcher of watchers) {
      watcher.settled();
      watcher.exchange.end();
    }
  }

  /** Refills the cache. Watchers receive the changes they missed as events at `revision`. */
  replace(
    objects: readonly { readonly key: string; readonly object: ApiObject }[],
    revision: number,
    at: Micros,
  ): void {
    const before = new Map(this.#objects);
    this.history.reset(revision);
    for (const { key, object } of objects) {
      const known = before.get(key);
      before.delete(key);
      if (known === object) continue;
      this.apply(key, object, revision, at, false);
    }
    for (const key of before.keys()) this.apply(key, undefined, revision, at, false);
    // A watch cannot resume from the synthetic events of a relist.
    this.history.reset(revision);
  }

  /** Applies a change from etcd. `object` is undefined for a deletion. */
  apply(key: string, object: ApiObject | undefined, revision: number, at: Micros, quiet: boolean): void {
    const prev = this.#objects.get(key);
    if (object === undefined && prev === undefined) return;
    const event = makeEvent(object, prev, revision, at, quiet);
    if (object === undefined) this.#objects.delete(key);
    else this.#objects.set(key, object);
    this.#index(key, prev, object);
    this.history.append(event);
    for (const listener of this.listeners) listener(event);
    this.#dispatch(event);
  }

  #ofNamespace(namespace: string): Objects | undefined {
    if (this.#byNamespace === undefined && this.def.namespaced) {
      this.#byNamespace = new Map();
      for (const [key, obj] of this.#objects)
        refile(this.#byNamespace, obj.metadata.namespace ?? "", key, obj);
    }
    return this.#byNamespace?.get(namespace);
  }

  #index(key: string, prev: ApiObject | undefined, next: ApiObject | undefined): void {
    this.#sorted = undefined;
    if (this.#byNamespace !== undefined) {
      const namespace = (next ?? prev)?.metadata.namespace ?? "";
      refile(this.#byNamespace, namespace, key, next);
    }
    const { triggerField } = this.def;
    if (triggerField === undefined || triggerField === NAME) return;
    const before = prev === undefined ? "" : this.def.fieldValue(prev, triggerField);
    const after = next === undefined ? "" : this.def.fieldValue(next, triggerField);
    if (before !== "" && before !== after) refile(this.#byTrigger, before, key, undefined);
    if (after !== "") refile(this.#byTrigger, after, key, next);
  }

  #dispatch(event: CacheEvent): void {
    for (const watcher of this.#unfiled) watcher.offer(event);
    if (this.#filed.size === 0) return;
    const now = this.#triggerOf(event.object);
    const filed = now === "" ? undefined : this.#filed.get(now);
    if (filed !== undefined) for (const watcher of filed) watcher.offer(event);
    if (event.prev === undefined) return;
    const before = this.#triggerOf(event.prev);
    if (before === now || before === "") return;
    const left = this.#filed.get(before);
    if (left !== undefined) for (const watcher of left) watcher.offer(event);
  }

  #triggerOf(obj: ApiObject): string {
    const { triggerField } = this.def;
    if (triggerField === undefined) return "";
    if (triggerField !== NAME) return this.def.fieldValue(obj, triggerField);
    return joinKey(obj.metadata.namespace, obj.metadata.name ?? "");
  }
}

function makeEvent(
  object: ApiObject | undefined,
  prev: ApiObject | undefined,
  revision: number,
  at: Micros,
  quiet: boolean,
): CacheEvent {
  if (object !== undefined) {
    const type = prev === undefined ? "ADDED" : "MODIFIED";
    const wire: WatchEvent = { type, object };
    return { type, object, prev, revision, at, quiet, wire };
  }
  const last = prev as ApiObject;
  const metadata = copyWith(last.metadata, { resourceVersion: String(revision) });
  const gone: ApiObject = copyWith(last, { metadata });
  const wire: WatchEvent = { type: "DELETED", object: gone };
  return { type: "DELETED", object: gone, prev, revision, at, quiet, wire };
}

function refile(index: Map<string, Objects>, value: string, key: string, next: ApiObject | undefined): void {
  const objects = index.get(value);
  if (next === undefined) {
    if (objects === undefined) return;
    objects.delete(key);
    if (objects.size === 0) index.delete(value);
  } else if (objects === undefined) index.set(value, new Map([[key, next]]));
  else objects.set(key, next);
}

function inKeyOrder(objects: ReadonlyMap<string, ApiObject> | undefined): readonly ApiObject[] {
  if (objects === undefined) return [];
  const entries = [...objects];
  entries.sort((a, b) => compareText(a[0], b[0]));
  return entries.map((entry) => entry[1]);
}
