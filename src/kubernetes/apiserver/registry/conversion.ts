/**
 * Storage for custom resources with a conversion webhook. As upstream, a request is processed in the requested version,
 * and objects are converted when read from or written to etcd.
 */
import { err, ok, type Result } from "../../../shared/result";
import type { WatchEvent } from "../../../shared/http/http";
import type { ApiList, ApiObject, Status } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import { Mailbox, type Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { Storage, type Claims, type Swap, type WriteExtras } from "../storage/storage";
import type { Write } from "../storage/stored-value";
import { convertByWebhook } from "./conversion-webhook";
import type { Scope } from "./scope";

type Event = WatchEvent & { readonly object: ApiObject };

export class ConvertingStorage extends Storage {
  readonly #server: Server;
  readonly #scope: Scope;
  readonly #storedVersion: string;
  /** Maps converted objects to their stored originals. */
  readonly #originals = new Map<ApiObject, ApiObject>();

  constructor(server: Server, scope: Scope, storedVersion: string) {
    super(server.kernel, server.storage.etcd);
    this.#server = server;
    this.#scope = scope;
    this.#storedVersion = storedVersion;
  }

  *#one(object: ApiObject, apiVersion = this.#scope.def.apiVersion): Task<Result<ApiObject, Status>> {
    const all = yield* convertByWebhook(this.#server, this.#scope, [object], apiVersion);
    if (!all.ok) return all;
    const [made = object] = all.value;
    this.#originals.set(made, object);
    return ok(made);
  }

  *#outcome(task: Task<Result<Swap, Status>>): Task<Result<Swap, Status>> {
    const swap = yield* task;
    const object = swap.ok ? (swap.value.won ? swap.value.object : swap.value.current) : undefined;
    if (!swap.ok || object === undefined) return swap;
    const made = yield* this.#one(object);
    if (!made.ok) return made;
    return ok(swap.value.won ? { won: true, object: made.value } : { ...swap.value, current: made.value });
  }

  override *get(key: string): Task<Result<ApiObject | undefined, Status>> {
    const read = yield* this.#server.storage.get(key);
    return read.ok && read.value !== undefined ? yield* this.#one(read.value) : read;
  }

  override create(key: string, object: ApiObject, write: Write, extras?: WriteExtras) {
    return this.replace(key, 0, object, write, extras);
  }

  override *replace(
    key: string,
    revision: number,
    object: ApiObject,
    write: Write,
    extras?: WriteExtras,
  ): Task<Result<Swap, Status>> {
    const stored = yield* this.#one(object, this.#storedVersion);
    if (!stored.ok) return stored;
    return yield* this.#outcome(this.#server.storage.replace(key, revision, stored.value, write, extras));
  }

  override remove(key: string, existing: ApiObject, write: Write, claims?: Claims) {
    const stored = this.#originals.get(existing) ?? existing;
    return this.#outcome(this.#server.storage.remove(key, stored, write, claims));
  }

  /** A no-op write still migrates the object to the current storage version. */
  override isStale(key: string, object: ApiObject): boolean {
    const stored = this.#originals.get(object) ?? object;
    return stored.apiVersion !== this.#storedVersion || this.#server.storage.isStale(key, stored);
  }

  /** Converts a list from the cache to the requested version. */
  *list(list: ApiList): Task<Result<ApiList, Status>> {
    const items = yield* convertByWebhook(this.#server, this.#scope, list.items, this.#scope.def.apiVersion);
    return items.ok ? ok({ ...list, items: items.value }) : err(items.error);
  }

  object(object: ApiObject): Task<Result<ApiObject, Status>> {
    return this.#one(object);
  }

  /** Converts watch events and forwards them in order. */
  relay(exchange: Exchange, present: (object: ApiObject) => unknown): Pick<Exchange, "push"> {
    const { kernel, process } = this.#server;
    const events = new Mailbox<readonly [Event, boolean | undefined] | undefined>(kernel);
    exchange.closed.addWaiter({ settled: () => events.push(undefined) });
    const [server, scope] = [this.#server, this.#scope];
    function* pass(): Task {
      for (let next = yield* events.receive(); next !== undefined; next = yield* events.receive()) {
        const [{ type, object }, quiet] = next;
        const { apiVersion } = scope.def;
        const made = yield* convertByWebhook(server, scope, type === "BOOKMARK" ? [] : [object], apiVersion);
        if (!made.ok) {
          exchange.push({ type: "ERROR", object: made.error });
          return exchange.end();
        }
        exchange.push({ type, object: made.value.map(present)[0] ?? { ...object, apiVersion } }, quiet);
      }
    }
    process.spawn("converted watch", pass());
    // Watchers push only watch events.
    return { push: (event, quiet) => events.push([event as Event, quiet]) };
  }
}
