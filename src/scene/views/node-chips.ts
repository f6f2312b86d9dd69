/** Selects a Node's user-defined taints and labels, excluding those set by Kubernetes or a cloud provider. */
import { isBuiltInKey } from "../../shared/kubernetes/built-in-keys";
import { compareText } from "../../shared/text/compare";
import type { Node } from "../../kubernetes/api/types";
import type { NodeChip } from "../model/hosts";

const ZONE_LABEL = "topology.kubernetes.io/zone";

/** Returns taints first, then labels by key. The zone label counts only if it differs from the machine's zone. */
export function nodeChips({ metadata, spec }: Node, machineZone: string): NodeChip[] {
  const taints = (spec.taints ?? [])
    .filter(({ key }) => !isBuiltInKey(key))
    .map(({ key, value = "", effect }) => ({ key, value, effect }));
  const labels = Object.entries(metadata.labels ?? {})
    .filter(([key, value]) => (key === ZONE_LABEL ? value !== machineZone : !isBuiltInKey(key)))
    .map(([key, value]) => ({ key, value }))
    .toSorted((a, b) => compareText(a.key, b.key));
  return [...taints, ...labels];
}
