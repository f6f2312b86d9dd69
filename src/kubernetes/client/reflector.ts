/**
 * Mirrors a collection: lists it, then watches, and relists when its revision has expired (client-go
 * `tools/cache/reflector.go`).
 */
import type { WatchEvent } from "../../shared/http/http";
import { klogS } from "../api/klog";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject, Status } from "../api/types";
import { STREAM_END } from "../../machine/kernel/connection";
import type { Rng } from "../../machine/kernel/rng";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { Backoff } from "./backoff";
import type { RestClient } from "./rest-client";
import { isExpired, transportErrorOf } from "./transport-error";
import type { WatchStream } from "./watch-stream";

export interface ReflectorOptions {
  /** Restricts the list and watch to one namespace. Defaults to all namespaces. */
  readonly namespace?: string | undefined;
  readonly fieldSelector?: string | undefined;
  readonly labelSelector?: string | undefined;
  /** Logs a failed list to the process's log. Defaults to klog format. */
  readonly logFailure?: ((type: string, error: string) => void) | undefined;
}

/** Receives a reflector's lists and changes. */
export interface ReflectorSink<T> {
  /** Replaces the whole collection. */
  replace(items: readonly T[]): void;
  upsert(obj: T): void;
  remove(obj: T): void;
}

/**
 * The step after a watch ends: resume the `watch`, `relist`, or list at the latest revision because the last one
 * `expired`.
 */
type WatchResult = "watch" | "relist" | "expired";

const WATCH_MIN_SECONDS = 300;

export class Reflector<T extends ApiObject> {
  readonly #client: RestClient;
  readonly #def: ResourceDefinition<T>;
  readonly #options: ReflectorOptions;
  readonly #sink: ReflectorSink<T>;
  readonly #rng: Rng;
  readonly #backoff: Backoff;
  #resourceVersion = "";
  #isRevisionExpired = false;
  /** Only the first attempt can be part of a story. Automatic repeats are quiet. */
  #quiet: boolean | undefined;
  #lists = 0;
  #stopped = false;
  #stream: WatchStream<T> | undefined;

  constructor(
    client: RestClient,
    def: ResourceDefinition<T>,
    options: ReflectorOptions,
    sink: ReflectorSink<T>,
  ) {
    this.#client = client;
    this.#def = def;
    this.#options = options;
    this.#sink = sink;
    this.#rng = client.process.kernel.rng(`client/${client.process.id}`);
    this.#backoff = new Backoff(this.#rng);
  }

  /** The newest revision seen; `""` before the first list. */
  get resourceVersion(): string {
    return this.#resourceVersion;
  }

  /** The number of full lists. */
  get lists(): number {
    return this.#lists;
  }

  /** Stops the reflector. The sink receives no further calls. */
  stop(): void {
    this.#stopped = true;
    this.#stream?.close();
  }

  /** Runs as long as its process, or until it is stopped. */
  *run(): Task {
    while (!this.#stopped) {
      if (yield* this.#list()) yield* this.#watch();
      this.#quiet = true;
      yield this.#backoff.next(this.#client.process.kernel.now);
    }
  }

  *#list(): Task<boolean> {
    const { namespace, fieldSelector, labelSelector } = this.#options;
    let resourceVersion: string | undefined = this.#resourceVersion === "" ? "0" : this.#resourceVersion;
    if (this.#isRevisionExpired) resourceVersion = undefined;
    const quiet = this.#quiet;
    const result = yield* this.#client.list(this.#def, namespace, {
      fieldSelector,
      labelSelector,
      resourceVersion,
      quiet,
    });
    if (!result.ok) {
      if (isExpired(result.error)) this.#isRevisionExpired = true;
      this.#logFailure(result.error.message ?? "");
      return false;
    }
    if (this.#stopped) return false;
    this.#isRevisionExpired = false;
    this.#lists++;
    this.#resourceVersion = result.value.resourceVersion;
    this.#sink.replace(result.value.items);
    return true;
  }

  #logFailure(message: string): void {
    const type = `*${this.#def.version}.${this.#def.kind}`;
    const { process } = this.#client;
    const { logFailure } = this.#options;
    if (logFailure !== undefined) logFailure(type, message);
    else {
      const values = { err: `failed to list ${type}: ${message}`, logger: "UnhandledError", type };
      klogS(process, "E", "reflector.go:204", "Failed to watch", values);
    }
  }

  /** Watches from the listed revision until a relist is needed. */
  *#watch(): Task {
    while (!this.#stopped) {
      const started = this.#client.process.kernel.now;
      const result = yield* this.#client.watch(this.#def, this.#options.namespace, {
        fieldSelector: this.#options.fieldSelector,
        labelSelector: this.#options.labelSelector,
        resourceVersion: this.#resourceVersion,
        timeoutSeconds: WATCH_MIN_SECONDS + this.#rng.below(WATCH_MIN_SECONDS),
        quiet: this.#quiet,
      });
      this.#quiet = true;
      if (!result.ok) {
        if (!this.#isRetriable(result.error)) return;
        yield this.#backoff.next(this.#client.process.kernel.now);
        continue;
      }
      const next = yield* this.#consume(result.value, started);
      if (next === "watch") continue;
      if (next === "expired") this.#isRevisionExpired = true;
      return;
    }
  }

  /** A server that is down or overloaded will still have the revision when it recovers. */
  #isRetriable(status: Status): boolean {
    if (isExpired(status)) {
      this.#isRevisionExpired = true;
      return false;
    }
    return transportErrorOf(status) === "refused" || status.code === 429;
  }

  /** Records a watch event for the rounds that it starts. Heartbeats and bookmarks are left out. */
  #record({ exchange }: WatchStream<T>, { type, object }: WatchEvent<T>): void {
    const { server: from, client: to } = exchange.connection;
    const { rounds, context } = to.kernel;
    if (!rounds || !from || context.quiet || type === "BOOKMARK" || type === "ERROR") return;
    const { namespace = "", name = "" } = object.metadata;
    rounds.addNotification({ from, to, type, kind: this.#def.kind, namespace, name });
  }

  *#consume(stream: WatchStream<T>, started: number): Task<WatchResult> {
    const { inbox } = stream;
    const sink = this.#sink;
    let seen = 0;
    this.#stream = stream;
    for (;;) {
      const item = inbox.take();
      if (item === undefined) {
        yield inbox.nonEmpty();
        continue;
      }
      if (item === STREAM_END || this.#stopped) break;
      const event = item as WatchEvent<T>;
      if (event.type === "ERROR") {
        stream.close();
        return isExpired(event.object as unknown as Status) ? "expired" : "relist";
      }
      seen++;
      const obj = event.object;
      this.#record(stream, event);
      if (event.type === "DELETED") sink.remove(obj);
      else if (event.type !== "BOOKMARK") sink.upsert(obj);
      this.#resourceVersion = obj.metadata.resourceVersion ?? this.#resourceVersion;
    }
    const brief = seen === 0 && this.#client.process.kernel.now - started < SECOND;
    return brief ? "relist" : "watch";
  }
}
