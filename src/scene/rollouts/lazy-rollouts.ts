/** The captions of rollouts. Only requests that wait for all parts can change a pod template. */
import type { Cluster } from "../../cluster/cluster";
import type { Recorded } from "../../cluster/recorded";
import { Lazy } from "../../shared/lazy";
import type { Openings } from "./openings";
import type { Rollouts } from "./rollouts";

export const lazyRollouts = new Lazy<{
  readonly openings: (recorded: Recorded) => Openings;
  readonly rollouts: (cluster: Cluster) => Rollouts;
}>("the captions of rollouts");
