/** What Flux's controllers share: each object is looked at when it changes, when somebody asks, and at its interval. */
import { at } from "../../shared/record";
import { formatTime, parseGoDuration, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import { follow } from "../kit/custom-kinds";
import { MINUTE, SECOND, type Micros, type Task } from "../kit/kernel";
import { textAt, type Custom } from "../kit/operands";

const ASKED = "reconcile.fluxcd.io/requestedAt";
const FINALIZER = "finalizers.fluxcd.io";
const SOON = 3 * SECOND;

/** How a look ended: the condition `Ready`, and what else the status is to say. "Unknown": it goes on soon. */
export interface Outcome {
  readonly ready: "True" | "False" | "Unknown";
  readonly reason: string;
  readonly message: string;
  readonly status?: object;
  /** It waits for somebody else, and is tried again before its interval is over. */
  readonly waits?: true;
}

export const failure = (reason: string, message: string): Outcome => ({ ready: "False", reason, message });

export const durationAt = ({ spec }: Custom, field: string, usual: Micros): Micros =>
  parseGoDuration(textAt(spec, field, "")) ?? usual;

export interface Controller {
  readonly def: ResourceDefinition<Custom>;
  /** @param since when the looks began that have ended with "Unknown" so far */
  readonly look: (object: Custom, since: Micros) => Task<Outcome>;
  /** Clears away what an object has made. */
  readonly leave?: (object: Custom) => Task;
}

export function* reconcile(client: RestClient, { def, look, leave }: Controller): Task {
  const { process } = client;
  const informer = follow(client, def);
  const known = new Map<string, { key: string; due: Micros; since?: Micros }>();
  for (; ; yield SECOND)
    for (const object of informer.list()) {
      const {
        namespace,
        name,
        uid,
        generation,
        annotations,
        deletionTimestamp,
        finalizers = [],
      } = object.metadata;
      const change = (body: object, subresource?: string) =>
        client.patch(def, namespace, name, { type: "merge", body, subresource });
      const isSuspended = at(object.spec, "suspend") === true;
      if (deletionTimestamp !== undefined) {
        if (!finalizers.includes(FINALIZER)) continue;
        if (leave !== undefined && !isSuspended) yield* leave(object);
        known.delete(uid);
        yield* change({ metadata: { finalizers: finalizers.filter((one) => one !== FINALIZER) } });
        continue;
      }
      if (!finalizers.includes(FINALIZER))
        yield* change({ metadata: { finalizers: [...finalizers, FINALIZER] } });
      const asked = annotations?.[ASKED];
      const key = `${generation} ${asked}`;
      const before = known.get(uid)?.key === key ? known.get(uid) : undefined;
      if (isSuspended || process.now < (before?.due ?? 0)) continue;
      const since = before?.since ?? process.now;
      const { ready, reason, message, status, waits } = yield* look(object, since);
      const interval = durationAt(object, "interval", MINUTE);
      const pause = ready === "True" ? interval : durationAt(object, "retryInterval", interval);
      const due = process.now + (ready === "Unknown" || waits ? SOON : pause);
      known.set(uid, { key, due, ...(ready === "Unknown" && { since }) });
      const [old] = [at(object, "status.conditions")].flat();
      const lastTransitionTime =
        at(old, "status") === ready ? at(old, "lastTransitionTime") : formatTime(process.now);
      const conditions = [
        { type: "Ready", status: ready, reason, message, lastTransitionTime, observedGeneration: generation },
      ];
      const handled = { observedGeneration: generation, ...(asked && { lastHandledReconcileAt: asked }) };
      yield* change({ status: { ...status, ...handled, conditions } }, "status");
    }
}
