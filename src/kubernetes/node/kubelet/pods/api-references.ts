/**
 * Finds a pod's references to API objects, which static pods must not have (`pkg/api/pod/util.go`
 * HasAPIObjectReference).
 */
import { at } from "../../../../shared/data/record";
import type { Pod } from "../../../api/types";

/** Referencing fields of volumes, projected sources and env vars, in upstream's order. */
const NAMED: readonly (readonly [resource: string, ...fields: string[]])[] = [
  ["secrets", "secret", "secretRef", "valueFrom.secretKeyRef"],
  ["configmaps", "configMap", "configMapRef", "valueFrom.configMapKeyRef"],
  ["csidrivers (via CSI volumes)", "csi"],
  ["persistentvolumeclaims", "persistentVolumeClaim"],
  ["persistentvolumeclaims (via ephemeral volumes)", "ephemeral"],
  ["serviceaccounts (via projected volumes)", "serviceAccountToken"],
  ["clustertrustbundles", "clusterTrustBundle"],
];

export function apiReferenceOf({ spec }: Pod): string | undefined {
  const { containers, initContainers = [], volumes = [], imagePullSecrets = [], resourceClaims = [] } = spec;
  if ((spec.serviceAccountName ?? "") !== "") return "serviceaccounts";
  if (imagePullSecrets.length > 0) return "secrets";
  const parts = [
    ...volumes.flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])]),
    ...[...initContainers, ...containers].flatMap(({ env = [], envFrom = [] }) => [...env, ...envFrom]),
  ];
  const named = NAMED.find(([, ...fields]) =>
    fields.some((field) => parts.some((part) => at(part, field) !== undefined)),
  );
  return named?.[0] ?? (resourceClaims.length > 0 ? "resourceclaims" : undefined);
}
