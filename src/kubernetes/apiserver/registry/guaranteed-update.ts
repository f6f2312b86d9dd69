/**
 * Updates a key, retrying on conflict (apiserver `pkg/storage/etcd3/store.go` GuaranteedUpdate). Starts from the
 * watch cache's state, and uses the latest only if that proves stale.
 */
import { err, ok, type Result } from "../../../shared/result";
import { deepEqual } from "../../../shared/data/deep-equal";
import { conflict } from "../../api/requests/status";
import type { ApiObject, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { revisionOf, type Claims, type Swap } from "../storage/storage";
import type { WriteType } from "../storage/stored-value";
import { groupResource, keyOf, newWrite, type Scope } from "./scope";

/** The operation to perform on the key. */
export type Plan =
  | { readonly act: "put"; readonly object: ApiObject; readonly type: WriteType; readonly claims?: Claims }
  | { readonly act: "remove"; readonly claims?: Claims }
  | { readonly act: "keep" };

/**
 * Computes a plan from the current state. `taken` lists allocations that conflicted in earlier attempts. An
 * asynchronous planner should call an existing generator function: creating one per call costs V8 more than the rest of
 * the write.
 */
export type Planner = (
  existing: ApiObject | undefined,
  taken: ReadonlySet<string>,
) => Result<Plan, Status> | Task<Result<Plan, Status>>;

export interface WriteOutcome {
  readonly object: ApiObject;
  /** The object is gone; `object` is its last state. */
  readonly removed: boolean;
}

/** Upstream retries indefinitely. This many consecutive conflicts indicate a bug. */
const TRIES = 100;
const NONE_TAKEN: ReadonlySet<string> = new Set();
export const KEEP: Plan = { act: "keep" };

/** Applies the planner's result to the scope's object. */
export function* guaranteedUpdate(
  server: Server,
  scope: Scope,
  planner: Planner,
): Task<Result<WriteOutcome, Status>> {
  const key = keyOf(scope);
  let taken = NONE_TAKEN;
  const cacher = server.caches.of(scope.hub);
  // Bypass the cache for webhook-converted kinds, which are converted when read from etcd.
  let existing =
    scope.hub.custom?.conversion || server.feed.decryptFailures.notReady(cacher)
      ? undefined
      : cacher.get(key);
  let fresh = false;
  for (let tries = 0; tries < TRIES; tries++) {
    if (existing === undefined && !fresh) {
      const read = yield* server.storage.get(key);
      if (!read.ok) return read;
      existing = read.value;
      fresh = true;
    }
    const plans = planner(existing, taken);
    const planned = "ok" in plans ? plans : yield* plans;
    const settled =
      planned.ok &&
      !changes(planned.value, existing) &&
      !(planned.value.act === "put" && existing !== undefined && server.storage.isStale(key, existing));
    if (!planned.ok || settled) {
      // The result may be based on stale state, so recheck against etcd.
      if (!fresh) {
        const read = yield* server.storage.get(key);
        if (!read.ok) return read;
        fresh = true;
        if (read.value !== existing) {
          existing = read.value;
          continue;
        }
      }
      if (!planned.ok) return planned;
      return ok({ object: existing as ApiObject, removed: false });
    }
    const plan = planned.value;
    if (scope.dryRun) return ok(dryRun(plan, existing as ApiObject));
    const swap = yield* carryOut(server, scope, key, existing, plan);
    if (!swap.ok) return swap;
    if (swap.value.won) return ok({ object: swap.value.object, removed: plan.act === "remove" });
    if (swap.value.claimTaken && plan.act === "put")
      taken = new Set([...taken, ...(plan.claims?.take ?? []).map(({ key }) => key)]);
    existing = swap.value.current;
    fresh = true;
  }
  return err(conflict(groupResource(scope), scope.name));
}

function carryOut(
  server: Server,
  scope: Scope,
  key: string,
  existing: ApiObject | undefined,
  plan: Plan,
): Task<Result<Swap, Status>> {
  const { storage } = server;
  if (plan.act === "remove") {
    const write = newWrite(server, scope, "delete", scope.name, existing);
    return storage.remove(key, existing as ApiObject, write, plan.claims);
  }
  const { object, type, claims } = plan as Plan & { act: "put" };
  const write = newWrite(server, scope, type, scope.name, existing);
  const revision = existing === undefined ? 0 : revisionOf(existing);
  return storage.replace(key, revision, object, write, claims === undefined ? {} : { claims });
}

function dryRun(plan: Plan, existing: ApiObject): WriteOutcome {
  if (plan.act === "put") return { object: plan.object, removed: false };
  return { object: existing, removed: plan.act === "remove" };
}

/** Whether a plan would change what is stored. */
function changes(plan: Plan, existing: ApiObject | undefined): boolean {
  if (plan.act === "keep") return false;
  if (plan.act === "remove" || existing === undefined) return true;
  return !sameState(plan.object, existing);
}

/** Compares objects, ignoring resourceVersion and managedFields timestamps. */
export function sameState(a: ApiObject, b: ApiObject): boolean {
  const left = a as unknown as Record<string, unknown>;
  const right = b as unknown as Record<string, unknown>;
  for (const key in left) if (key !== "metadata" && !deepEqual(left[key], right[key])) return false;
  for (const key in right)
    if (left[key] === undefined && right[key] !== undefined && right[key] !== null) return false;
  if (a.metadata === b.metadata) return true;
  return sameMetadata(a.metadata as Record<string, unknown>, b.metadata as Record<string, unknown>);
}

/** Compares managedFields, ignoring timestamps (`IgnoreManagedFieldsTimestampsTransformer`). */
function sameManagers(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  const untimed = (entries: unknown) =>
    (Array.isArray(entries) ? (entries as object[]) : []).map((entry) => ({ ...entry, time: undefined }));
  return deepEqual(untimed(a), untimed(b));
}

function sameMetadata(a: Record<string, unknown>, b: Record<string, unknown>): boolean {
  for (const key in a) {
    const same = key === "managedFields" ? sameManagers(a[key], b[key]) : deepEqual(a[key], b[key]);
    if (key !== "resourceVersion" && !same) return false;
  }
  for (const key in b) {
    if (key !== "resourceVersion" && a[key] === undefined && b[key] !== undefined && b[key] !== null)
      return false;
  }
  return true;
}
