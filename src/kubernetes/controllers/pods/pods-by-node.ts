import type { Pod } from "../../api/types";
import type { Informer } from "../../client/informer";

/** The name of the index that `podsByNode` adds. */
export const PODS_BY_NODE = "node";

/** Indexes pods by node name. */
export function podsByNode(informer: Informer<Pod>): void {
  informer.index(PODS_BY_NODE, (pod) => pod.spec.nodeName || undefined);
}
