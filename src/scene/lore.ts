/** Captions and explanations for NetworkPolicies. Loaded lazily, since few clusters have any. */
import { Late } from "../shared/late";
import type { Cluster } from "../sim/cluster/cluster";
import type { Doors, shutOutBy } from "./doors";
import type { guardsOf, whatPolicySays, whyShutOut, whyStopped } from "./why/policy";

export interface Lore {
  readonly Doors: typeof Doors;
  readonly shutOutBy: typeof shutOutBy;
  readonly guardsOf: typeof guardsOf;
  readonly whatPolicySays: typeof whatPolicySays;
  readonly whyShutOut: typeof whyShutOut;
  readonly whyStopped: typeof whyStopped;
}

export const lore = new Late<Lore>("what is told of NetworkPolicies");

/** undefined while there are no NetworkPolicies. */
export const loreOf = ({ recorded }: Cluster): Lore | undefined =>
  recorded.networkPolicies.size === 0 ? undefined : lore.get();
