/**
 * The state of one Deployment sync, shared by all strategies (`pkg/controller/deployment/sync.go`). Holds the latest
 * objects returned by the server, so that one write does not make the next one stale.
 */
import { isRolledOut } from "../../api/objects/rolled-out";
import { deployments } from "../../api/kinds/deployment";
import { replicaSets } from "../../api/kinds/replica-set";
import { objectKey } from "../../api/objects/meta";
import type { Deployment, ReplicaSet, Status } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { ok, type Result } from "../../../shared/result";
import type { Engine, SyncError } from "../framework/engine";
import { withReplicasAnnotations } from "./annotations";
import { calculateStatus, rolloutStatus, sameStatus, untilDeadline, type DeploymentStatus } from "./progress";
import {
  activeOnes,
  byRevision,
  findActiveOrLatest,
  isSaturated,
  proportionalSizes,
  replicasOf,
} from "./replica-sets";
import { isRolling } from "./fenceposts";
import type { Phrase } from "../../client/phrases";

/** Dependencies shared by all rollouts. */
export interface RolloutTools {
  readonly client: RestClient;
  readonly recorder: EventRecorder;
  readonly engine: Engine;
  now(): Micros;
  /** Looks up a ReplicaSet in the informer cache. */
  replicaSet(key: string): ReplicaSet | undefined;
}

const UNLIMITED_HISTORY = 2_147_483_647;

export class Rollout {
  readonly tools: RolloutTools;
  deployment: Deployment;
  /** The ReplicaSet of the current template, if there is one. */
  newest: ReplicaSet | undefined;
  old: ReplicaSet[];

  constructor(tools: RolloutTools, deployment: Deployment, sets: readonly ReplicaSet[]) {
    this.tools = tools;
    this.deployment = deployment;
    this.newest = undefined;
    this.old = [...sets];
  }

  get key(): string {
    return objectKey(this.deployment);
  }

  get wanted(): number {
    return this.deployment.spec.replicas ?? 1;
  }

  get all(): ReplicaSet[] {
    return this.newest === undefined ? this.old : [...this.old, this.newest];
  }

  /** Records this sync's decision for the stage. */
  decide(action: Phrase): void {
    const have = this.all
      .filter((rs) => replicasOf(rs) > 0)
      .map((rs) => [replicasOf(rs), rs.metadata.name] as const);
    const sets: Phrase = have.length === 0 ? "none" : ["of-sets", have];
    this.tools.engine.decide(this.key, ["of-template", this.wanted], sets, action);
  }

  /** Writes the Deployment's status and annotations; later writes build on the response. */
  *writeStatus(next: Deployment): Task<SyncError> {
    const written = yield* this.tools.client.update(deployments, next, { subresource: "status" });
    if (!written.ok) return isNotFound(written.error) ? undefined : written.error;
    this.deployment = written.value;
    return undefined;
  }

  /** Updates a ReplicaSet and returns the stored object. */
  *writeSet(next: ReplicaSet): Task<Result<ReplicaSet, Status>> {
    const written = yield* this.tools.client.update(replicaSets, next);
    if (written.ok) this.#replaceSet(written.value);
    return written;
  }

  #replaceSet(rs: ReplicaSet): void {
    if (this.newest?.metadata.uid === rs.metadata.uid) this.newest = rs;
    this.old = this.old.map((o) => (o.metadata.uid === rs.metadata.uid ? rs : o));
  }

  /** Scales a ReplicaSet and records an Event. Returns whether the size changed. */
  *scale(rs: ReplicaSet, size: number): Task<Result<boolean, Status>> {
    const before = replicasOf(rs);
    const annotations = withReplicasAnnotations(rs, this.deployment);
    if (before === size && annotations === rs.metadata.annotations) return ok(false);
    const metadata = annotations === undefined ? rs.metadata : { ...rs.metadata, annotations };
    if (before !== size) this.decide(["scale", rs.metadata.name, before, size]);
    const written = yield* this.writeSet({ ...rs, metadata, spec: { ...rs.spec, replicas: size } });
    if (!written.ok) return written;
    if (before === size) return ok(false);
    const direction = before < size ? "up" : "down";
    this.event(`Scaled ${direction} replica set ${rs.metadata.name} from ${before} to ${size}`);
    return ok(true);
  }

  event(message: string): void {
    this.tools.recorder.event(this.deployment, "Normal", "ScalingReplicaSet", message);
  }

  /** Scales the ReplicaSets without advancing the rollout. */
  *resize(): Task<SyncError> {
    const single = findActiveOrLatest(this.newest, this.old);
    if (single !== undefined) return errorOf(yield* this.scale(single, this.wanted));
    if (isSaturated(this.deployment, this.newest)) {
      for (const rs of activeOnes(this.old)) {
        const scaled = yield* this.scale(rs, 0);
        if (!scaled.ok) return scaled.error;
      }
      return undefined;
    }
    if (!isRolling(this.deployment)) return undefined;
    for (const { rs, size } of proportionalSizes(this.deployment, activeOnes(this.all))) {
      const scaled = yield* this.scale(rs, size);
      if (!scaled.ok) return scaled.error;
    }
    return undefined;
  }

  /** Deletes old ReplicaSets beyond the revision history limit. */
  *cleanUp(): Task<SyncError> {
    const limit = this.deployment.spec.revisionHistoryLimit ?? UNLIMITED_HISTORY;
    if (limit === UNLIMITED_HISTORY) return undefined;
    const candidates = this.old.filter((rs) => rs.metadata.deletionTimestamp === undefined);
    const surplus = candidates.length - limit;
    if (surplus <= 0) return undefined;
    for (const rs of candidates.sort(byRevision).slice(0, surplus)) {
      const observed = (rs.status.observedGeneration ?? 0) >= (rs.metadata.generation ?? 0);
      if (rs.status.replicas !== 0 || replicasOf(rs) !== 0 || !observed) continue;
      this.decide(["drop-old", rs.metadata.name]);
      const { namespace, name } = rs.metadata;
      const gone = yield* this.tools.client.delete(replicaSets, namespace, name);
      if (!gone.ok && !isNotFound(gone.error)) return gone.error;
    }
    return undefined;
  }

  /** Updates the status and progress of an ongoing rollout. */
  *finish(): Task<SyncError> {
    const now = this.tools.now();
    const status = rolloutStatus(this.deployment, this.all, this.newest, now);
    if (!sameStatus(status, this.deployment.status)) return yield* this.#store(status);
    const { queue } = this.tools.engine;
    const left = untilDeadline(this.deployment, status, now);
    if (left === undefined) return undefined;
    if (left < SECOND) queue.addRateLimited(this.key);
    else queue.addAfter(this.key, left + SECOND);
    return undefined;
  }

  /** Updates the status without evaluating progress. */
  *finishStatus(): Task<SyncError> {
    const status = calculateStatus(this.deployment, this.all, this.newest, this.tools.now());
    if (sameStatus(status, this.deployment.status)) return undefined;
    return yield* this.#store(status);
  }

  *#store(status: DeploymentStatus): Task<SyncError> {
    return yield* this.writeStatus({ ...this.deployment, status } as Deployment);
  }

  /** Cleans up after a finished rollout and ends the sync. */
  *conclude(): Task<SyncError> {
    if (isRolledOut(this.deployment, this.deployment.status)) {
      this.decide("nothing");
      const error = yield* this.cleanUp();
      if (error !== undefined) return error;
    }
    return yield* this.finish();
  }
}

export function errorOf(result: Result<unknown, Status>): SyncError {
  return result.ok ? undefined : result.error;
}
