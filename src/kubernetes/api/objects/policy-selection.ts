import { compileLabelSelector } from "../requests/selector";
import type { NetworkPolicy, Pod } from "../types";

/** Whether a NetworkPolicy selects a pod. hostNetwork pods are never selected. */
export const selectsPod = (policy: NetworkPolicy, { metadata, spec }: Pod): boolean =>
  policy.metadata.namespace === metadata.namespace &&
  spec.hostNetwork !== true &&
  compileLabelSelector(policy.spec.podSelector ?? {}).matches(metadata.labels);
