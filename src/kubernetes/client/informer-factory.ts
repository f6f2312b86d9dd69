import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { Informer, type InformerOptions } from "./informer";
import type { RestClient } from "./rest-client";

/** Shares informers within a process, so that each collection is watched once. */
export class InformerFactory {
  readonly #client: RestClient;
  readonly #informers = new Map<string, Informer<ApiObject>>();

  constructor(client: RestClient) {
    this.#client = client;
  }

  /** Returns the informer for a kind and selectors, creating it on first use. */
  informer<T extends ApiObject>(def: ResourceDefinition<T>, options: InformerOptions = {}): Informer<T> {
    const { namespace = "", fieldSelector = "", labelSelector = "" } = options;
    const key = `${def.apiVersion}/${def.resource}|${namespace}|${fieldSelector}|${labelSelector}`;
    let informer = this.#informers.get(key);
    if (informer === undefined) {
      informer = new Informer<T>(this.#client, def, options) as unknown as Informer<ApiObject>;
      this.#informers.set(key, informer);
    }
    return informer as unknown as Informer<T>;
  }

  /** Stops the informers of a kind that is no longer served. Their handlers see every object as deleted. */
  drop(def: ResourceDefinition): void {
    for (const [key, informer] of this.#informers) {
      if (informer.def.apiVersion !== def.apiVersion || informer.def.resource !== def.resource) continue;
      informer.stop();
      this.#informers.delete(key);
    }
  }

  /** Starts the informers that are not yet running. */
  start(process: Process): void {
    for (const informer of this.#informers.values()) informer.start(process);
  }

  /** Waits until every informer has its first list. */
  *waitForSync(): Task {
    for (const informer of [...this.#informers.values()]) yield* informer.synced;
  }

  /** The informers, for views. */
  all(): Iterable<Informer<ApiObject>> {
    return this.#informers.values();
  }
}
