import type { Deployment } from "../types";

/** Whether all desired replicas are updated and available, with no old ones left. */
export function isRolledOut({ metadata, spec }: Deployment, status: Deployment["status"]): boolean {
  const wanted = spec.replicas ?? 1;
  return (
    (status.updatedReplicas ?? 0) === wanted &&
    (status.replicas ?? 0) === wanted &&
    (status.availableReplicas ?? 0) === wanted &&
    (status.observedGeneration ?? 0) >= (metadata.generation ?? 0)
  );
}
