/** The hard scheduling rules between pods: affinity, anti-affinity, host ports and spread constraints. */
import { compileLabelSelector, SelectorError } from "../../../kubernetes/api/requests/selector";
import type { Labels, PodSpec } from "../../../kubernetes/api/types";
import { containersOf } from "../../../engine/twin/repair/templates";
import type { Demand } from "./demands";

export const HOSTNAME = "kubernetes.io/hostname";
export const ZONE = "topology.kubernetes.io/zone";
export const REGION = "topology.kubernetes.io/region";

type PodAffinity = NonNullable<NonNullable<PodSpec["affinity"]>["podAffinity"]>;
type Term = NonNullable<PodAffinity["requiredDuringSchedulingIgnoredDuringExecution"]>[number];
export type Spread = NonNullable<PodSpec["topologySpreadConstraints"]>[number];

export const affinityTerms = ({ affinity }: PodSpec): readonly Term[] =>
  affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

export const antiAffinityTerms = ({ affinity }: PodSpec): readonly Term[] =>
  affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

export const hardSpreads = ({ topologySpreadConstraints = [] }: PodSpec): readonly Spread[] =>
  topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule");

/** Whether a term of `owner` selects the pods of `other`. A namespace selector is taken to match. */
export function selects(
  { labelSelector, namespaces = [], namespaceSelector }: Term,
  owner: Demand,
  other: Demand,
): boolean {
  const scope = namespaces.length > 0 ? namespaces : [owner.namespace];
  if (namespaceSelector === undefined && !scope.includes(other.namespace)) return false;
  return matchesUnvalidated(labelSelector, other.labels);
}

/** An invalid selector matches nothing here; the API server reports it when the manifests are applied. */
export function matchesUnvalidated(selector: Term["labelSelector"], labels: Labels | undefined): boolean {
  try {
    return compileLabelSelector(selector).matches(labels);
  } catch (error) {
    if (error instanceof SelectorError) return false;
    throw error;
  }
}

const hostPortsOf = ({ spec }: Demand): readonly string[] =>
  containersOf(spec)
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ containerPort, hostPort, protocol = "TCP" }) => {
      const port = spec.hostNetwork === true ? containerPort : hostPort;
      return port ? [`${port}/${protocol}`] : [];
    });

/** Whether pods of the two workloads, which may be the same, cannot share a domain of this topology key. */
export function conflicts(a: Demand, b: Demand, key: string): boolean {
  const avoids = (owner: Demand, other: Demand): boolean =>
    antiAffinityTerms(owner.spec).some((term) => term.topologyKey === key && selects(term, owner, other));
  if (avoids(a, b) || avoids(b, a)) return true;
  return key === HOSTNAME && hostPortsOf(a).some((port) => hostPortsOf(b).includes(port));
}

export const conflictKeys = (demands: readonly Demand[]): readonly string[] => [
  ...new Set([
    HOSTNAME,
    ...demands.flatMap(({ spec }) => antiAffinityTerms(spec).map((term) => term.topologyKey)),
  ]),
];
