/** The read-only queries from which pictures are drawn. */
import type { AddressesQuery } from "../../../scene/addresses/types";
import type { ApplicationQuery } from "../../../scene/application/types";
import type { GapQuery } from "../../../scene/gap/types";
import type { PodQuery } from "../../../scene/pod/types";
import type { SequenceQuery } from "../../../scene/sequence/types";

export type PictureRequest =
  | { readonly t: "addresses"; readonly query: AddressesQuery }
  | { readonly t: "application"; readonly query: ApplicationQuery }
  | { readonly t: "sequence"; readonly query: SequenceQuery }
  | { readonly t: "gap"; readonly query: GapQuery }
  | { readonly t: "pod"; readonly query: PodQuery }
  | { readonly t: "disks"; readonly at: number | undefined; readonly withChains?: boolean }
  | { readonly t: "masters"; readonly at: number | undefined };
