/**
 * The identity of StatefulSet pods: ordinal names, labels, hostnames and claims
 * (`pkg/controller/statefulset/stateful_set_utils.go`).
 */
import { isPodAvailable, isPodReady, isDeleting } from "../../api/objects/meta";
import type { Pod, PodTemplateSpec, StatefulSet, Volume } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { PodExtras } from "../pods/pod-control";

const POD_NAME = "statefulset.kubernetes.io/pod-name";
const POD_INDEX = "apps.kubernetes.io/pod-index";
/** The label that holds a pod's revision name. */
export const REVISION_LABEL = "controller-revision-hash";

const NUMBERED = /^(.*)-([0-9]{1,10})$/;

/** Parses the ordinal from a pod name; -1 if the name does not belong to the set. */
export function ordinalOf(set: StatefulSet, name: string): number {
  const match = NUMBERED.exec(name);
  return match !== null && match[1] === set.metadata.name ? Number(match[2]) : -1;
}

export function podNameOf(set: StatefulSet, ordinal: number): string {
  return `${set.metadata.name}-${ordinal}`;
}

export function startOrdinal(set: StatefulSet): number {
  return set.spec.ordinals?.start ?? 0;
}

/** The claim name for a template and ordinal. */
export function claimNameOf(set: StatefulSet, template: string, ordinal: number): string {
  return `${template}-${podNameOf(set, ordinal)}`;
}

export function revisionOf(pod: Pod): string {
  return pod.metadata.labels?.[REVISION_LABEL] ?? "";
}

/** Builds the identity fields for an ordinal. */
export function podExtras(
  set: StatefulSet,
  template: PodTemplateSpec,
  ordinal: number,
  revision: string,
): PodExtras {
  const name = podNameOf(set, ordinal);
  const labels = { ...identityLabels(name, ordinal), [REVISION_LABEL]: revision };
  const spec = { ...(template.spec ?? { containers: [] }), hostname: name };
  if (set.spec.serviceName !== undefined && set.spec.serviceName !== "") {
    spec.subdomain = set.spec.serviceName;
  }
  const claims = set.spec.volumeClaimTemplates ?? [];
  if (claims.length > 0) {
    const names = claims.map((claim) => claim.metadata?.name ?? "");
    const volumes: Volume[] = names.map((template) => ({
      name: template,
      persistentVolumeClaim: { claimName: claimNameOf(set, template, ordinal) },
    }));
    spec.volumes = [...volumes, ...(spec.volumes ?? []).filter((volume) => !names.includes(volume.name))];
  }
  return { name, labels, spec };
}

function identityLabels(name: string, ordinal: number): Record<string, string> {
  return { [POD_NAME]: name, [POD_INDEX]: String(ordinal) };
}

/** Restores the identity labels. Returns the same pod if they are correct. */
export function withIdentity(set: StatefulSet, pod: Pod): Pod {
  const { name } = pod.metadata;
  const wanted = identityLabels(name, ordinalOf(set, name));
  const { labels } = pod.metadata;
  if (Object.entries(wanted).every(([key, value]) => labels?.[key] === value)) return pod;
  return { ...pod, metadata: { ...pod.metadata, labels: { ...labels, ...wanted } } };
}

export function isRunningAndReady(pod: Pod): boolean {
  return pod.status.phase === "Running" && isPodReady(pod);
}

export function isRunningAndAvailable(pod: Pod, set: StatefulSet, now: Micros): boolean {
  return isPodAvailable(pod, set.spec.minReadySeconds ?? 0, now);
}

/** Running, Ready and not terminating. */
export function isHealthy(pod: Pod): boolean {
  return isRunningAndReady(pod) && !isDeleting(pod);
}
