/** A controller-runtime-style loop: watch, enqueue, reconcile, then retry or requeue. */
import { deepEqual, objectKey, type ApiObject, type ResourceDefinition } from "./api";
import { ExponentialLimiter, Informer, WorkQueue, type RestClient } from "./client";
import { MS, SECOND, type Micros, type Task } from "./kernel";
import { ApiError, listPermitted, orRetry } from "./objects";
import type { Call } from "./runtime";

/** Changes within this interval, such as those from one manifest, are reconciled together. */
const DEBOUNCE = 500 * MS;
const MAX_BACKOFF = 10 * SECOND;
const POLL = 2 * SECOND;

interface Reconciler<T extends ApiObject> {
  readonly for: ResourceDefinition<T>;
  /** A change to an object of these kinds enqueues its owner. */
  readonly owns?: readonly ResourceDefinition[];
  /** A change to an object of these kinds enqueues all objects. */
  readonly watches?: readonly ResourceDefinition[];
  /** Whether status-only changes also enqueue an object. */
  readonly watchesStatus?: boolean;
  /** Called with the latest object, and retried on `ApiError`. @returns the requeue delay */
  readonly reconcile: (object: T) => Task<Micros | void>;
  readonly onDelete?: (key: string) => void;
}

const withoutStatus = (object: ApiObject): object => ({
  ...object,
  status: null,
  metadata: { ...object.metadata, resourceVersion: null, generation: null, managedFields: null },
});

/** Polls while the kind is not installed or a cluster-wide watch is forbidden. */
function* startWhenAllowed(client: RestClient, informer: Informer<ApiObject>, home: string): Task {
  for (; ; yield POLL) {
    const probe = yield* client.watch(informer.def, undefined, { quiet: true });
    if (probe.ok) {
      probe.value.close();
      return informer.start(client.process);
    }
    if (probe.error.code !== 403) continue;
    const found = yield* listPermitted(client, informer.def, home);
    if (found !== undefined) informer.replace(found);
  }
}

/** Starts a controller, which runs as long as the process. */
export function reconcile<T extends ApiObject>(
  client: RestClient,
  call: Call,
  reconciler: Reconciler<T>,
): void {
  const { for: def, owns = [], watches = [], watchesStatus = false } = reconciler;
  const queue = new WorkQueue(client.process, def.resource, new ExponentialLimiter(DEBOUNCE, MAX_BACKOFF));
  const enqueue = (object: ApiObject): void => queue.addAfter(objectKey(object), DEBOUNCE);
  const watch = (kind: ResourceDefinition, changed: (object: ApiObject, old?: ApiObject) => void) => {
    const informer = new Informer(client, kind);
    informer.addHandler({ onAdd: changed, onUpdate: (old, now) => changed(now, old), onDelete: changed });
    client.process.spawn("watch", startWhenAllowed(client, informer, call.context.sandbox.namespace));
    return informer;
  };
  const cache = watch(def, (object, old) => {
    if (watchesStatus || !old || !deepEqual(withoutStatus(old), withoutStatus(object))) enqueue(object);
  });
  cache.addHandler({ onDelete: (object) => reconciler.onDelete?.(objectKey(object)) });
  cache.index("uid", ({ metadata }) => [metadata.uid ?? ""]);
  for (const kind of watches) watch(kind, () => cache.list().forEach(enqueue));
  for (const kind of owns)
    watch(kind, ({ metadata }) => {
      for (const { uid } of metadata.ownerReferences ?? []) cache.byIndex("uid", uid).forEach(enqueue);
    });
  function* sync(key: string): Task<boolean> {
    const { namespace, name } = cache.get(key)?.metadata ?? {};
    if (name === undefined) return true;
    try {
      // The cache may lag behind the last reconciliation's writes. Listing needs only the informer's permissions.
      const found = yield* client.list(def, namespace, {
        fieldSelector: `metadata.name=${name}`,
        quiet: true,
      });
      const [object] = orRetry(found)?.items ?? [];
      const after = object && (yield* reconciler.reconcile(object));
      if (typeof after === "number") queue.addAfter(key, after);
      return true;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      call.err(`Reconciler error: ${error.message}\n`);
      return false;
    }
  }
  client.process.spawn(def.resource, queue.work(sync));
}
