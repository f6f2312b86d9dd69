/**
 * Evicts a pod if its disruption budget allows it (`pkg/registry/core/pod/storage/eviction.go`).
 */
import { err, ok, type Result } from "../../../shared/result";
import { podDisruptionBudgets } from "../../api/kinds/pod-disruption-budget";
import { pods } from "../../api/kinds/pod";
import { isPodReady, setCondition } from "../../api/objects/meta";
import { compileLabelSelector } from "../../api/requests/selector";
import { badRequest, notFound, success, tooManyRequests } from "../../api/requests/status";
import { formatTime } from "../../../shared/time/time";
import type { DeleteOptions, Eviction, Pod, PodDisruptionBudget, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Server } from "../server";
import { plainError } from "../storage/errors";
import { checkPreconditions, deleteObject } from "./delete";
import { guaranteedUpdate, KEEP, type Plan } from "./guaranteed-update";
import { groupResource, type Scope } from "./scope";

const REFUSED = "Cannot evict pod as it would violate the pod's disruption budget.";
const SEVERAL =
  "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.";
/** The maximum number of evictions that the disruption controller has not yet processed. */
const DISRUPTED_MAX = 2000;
const STALE_RETRY_SECONDS = 10;

/** POST pods/NAME/eviction. */
export function* evictPod(server: Server, requestScope: Scope, body: unknown): Task<Result<Status, Status>> {
  const options: DeleteOptions = (body as Eviction | undefined)?.deleteOptions ?? {};
  const dry = isDryRun(requestScope, options);
  if (!dry.ok) return dry;
  const scope: Scope = { ...requestScope, dryRun: dry.value };
  const pod = server.caches.find(pods, scope.namespace, scope.name);
  if (pod === undefined) {
    const read = yield* server.storage.get(
      `${server.caches.of(pods).prefix}${scope.namespace}/${scope.name}`,
    );
    if (!read.ok) return read;
    if (read.value === undefined) return err(notFound(groupResource(scope), scope.name));
  }
  const deletion: Scope = { ...scope, verb: "evict", subresource: "" };
  if (pod !== undefined && !canIgnoreBudget(pod)) {
    const budgets = budgetsOf(server, pod);
    if (budgets.length > 1) return err(plainError(SEVERAL));
    const budget = budgets[0];
    if (budget !== undefined && !unhealthyMayGo(budget, pod)) {
      const taken = yield* takeDisruption(server, scope, budget, pod);
      if (taken !== undefined) return err(taken);
    }
  }
  if (scope.dryRun) return yield* removed(server, deletion, options);
  const marked = yield* guaranteedUpdate(server, { ...deletion, subresource: "status" }, (existing) =>
    markEvicted(server, deletion, options, existing as Pod | undefined),
  );
  if (!marked.ok) return marked;
  // The client's precondition referred to the pod before it was marked as evicted.
  const { resourceVersion } = marked.value.object.metadata;
  const preconditions = { ...options.preconditions, resourceVersion };
  const versioned =
    options.preconditions?.resourceVersion === undefined ? options : { ...options, preconditions };
  return yield* removed(server, deletion, versioned as DeleteOptions);
}

function* removed(server: Server, deletion: Scope, options: DeleteOptions): Task<Result<Status, Status>> {
  const deleted = yield* deleteObject(server, deletion, options);
  return deleted.ok ? ok(success(undefined, 201)) : deleted;
}

/** Records the reason for the eviction on the pod. */
function markEvicted(
  server: Server,
  scope: Scope,
  options: DeleteOptions,
  pod: Pod | undefined,
): Result<Plan, Status> {
  if (pod === undefined) return err(notFound(groupResource(scope), scope.name));
  const failed = checkPreconditions(scope, options, pod);
  if (failed !== undefined) return err(failed);
  const conditions = setCondition(pod.status.conditions, {
    type: "DisruptionTarget",
    status: "True",
    lastTransitionTime: formatTime(server.process.wallTime),
    reason: "EvictionByEvictionAPI",
    message: "Eviction API: evicting",
  });
  if (conditions === pod.status.conditions) return ok(KEEP);
  return ok({ act: "put", object: { ...pod, status: { ...pod.status, conditions } } as Pod, type: "status" });
}

/** Dry run may be set in the query, in the body's DeleteOptions, or identically in both. */
function isDryRun({ dryRun: queryDryRun }: Scope, { dryRun = [] }: DeleteOptions): Result<boolean, Status> {
  if (dryRun.length === 0) return ok(queryDryRun);
  if (!queryDryRun || (dryRun.length === 1 && dryRun[0] === "All")) return ok(true);
  const text = `Non-matching dry-run options in request and content: [All] and [${dryRun.join(" ")}]`;
  return err(badRequest(text));
}

/** Evicting a pod that is not running or is already terminating does not reduce availability. */
function canIgnoreBudget(pod: Pod): boolean {
  const { phase } = pod.status;
  return (
    phase === "Succeeded" ||
    phase === "Failed" ||
    phase === "Pending" ||
    pod.metadata.deletionTimestamp !== undefined
  );
}

function budgetsOf(server: Server, pod: Pod): PodDisruptionBudget[] {
  const found: PodDisruptionBudget[] = [];
  const { namespace, labels } = pod.metadata;
  for (const object of server.caches.of(podDisruptionBudgets).inNamespace(namespace)) {
    const budget = object as PodDisruptionBudget;
    if (compileLabelSelector(budget.spec.selector).matches(labels)) found.push(budget);
  }
  return found;
}

/** An unready pod may be evicted if enough healthy pods remain, or if the budget's policy is AlwaysAllow. */
function unhealthyMayGo(budget: PodDisruptionBudget, pod: Pod): boolean {
  if (isPodReady(pod)) return false;
  if (budget.spec.unhealthyPodEvictionPolicy === "AlwaysAllow") return true;
  const { currentHealthy, desiredHealthy } = budget.status;
  return currentHealthy >= desiredHealthy && desiredHealthy > 0;
}

/** Decrements the allowed disruptions, or returns an error if none are left. */
function* takeDisruption(
  server: Server,
  scope: Scope,
  budget: PodDisruptionBudget,
  pod: Pod,
): Task<Status | undefined> {
  const name = budget.metadata.name;
  const def = podDisruptionBudgets;
  const onBudget: Scope = { ...scope, verb: "evict", def, hub: def, name, subresource: "status" };
  const updated = yield* guaranteedUpdate(server, onBudget, (existing) => {
    if (existing === undefined) return ok({ act: "keep" });
    const current = existing as PodDisruptionBudget;
    const { status, metadata } = current;
    if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0)) {
      const causes = [
        {
          reason: "DisruptionBudget",
          message: `The disruption budget ${name} is still being processed by the server.`,
        },
      ];
      return err(tooManyRequests(REFUSED, STALE_RETRY_SECONDS, causes));
    }
    const disrupted = status.disruptedPods ?? {};
    if (status.disruptionsAllowed <= 0 || Object.keys(disrupted).length > DISRUPTED_MAX) {
      const message =
        `The disruption budget ${name} needs ${status.desiredHealthy} healthy pods ` +
        `and has ${status.currentHealthy} currently`;
      return err(tooManyRequests(REFUSED, 0, [{ reason: "DisruptionBudget", message }]));
    }
    const disruptedPods = { ...disrupted, [pod.metadata.name]: formatTime(server.process.wallTime) };
    const next = { ...status, disruptionsAllowed: status.disruptionsAllowed - 1, disruptedPods };
    return ok({ act: "put", object: { ...current, status: next } as PodDisruptionBudget, type: "status" });
  });
  return updated.ok ? undefined : updated.error;
}
