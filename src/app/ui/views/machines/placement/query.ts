/** The queries of the pictures of the nodes, of the claims and of the masters. */
import type { HiddenKind } from "../../../../../shared/contracts/views";
import type { RequestOf } from "../../../../worker/protocol/protocol";

export type PlacementPicture = "masters" | "chains" | "nodes";

export const pictureOf = (hiddenKinds: readonly HiddenKind[] = []): PlacementPicture =>
  hiddenKinds.includes("workers") ? "masters" : hiddenKinds.includes("nodes") ? "chains" : "nodes";

export const mastersRequest = (at: number | undefined): RequestOf<"masters"> => ({ t: "masters", at });
export const disksRequest = (at: number | undefined): RequestOf<"disks"> => ({ t: "disks", at });
export const chainsRequest = (at: number | undefined): RequestOf<"disks"> => ({
  t: "disks",
  at,
  withChains: true,
});
