/** The ResourceClaims that a pod references, directly or through a template. */
import type { Pod, ResourceClaim } from "../types";

/** Blocks a claim's deletion while it has allocated devices. */
export const DELETE_PROTECTION = "resource.kubernetes.io/delete-protection";

export const claimsDevices = ({ spec }: Pod): boolean => (spec.resourceClaims?.length ?? 0) > 0;

/** Maps a pod's claim names to ResourceClaim names; undefined for claims not yet created. */
export function deviceClaimsOf({ spec, status }: Pod): ReadonlyMap<string, string | undefined> {
  const made = (name: string): string | undefined =>
    status.resourceClaimStatuses?.find((one) => one.name === name)?.resourceClaimName;
  return new Map(
    spec.resourceClaims?.map(({ name, resourceClaimName }) => [name, resourceClaimName ?? made(name)]),
  );
}

export const isReservedFor = ({ status }: ResourceClaim, { metadata }: Pod): boolean =>
  status.reservedFor?.some(({ uid }) => uid === metadata.uid) === true;

export function reservedFor(claim: ResourceClaim, pod: Pod): ResourceClaim {
  if (isReservedFor(claim, pod)) return claim;
  const { name, uid } = pod.metadata;
  const all = [...(claim.status.reservedFor ?? []), { resource: "pods", name, uid }];
  return { ...claim, status: { ...claim.status, reservedFor: all } };
}
