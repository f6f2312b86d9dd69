/** Selects a Node's user-defined taints and labels, excluding those set by Kubernetes or a cloud provider. */
import { compareText } from "../../shared/text/compare";
import type { Node } from "../../kubernetes/api/types";
import type { NodeChip } from "../model/hosts";

const RESERVED_PREFIX =
  /^([^/]+\.)?(kubernetes\.io|k8s\.io|amazonaws\.com|k8s\.aws|google\.com|gke\.io|azure\.com)\//;
/** Keys with a reserved prefix that only administrators set on a worker. */
const ADMIN_KEY =
  /(^|\.)node-(role|restriction)\.kubernetes\.io\/|^node\.kubernetes\.io\/(out-of|exclude-from)-/;
const ZONE_LABEL = "topology.kubernetes.io/zone";

const isCustom = (key: string): boolean => !RESERVED_PREFIX.test(key) || ADMIN_KEY.test(key);

/** Returns taints first, then labels by key. The zone label counts only if it differs from the machine's zone. */
export function nodeChips({ metadata, spec }: Node, machineZone: string): NodeChip[] {
  const taints = (spec.taints ?? [])
    .filter(({ key }) => isCustom(key))
    .map(({ key, value = "", effect }) => ({ key, value, effect }));
  const labels = Object.entries(metadata.labels ?? {})
    .filter(([key, value]) => (key === ZONE_LABEL ? value !== machineZone : isCustom(key)))
    .map(([key, value]) => ({ key, value }))
    .toSorted((a, b) => compareText(a.key, b.key));
  return [...taints, ...labels];
}
