import type { WatchEvent } from "../../../shared/http/http";
import type { ApiObject } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Waiter } from "../../../machine/kernel/future";
import type { Micros } from "../../../machine/kernel/time";
import type { CacheEvent } from "./cache-event";
import type { Cacher } from "./cacher";
import type { Selection } from "./selection";
import { RequestRound } from "../request-round";

/** Converts an object to the requested form, such as another version or a table row. */
export type Presenter = (obj: ApiObject) => unknown;

export interface WatcherOptions {
  readonly selection: Selection;
  readonly present: Presenter | undefined;
  /** Intercepts events and forwards them to the client. */
  readonly relay?: Pick<Exchange, "push"> | undefined;
  readonly bookmarks: boolean;
  /** Events up to this revision are not sent. */
  readonly after: number;
  readonly deadline: Micros;
}

/**
 * One client's watch (apiserver `pkg/storage/cacher/cache_watcher.go`). An object that starts matching the selectors is
 * sent as ADDED, and one that stops matching as DELETED.
 */
export class Watcher implements Waiter {
  readonly exchange: Exchange;
  readonly selection: Selection;
  readonly bookmarks: boolean;
  readonly deadline: Micros;
  /** The watcher's key in the cache index; undefined if it receives every event. */
  readonly indexKey: string | undefined;
  readonly #cacher: Cacher;
  readonly #present: Presenter | undefined;
  readonly #out: Pick<Exchange, "push">;
  #after: number;

  constructor(cacher: Cacher, exchange: Exchange, options: WatcherOptions) {
    this.#cacher = cacher;
    this.exchange = exchange;
    this.selection = options.selection;
    this.bookmarks = options.bookmarks;
    this.deadline = options.deadline;
    this.#present = options.present;
    this.#out = options.relay ?? exchange;
    this.#after = options.after;
    this.indexKey = cacher.indexKeyOf(options.selection);
  }

  /** Sends an event if it matches this watch. */
  offer(event: CacheEvent): void {
    if (event.revision <= this.#after) return;
    const { selection } = this;
    if (selection.wholeNamespace) {
      if (selection.namespace !== "" && event.object.metadata.namespace !== selection.namespace) return;
      this.#send(event.type, event.object, event.quiet, event.wire);
      return;
    }
    const matches = event.type !== "DELETED" && selection.matches(event.object);
    const matched = event.prev !== undefined && selection.matches(event.prev);
    if (matches) {
      const type = matched ? "MODIFIED" : "ADDED";
      this.#send(type, event.object, event.quiet, type === event.type ? event.wire : undefined);
    } else if (matched) {
      const gone = event.type === "DELETED" ? event.object : withRevision(event.prev, event.revision);
      this.#send("DELETED", gone, event.quiet, event.type === "DELETED" ? event.wire : undefined);
    }
  }

  /** Sends a synthetic ADDED event for an existing object. */
  sendInitial(obj: ApiObject): void {
    this.#send("ADDED", obj, undefined, undefined);
  }

  /** Reports the revision that this watch has reached. */
  sendBookmark(revision: number, initialEventsEnd: boolean): void {
    const { def } = this.#cacher;
    const metadata: ApiObject["metadata"] = { resourceVersion: String(revision) };
    if (initialEventsEnd) metadata.annotations = { "k8s.io/initial-events-end": "true" };
    const object: ApiObject = { apiVersion: def.apiVersion, kind: def.kind, metadata };
    this.#out.push({ type: "BOOKMARK", object }, initialEventsEnd ? undefined : true);
  }

  /** Unregisters the watcher when the client disconnects or the watch ends. */
  settled(): void {
    this.#cacher.removeWatcher(this);
  }

  #send(
    type: WatchEvent["type"],
    object: ApiObject,
    quiet: boolean | undefined,
    wire: WatchEvent | undefined,
  ): void {
    if (quiet === false) {
      const { client } = this.exchange.connection;
      const round = client.kernel.rounds?.roundByFact.get(client.kernel.context.story);
      if (round instanceof RequestRound) round.recordWatchEvent(client, object);
    }
    if (this.#present !== undefined) this.#out.push({ type, object: this.#present(object) }, quiet);
    else this.#out.push(wire ?? { type, object }, quiet);
  }
}

/** Returns the previous object with the revision at which it stopped matching. */
function withRevision(obj: ApiObject | undefined, revision: number): ApiObject {
  const known = obj as ApiObject;
  return { ...known, metadata: { ...known.metadata, resourceVersion: String(revision) } };
}
