import { objectKey } from "../../../kubernetes/api/objects/meta";
import { resources } from "../../../kubernetes/api/registry";
import type { ApiObject, StoredObject } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import { listOf } from "./list-of";
import type { Change } from "./watcher";

/** All objects as of the write being checked. Writes are checked later, when etcd may already be further ahead. */
export class Ledger {
  readonly #cluster: Cluster;
  readonly #objects = new Map<string, Map<string, ApiObject>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.startOver();
  }

  /** Reloads all objects from etcd. */
  startOver(): void {
    for (const definition of resources) {
      const objects = listOf<StoredObject>(this.#cluster, definition);
      this.#objects.set(definition.resource, new Map(objects.map((object) => [objectKey(object), object])));
    }
  }

  note({ resource, subject, next }: Change): void {
    const objects = this.#objects.get(resource);
    const key = subject.slice(resource.length + 1);
    if (next === undefined) objects?.delete(key);
    else objects?.set(key, next);
  }

  /** @param resource the plural resource name of the kind T */
  all<T extends ApiObject>(resource: string): T[] {
    return [...(this.#objects.get(resource)?.values() ?? [])] as T[];
  }
}
