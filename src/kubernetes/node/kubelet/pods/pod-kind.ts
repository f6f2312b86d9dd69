import type { Container, Pod } from "../../../api/types";

/** `kubernetes.io/config.source`: `file` or `http` for static pods, absent or `api` for others. */
export const CONFIG_SOURCE = "kubernetes.io/config.source";
/** The annotation that holds a static pod's UID. */
export const CONFIG_HASH = "kubernetes.io/config.hash";
/** The mirror pod annotation that holds its static pod's UID. */
export const CONFIG_MIRROR = "kubernetes.io/config.mirror";

export function isStatic(pod: Pod): boolean {
  const source = pod.metadata.annotations?.[CONFIG_SOURCE];
  return (source === "file" || source === "http") && !isMirror(pod);
}

export function isMirror(pod: Pod): boolean {
  return pod.metadata.annotations?.[CONFIG_MIRROR] !== undefined;
}

/** Returns `name_namespace`, which a static pod shares with its mirror. */
export function fullName(pod: Pod): string {
  return `${pod.metadata.name}_${pod.metadata.namespace}`;
}

export const CRITICAL_PRIORITY = 2_000_000_000;

/** Critical pods are never rejected for lack of resources (`pkg/kubelet/types/pod_update.go` IsCriticalPod). */
export function isCritical(pod: Pod): boolean {
  return isStatic(pod) || isMirror(pod) || (pod.spec.priority ?? 0) >= CRITICAL_PRIORITY;
}

/** Whether an init container is a sidecar. */
export function isSidecar(container: Container): boolean {
  return container.restartPolicy === "Always";
}

/** The spec's termination grace period, in seconds. */
export function specGrace(pod: Pod): number {
  return pod.spec.terminationGracePeriodSeconds ?? 30;
}
