/** Flux's shared reconcile loop. Syncs each object on change, on request and at its interval. */
import { formatTime, parseGoDuration, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import { MINUTE, SECOND, type Micros, type Task } from "../kit/kernel";
import { patchObject, patchStatus } from "../kit/objects";
import { textAt, type Custom } from "../kit/operands";
import { reconcile } from "../kit/reconcile";
import type { Call } from "../kit/runtime";
import { at } from "../kit/shared";

const REQUESTED_AT_ANNOTATION = "reconcile.fluxcd.io/requestedAt";
const FINALIZER = "finalizers.fluxcd.io";
const SOON = 3 * SECOND;

/** The `Ready` condition and other status fields after a sync. "Unknown" triggers an early requeue. */
export interface FluxSyncResult {
  readonly ready: "True" | "False" | "Unknown";
  readonly reason: string;
  readonly message: string;
  readonly status?: object;
  /** The object is waiting for a dependency and is retried before its interval elapses. */
  readonly waits?: true;
}

export const failure = (reason: string, message: string): FluxSyncResult => ({
  ready: "False",
  reason,
  message,
});

export const durationAt = ({ spec }: Custom, field: string, usual: Micros): Micros =>
  parseGoDuration(textAt(spec, field, "")) ?? usual;

interface FluxKind {
  readonly def: ResourceDefinition<Custom>;
  /** @param since the start of the current series of syncs that returned "Unknown" */
  readonly sync: (object: Custom, since: Micros) => Task<FluxSyncResult>;
  /** Deletes the resources that the object created. */
  readonly finalize?: (object: Custom) => Task;
}

export function startReconciler(client: RestClient, call: Call, { def, sync, finalize }: FluxKind): void {
  const { process } = client;
  const unfinished = new Map<string, Micros>();
  function* reconcileOne(object: Custom): Task<Micros | void> {
    const { uid, generation, annotations, deletionTimestamp, finalizers = [] } = object.metadata;
    const others = finalizers.filter((one) => one !== FINALIZER);
    const isSuspended = at(object.spec, "suspend") === true;
    if (deletionTimestamp !== undefined) {
      if (finalize && finalizers.includes(FINALIZER) && !isSuspended) yield* finalize(object);
      return yield* patchObject(client, def, object, { metadata: { finalizers: others } });
    }
    // The patch requeues the object.
    if (!finalizers.includes(FINALIZER))
      return yield* patchObject(client, def, object, { metadata: { finalizers: [...others, FINALIZER] } });
    if (isSuspended) return;
    const asked = annotations?.[REQUESTED_AT_ANNOTATION];
    const key = `${uid} ${generation} ${asked}`;
    const since = unfinished.get(key) ?? process.now;
    const { ready, reason, message, status, waits } = yield* sync(object, since);
    if (ready === "Unknown") unfinished.set(key, since);
    else unfinished.delete(key);
    const [old] = [at(object, "status.conditions")].flat();
    const lastTransitionTime =
      at(old, "status") === ready ? at(old, "lastTransitionTime") : formatTime(process.wallTime);
    const conditions = [
      { type: "Ready", status: ready, reason, message, lastTransitionTime, observedGeneration: generation },
    ];
    const handled = { observedGeneration: generation, ...(asked && { lastHandledReconcileAt: asked }) };
    yield* patchStatus(client, def, object, { ...status, ...handled, conditions });
    if (ready === "Unknown" || waits) return SOON;
    const interval = durationAt(object, "interval", MINUTE);
    return Math.max(SECOND, ready === "True" ? interval : durationAt(object, "retryInterval", interval));
  }
  reconcile(client, call, { for: def, reconcile: reconcileOne });
}
