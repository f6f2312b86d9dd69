/**
 * Serves get and list at the requested freshness (apiserver `pkg/storage/cacher/{cacher,delegator}.go`,
 * `pkg/storage/etcd3/store.go`).
 */
import { err, ok, type Result } from "../../../shared/result";
import { badRequest, expired, internalError, notFound, timeout } from "../../api/requests/status";
import type { ApiList, ApiObject, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { parseSelection, type Selection } from "../cache/selection";
import type { Server } from "../server";
import { storageFailure } from "../storage/errors";
import { decode } from "../storage/stored-value";
import { readToken, writeToken } from "./continue-token";
import { parseRevision, readListOptions, type ListOptions } from "./list-options";
import { groupResource, keyOf, type Scope } from "./scope";

/** How long a read waits for the cache to reach the requested revision. */
const FRESH_LIMIT = 3 * SECOND;

/** Reads the scope's object. */
export function* getObject(server: Server, scope: Scope): Task<Result<ApiObject, Status>> {
  const requested = parseRevision(scope.query["resourceVersion"]);
  if (!requested.ok) return requested;
  if (requested.value === undefined || server.feed.notReady() || cacheFailure(server, scope)) {
    const read = yield* server.storage.get(keyOf(scope));
    if (!read.ok) return read;
    return read.value === undefined ? err(notFound(groupResource(scope), scope.name)) : ok(read.value);
  }
  const stale = yield* waitFresh(server, requested.value);
  if (stale !== undefined) return err(stale);
  const object = server.caches.of(scope.hub).find(scope.namespace, scope.name);
  return object === undefined ? err(notFound(groupResource(scope), scope.name)) : ok(object);
}

/** Lists the scope's collection. */
export function* listObjects(server: Server, scope: Scope): Task<Result<ApiList, Status>> {
  const { query } = scope;
  const options = readListOptions(query, false);
  if (!options.ok) return options;
  const selection = parseSelection(scope.hub, scope.namespace, query);
  if (!selection.ok) return selection;
  const { revision: requested, limit, token, match } = options.value;
  if (token !== "") return yield* listRest(server, scope, selection.value, options.value);
  if (match === "Exact" && requested !== undefined) {
    return yield* listAt(server, scope, selection.value, { revision: requested, after: "", limit });
  }
  const notReady = server.feed.notReady();
  // While the cache is not ready, only paginated lists without selectors are delegated to etcd.
  if (notReady && (limit === 0 || !selection.value.wholeNamespace)) return err(notReady);
  const behind = yield* catchUp(server, notReady ? undefined : requested);
  if (behind !== undefined) return err(behind);
  const cacher = server.caches.of(scope.hub);
  const failed = cacheFailure(server, scope);
  if (failed && requested !== undefined && (limit === 0 || !selection.value.wholeNamespace))
    return err(failed);
  const unreadable = failed && decryptFailure(server, scope, selection.value, cacher.all());
  if (unreadable) return err(unreadable);
  const items = cacher.list(selection.value);
  const { revision } = server.feed;
  if (limit === 0 || items.length <= limit || requested === 0) return ok(makeList(scope, items, revision));
  const page = items.slice(0, limit);
  return ok(makeList(scope, page, revision, page.at(-1), rest(selection.value, items.length - limit)));
}

const cacheFailure = ({ feed, caches }: Server, { hub }: Scope): Status | undefined =>
  feed.decryptFailures.notReady(caches.of(hub));

/** A list from etcd decrypts its whole key range before selectors apply. Only a namespace or a name narrows it. */
function decryptFailure(
  server: Server,
  { hub, namespace }: Scope,
  { fields }: Selection,
  objects: readonly ApiObject[],
): Status | undefined {
  const name = hub.namespaced && namespace === "" ? undefined : fields?.exact("metadata.name");
  const inRange = objects.filter(
    ({ metadata }) =>
      (namespace === "" || metadata.namespace === namespace) &&
      (name === undefined || metadata.name === name),
  );
  const error = server.feed.decryptFailures.listError(server.caches.of(hub), inRange);
  return error === undefined ? undefined : internalError(error);
}

/** Waits for the cache to reach `revision`, or etcd's current revision for a consistent read. */
export function* catchUp(server: Server, revision: number | undefined): Task<Status | undefined> {
  if (revision !== undefined) return yield* waitFresh(server, revision);
  const current = yield* server.storage.currentRevision();
  return current.ok ? yield* waitFresh(server, current.value) : current.error;
}

/** Waits until the cache reaches a revision. Returns a Status on timeout. */
export function* waitFresh(server: Server, revision: number): Task<Status | undefined> {
  const { feed } = server;
  if (feed.revision >= revision && feed.revision > 0) return undefined;
  const { context } = server.kernel;
  const reached = yield* feed.reach(Math.max(revision, 1), FRESH_LIMIT);
  // The response is caused by the request, not by the change that it happened to wait for.
  server.kernel.adopt(context);
  if (reached) return undefined;
  const message = `Too large resource version: ${revision}, current: ${feed.revision}`;
  const status = timeout(message, 1);
  return {
    ...status,
    details: {
      ...status.details,
      causes: [{ reason: "ResourceVersionTooLarge", message: "Too large resource version" }],
    },
  };
}

function* listRest(
  server: Server,
  scope: Scope,
  selection: Selection,
  { revision, token, limit }: ListOptions,
): Task<Result<ApiList, Status>> {
  if (revision !== undefined && revision !== 0) {
    return err(badRequest("specifying resource version is not allowed when using continue"));
  }
  const read = readToken(token);
  if (!read.ok) return read;
  const { rv, start: after } = read.value;
  if (rv > 0) return yield* listAt(server, scope, selection, { revision: rv, after, limit });
  // The client opted into an inconsistent continuation.
  const current = yield* server.storage.currentRevision();
  if (!current.ok) return current;
  return yield* listAt(server, scope, selection, { revision: current.value, after, limit });
}

/** A page of a list at a past revision. */
interface Page {
  readonly revision: number;
  /** The last key of the previous page; empty for the first page. */
  readonly after: string;
  readonly limit: number;
}

/** Lists as of an old revision, from etcd. */
function* listAt(
  server: Server,
  scope: Scope,
  selection: Selection,
  { revision, after, limit }: Page,
): Task<Result<ApiList, Status>> {
  const behind = yield* waitFresh(server, revision);
  if (behind !== undefined) return err(behind);
  const { prefix } = server.caches.of(scope.hub);
  const under = scope.namespace === "" ? prefix : `${prefix}${scope.namespace}/`;
  const range = { key: under, prefix: true, revision };
  const read = yield* server.storage.etcd.range(after === "" ? range : { ...range, after });
  if (!read.ok) {
    if (!read.error.message.includes("compacted")) return err(storageFailure(read.error));
    return err(after === "" ? expired(TOO_OLD) : inconsistent(after));
  }
  const objects = read.value.entries.map((entry) => decode(entry.value, entry.modRevision));
  const unreadable = decryptFailure(server, scope, selection, objects);
  if (unreadable) return err(unreadable);
  const items = objects.filter((object) => selection.matches(object));
  if (limit === 0 || items.length <= limit) return ok(makeList(scope, items, revision));
  const page = items.slice(0, limit);
  return ok(makeList(scope, page, revision, page.at(-1), rest(selection, items.length - limit)));
}

/** Builds a 410 with a token for continuing the list inconsistently. */
function inconsistent(after: string): Status {
  const status = expired(EXPIRED);
  return { ...status, metadata: { ...status.metadata, continue: writeToken(-1, after) } };
}

const TOO_OLD = "The resourceVersion for the provided list is too old.";
const EXPIRED =
  "The provided continue parameter is too old to display a consistent list result. You can start a new list " +
  "without the continue parameter, or use the continue token in this response to retrieve the remainder of the " +
  "results. Continuing with the provided token results in an inconsistent list - objects that were created, " +
  "modified, or deleted between the time the first chunk was returned and now may show up in the list.";

/** `remainingItemCount`, which is reported only without a selector. */
function rest(selection: Selection, count: number): number | undefined {
  return selection.wholeNamespace ? count : undefined;
}

function makeList(
  scope: Scope,
  items: readonly ApiObject[],
  revision: number,
  last?: ApiObject,
  remaining?: number,
): ApiList {
  const { def } = scope;
  const metadata: ApiList["metadata"] = { resourceVersion: String(revision) };
  if (last !== undefined) {
    const start = keyOf({ ...scope, namespace: last.metadata.namespace ?? "" }, last.metadata.name ?? "");
    metadata.continue = writeToken(revision, start);
    if (remaining !== undefined) metadata.remainingItemCount = remaining;
  }
  // The list may be shared, so callers must not mutate it.
  return { kind: `${def.kind}List`, apiVersion: def.apiVersion, metadata, items: items as ApiObject[] };
}
