/** Resolves `maxSurge` and `maxUnavailable` to pod counts. */
import { resolveIntOrPercent } from "../../api/objects/meta";
import type { Deployment, IntOrString } from "../../api/types";

/** The bounds of a rolling update in pods. */
export interface Fenceposts {
  readonly surge: number;
  readonly unavailable: number;
}

/**
 * Resolves `maxSurge` (rounded up) and `maxUnavailable` (rounded down) to pod counts. If both are zero, allows one
 * unavailable pod so that the rollout can progress.
 */
export function resolveFenceposts(
  maxSurge: IntOrString | undefined,
  maxUnavailable: IntOrString | undefined,
  desired: number,
): Fenceposts {
  const surge = resolveIntOrPercent(maxSurge ?? 0, desired, "up") ?? 0;
  const unavailable = resolveIntOrPercent(maxUnavailable ?? 0, desired, "down") ?? 0;
  return surge === 0 && unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable };
}

export function isRolling(deployment: Deployment): boolean {
  return (deployment.spec.strategy?.type ?? "RollingUpdate") === "RollingUpdate";
}

function fencepostsOf(deployment: Deployment): Fenceposts {
  const rolling = deployment.spec.strategy?.rollingUpdate;
  return resolveFenceposts(rolling?.maxSurge, rolling?.maxUnavailable, deployment.spec.replicas ?? 1);
}

/** The number of pods allowed above the desired count. */
export function maxSurge(deployment: Deployment): number {
  return isRolling(deployment) ? fencepostsOf(deployment).surge : 0;
}

/** The number of desired pods that may be unavailable. */
export function maxUnavailable(deployment: Deployment): number {
  const replicas = deployment.spec.replicas ?? 1;
  if (!isRolling(deployment) || replicas === 0) return 0;
  return Math.min(fencepostsOf(deployment).unavailable, replicas);
}
