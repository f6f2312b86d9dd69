/** Empties and finalizes terminating namespaces (`pkg/controller/namespace`). */
import { NAMESPACE_FINALIZER, namespaces } from "../../api/kinds/namespace";
import { setCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { Namespace, Status } from "../../api/types";
import { DefaultLimiter } from "../../client/rate-limiter";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Remaining } from "./namespace-content";
import type { ServedKinds } from "../framework/served-kinds";
import type { Controller } from "../table";
import { lazyWork } from "../work";

const NAME = "namespace-controller";
const WORKERS = 10;
/** Gives the API servers' caches time to observe the deletion and reject new objects. */
const GRACE: Micros = 5 * SECOND;
const MAX_BACKOFF: Micros = 60 * SECOND;

class NamespaceController implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #informer;
  readonly #kinds: ServedKinds;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    // Raise the rate limits: every pass sends two requests per kind.
    this.#client = context.client(NAME, 20, 100);
    this.#informer = context.informers.informer(namespaces);
    this.#kinds = context.kinds;
    this.engine = new Engine(context.process, {
      name: NAME,
      workers: WORKERS,
      sync: (name) => this.#sync(name),
      limiter: new DefaultLimiter(5 * MS, MAX_BACKOFF),
    });
    const wake = (namespace: Namespace): void => {
      if (namespace.metadata.deletionTimestamp === undefined) return;
      this.engine.queue.addAfter(namespace.metadata.name, GRACE);
    };
    this.#informer.addHandler({ onAdd: wake, onUpdate: (_old, namespace) => wake(namespace) });
  }

  start(): void {
    this.engine.start([this.#informer.synced, this.#kinds.synced]);
  }

  *#sync(name: string): Task<SyncError> {
    if (this.#informer.get(name)?.metadata.deletionTimestamp === undefined) return undefined;
    const live = yield* this.#client.get(namespaces, undefined, name);
    if (!live.ok) return isNotFound(live.error) ? undefined : live.error;
    const namespace = live.value;
    if (namespace.metadata.deletionTimestamp === undefined || isFinalized(namespace)) return undefined;
    const { remaining, error } = yield* lazyWork.get().deleteContent(this.#client, this.#kinds, namespace);
    const updated = yield* this.#writeConditions(namespace, remaining, error);
    if (error !== undefined) return error;
    if (remaining.discoveryFailure !== undefined) return remaining.discoveryFailure.error;
    if (remaining.estimateSeconds > 0) {
      const left = remaining.kinds.map((k) => `${k.count} ${k.resource}`).join(", ");
      this.engine.decide(
        name,
        "an empty namespace",
        ["data", left],
        ["wait-seconds", remaining.estimateSeconds],
      );
      this.engine.queue.addAfter(name, (Math.floor(remaining.estimateSeconds / 2) + 1) * SECOND);
      return undefined;
    }
    if (updated.error !== undefined) return updated.error;
    this.engine.decide(name, "an empty namespace", "an empty namespace", "let it go");
    return yield* this.#finalize(updated.namespace);
  }

  *#writeConditions(
    namespace: Namespace,
    remaining: Remaining,
    error: Status | undefined,
  ): Task<{ namespace: Namespace; error: SyncError }> {
    const now = formatTime(this.#process.wallTime);
    let conditions = namespace.status.conditions;
    for (const condition of lazyWork.get().contentConditions(remaining, error, now)) {
      conditions = setCondition(conditions, condition);
    }
    if (conditions === namespace.status.conditions) return { namespace, error: undefined };
    const status = { ...namespace.status, conditions: conditions ?? [] };
    const written = yield* this.#client.update(
      namespaces,
      { ...namespace, status },
      { subresource: "status" },
    );
    if (written.ok) return { namespace: written.value, error: undefined };
    const harmless = isNotFound(written.error);
    return { namespace, error: harmless ? undefined : written.error };
  }

  *#finalize(namespace: Namespace): Task<SyncError> {
    const finalizers = (namespace.spec.finalizers ?? []).filter((f) => f !== NAMESPACE_FINALIZER);
    const next: Namespace = { ...namespace, spec: { ...namespace.spec, finalizers } };
    const written = yield* this.#client.update(namespaces, next, { subresource: "finalize" });
    if (written.ok || isNotFound(written.error)) return undefined;
    return written.error;
  }
}

function isFinalized(namespace: Namespace): boolean {
  return (namespace.spec.finalizers ?? []).length === 0;
}

export function namespaceController(context: ControllerContext): Controller {
  return new NamespaceController(context);
}
