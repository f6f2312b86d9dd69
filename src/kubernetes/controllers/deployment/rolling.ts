/**
 * The RollingUpdate strategy: one step per sync, within the surge and unavailability limits
 * (`pkg/controller/deployment/rolling.go`).
 */
import type { ReplicaSet, Status } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { ok, type Result } from "../../../shared/result";
import type { SyncError } from "../framework/engine";
import { maxUnavailable } from "./fenceposts";
import { syncRevision } from "./new-replica-set";
import {
  activeOnes,
  availableReplicas,
  byAge,
  newReplicaSetSize,
  replicasOf,
  totalReplicas,
} from "./replica-sets";
import type { Rollout } from "./rollout";

export function* rolloutRolling(rollout: Rollout): Task<SyncError> {
  const error = yield* syncRevision(rollout, true);
  if (error !== undefined || rollout.newest === undefined) return error;
  const up = yield* scaleNewest(rollout, rollout.newest);
  if (!up.ok) return up.error;
  if (up.value) return yield* rollout.finish();
  const down = yield* scaleOld(rollout);
  if (!down.ok) return down.error;
  if (down.value) return yield* rollout.finish();
  return yield* rollout.conclude();
}

function* scaleNewest(rollout: Rollout, newest: ReplicaSet): Task<Result<boolean, Status>> {
  const current = replicasOf(newest);
  if (current === rollout.wanted) return ok(false);
  if (current > rollout.wanted) return yield* rollout.scale(newest, rollout.wanted);
  return yield* rollout.scale(newest, newReplicaSetSize(rollout.deployment, rollout.all, current));
}

function* scaleOld(rollout: Rollout): Task<Result<boolean, Status>> {
  const old = activeOnes(rollout.old);
  if (old.length === 0) return ok(false);
  const limit = removable(rollout);
  if (limit <= 0) return ok(false);
  const unhealthy = yield* removeUnhealthy(rollout, limit);
  if (!unhealthy.ok) return unhealthy;
  const healthy = yield* removeHealthy(rollout);
  if (!healthy.ok) return healthy;
  return ok(unhealthy.value + healthy.value > 0);
}

/** The maximum number of old replicas to remove, allowing for the new ReplicaSet's unavailable ones. */
function removable(rollout: Rollout): number {
  const { newest } = rollout;
  const minAvailable = rollout.wanted - maxUnavailable(rollout.deployment);
  const lacking = newest === undefined ? 0 : replicasOf(newest) - (newest.status.availableReplicas ?? 0);
  return totalReplicas(rollout.all) - minAvailable - lacking;
}

/** Scales down unavailable replicas, which does not reduce availability. Returns the number removed. */
function* removeUnhealthy(rollout: Rollout, limit: number): Task<Result<number, Status>> {
  let removed = 0;
  for (const rs of activeOnes(rollout.old).sort(byAge)) {
    if (removed >= limit) break;
    const unavailable = replicasOf(rs) - (rs.status.availableReplicas ?? 0);
    const count = Math.min(limit - removed, unavailable);
    if (count <= 0) continue;
    const scaled = yield* rollout.scale(rs, replicasOf(rs) - count);
    if (!scaled.ok) return scaled;
    removed += count;
  }
  return ok(removed);
}

/** Scales down available replicas to the minimum availability. Returns the number removed. */
function* removeHealthy(rollout: Rollout): Task<Result<number, Status>> {
  const minAvailable = rollout.wanted - maxUnavailable(rollout.deployment);
  const limit = availableReplicas(rollout.all) - minAvailable;
  let removed = 0;
  for (const rs of activeOnes(rollout.old).sort(byAge)) {
    if (removed >= limit) break;
    const count = Math.min(replicasOf(rs), limit - removed);
    const scaled = yield* rollout.scale(rs, replicasOf(rs) - count);
    if (!scaled.ok) return scaled;
    removed += count;
  }
  return ok(removed);
}
