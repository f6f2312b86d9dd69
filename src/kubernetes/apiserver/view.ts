import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { HandlerChain } from "./http/handler-chain";
import type { Health } from "./http/health";
import type { Server } from "./server";

/** API server state exposed to read models (`process.view`). Simulated components must not use it. */
export class ApiServerView {
  readonly kind = "kube-apiserver";
  readonly #server: Server;
  readonly #chain: HandlerChain;
  readonly #health: Health;

  constructor(server: Server, chain: HandlerChain, health: Health) {
    this.#server = server;
    this.#chain = chain;
    this.#health = health;
  }

  /** The number of open watches. */
  get watches(): number {
    return this.#server.caches.watchers;
  }

  /** The etcd revision that its caches have reached. */
  get revision(): number {
    return this.#server.feed.revision;
  }

  /** True once caches are filled and bootstrap objects exist. Does not imply etcd quorum. */
  get started(): boolean {
    return this.#health.bootstrapped;
  }

  /** The number of in-flight requests, excluding watches. */
  get inFlight(): number {
    return this.#chain.inFlight;
  }

  get requestsTotal(): number {
    return this.#chain.requestsTotal;
  }

  /** The number of responses with status 400 or above. */
  get refusedTotal(): number {
    return this.#chain.refusedTotal;
  }

  /** The number of cached objects. */
  get objects(): number {
    return this.#server.caches.objects;
  }

  /** The range of node ports that it allocates. */
  get nodePorts(): { readonly first: number; readonly count: number } {
    return this.#server.services.nodePorts;
  }

  /** The resources that it caches. */
  get resources(): readonly ResourceDefinition[] {
    return Array.from(this.#server.caches.all(), ({ def }) => def);
  }

  /** Returns a resource's cached objects, sorted by key. */
  list<T extends ApiObject>(def: ResourceDefinition<T>): readonly T[] {
    return this.#server.caches.of(def).all() as readonly T[];
  }

  find<T extends ApiObject>(def: ResourceDefinition<T>, namespace: string, name: string): T | undefined {
    return this.#server.caches.find(def, namespace, name);
  }
}
