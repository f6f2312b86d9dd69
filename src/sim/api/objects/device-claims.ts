/** The ResourceClaims that a pod references, directly or through a template. */
import type { Pod, ResourceClaim } from "../types";

/** Keeps a claim for as long as it has devices. */
export const DELETE_PROTECTION = "resource.kubernetes.io/delete-protection";

export const claimsDevices = ({ spec }: Pod): boolean => (spec.resourceClaims?.length ?? 0) > 0;

/** The names of its claims, by what the pod calls them; undefined for one that is yet to be made. */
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
