/** Object health, as assessed by GitOps tools. */
import type { ApiObject } from "./api";
import { at, recordsIn } from "./shared";

export type Health = "Healthy" | "Progressing" | "Degraded" | "Missing";

/** Applies Argo CD's health check for the kind. */
export function healthOf(kind: string, object: ApiObject): Health {
  const count = (path: string): number => Number(at(object, path) ?? 0);
  switch (kind) {
    case "Deployment":
    case "StatefulSet":
    case "ReplicaSet": {
      const wanted = Number(at(object, "spec.replicas") ?? 1);
      const isSeen = count("status.observedGeneration") >= count("metadata.generation");
      const ready = count(kind === "Deployment" ? "status.availableReplicas" : "status.readyReplicas");
      const isStuck = recordsIn(at(object, "status.conditions")).some(
        (one) => one["reason"] === "ProgressDeadlineExceeded",
      );
      if (isStuck) return "Degraded";
      const updated = kind === "ReplicaSet" ? wanted : count("status.updatedReplicas");
      return isSeen && ready >= wanted && updated >= wanted ? "Healthy" : "Progressing";
    }
    case "DaemonSet":
      return count("status.numberAvailable") >= count("status.desiredNumberScheduled")
        ? "Healthy"
        : "Progressing";
    case "Service": {
      const isWaiting =
        at(object, "spec.type") === "LoadBalancer" && at(object, "status.loadBalancer.ingress") === undefined;
      return isWaiting ? "Progressing" : "Healthy";
    }
    case "PersistentVolumeClaim":
      return at(object, "status.phase") === "Bound" ? "Healthy" : "Progressing";
    default:
      return "Healthy";
  }
}
