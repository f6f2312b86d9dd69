/**
 * Restores an earlier revision's template when the deprecated rollback annotation is set
 * (`pkg/controller/deployment/rollback.go`). Newer clients write the old template themselves; either way its
 * ReplicaSet becomes the newest again.
 */
import { sameTemplate, withoutHash } from "../../api/objects/pod-template";
import { deployments } from "../../api/kinds/deployment";
import type { Deployment, ReplicaSet } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { SyncError } from "../framework/engine";
import { revisionOf, ROLLBACK_TO } from "./annotations";
import { syncRevision } from "./new-replica-set";
import type { Rollout } from "./rollout";

export function* rollbackDeployment(rollout: Rollout, toRevision: number): Task<SyncError> {
  const error = yield* syncRevision(rollout, true);
  if (error !== undefined) return error;
  const sets = rollout.all;
  const revision = toRevision === 0 ? revisionBefore(sets) : toRevision;
  const target = revision === 0 ? undefined : sets.find((rs) => revisionOf(rs) === revision);
  const { deployment } = rollout;
  const { [ROLLBACK_TO]: _rollbackTo, ...annotations } = deployment.metadata.annotations ?? {};
  const metadata = { ...deployment.metadata, annotations };
  let next: Deployment = { ...deployment, metadata };
  if (target?.spec.template === undefined) {
    recordEvent(
      rollout,
      "Warning",
      "DeploymentRollbackRevisionNotFound",
      "Unable to find the revision to rollback to.",
    );
  } else if (sameTemplate(target.spec.template, deployment.spec.template)) {
    const current = `current deployment "${deployment.metadata.name}"`;
    const message = `The rollback revision contains the same template as ${current}`;
    recordEvent(rollout, "Warning", "DeploymentRollbackTemplateUnchanged", message);
  } else {
    next = { ...next, spec: { ...next.spec, template: withoutHash(target.spec.template) } };
    const message = `Rolled back deployment "${deployment.metadata.name}" to revision ${revision}`;
    recordEvent(rollout, "Normal", "DeploymentRollback", message);
  }
  const written = yield* rollout.tools.client.update(deployments, next);
  return written.ok ? undefined : written.error;
}

/** The second highest revision; 0 if there is none. */
function revisionBefore(sets: readonly ReplicaSet[]): number {
  const revisions = sets.map(revisionOf).sort((a, b) => b - a);
  return revisions[1] ?? 0;
}

function recordEvent(rollout: Rollout, type: "Normal" | "Warning", reason: string, message: string): void {
  rollout.tools.recorder.event(rollout.deployment, type, reason, message);
}
