/** Names the node labels and volume locations behind the scheduler's rejection of a node. */
import { claimKeysOf } from "../../kubernetes/api/objects/pod-claims";
import type { Node, PersistentVolume, Pod, PodSpec } from "../../kubernetes/api/types";
import { baseName } from "../../shared/text/path";
import type { Source } from "../source";
import { because, type Reason, type Verdict, type VolumeLocation } from "./reasons";
import { claimOf, volumeOf } from "./volume";
import {
  alternativesOf,
  expressionsOf,
  labelRequirementsOf,
  meets,
  type Requirement,
} from "../../cluster/diagnosis/node-labels";

const ZONE_LABEL = "topology.kubernetes.io/zone";
const MASTER_ROLES: ReadonlySet<string> = new Set([
  "node-role.kubernetes.io/control-plane",
  "node-role.kubernetes.io/master",
]);

/** The requirements that one of the rejected nodes does not meet, the rarest first. */
export function labelReasons(source: Source, spec: PodSpec, rejected: readonly Node[]): Reason[] {
  const unmet = labelRequirementsOf(spec)
    .filter((terms) => rejected.some((node) => !meets(node, terms)))
    .map((terms) => ({ terms, nodes: source.nodes().filter((node) => meets(node, terms)) }))
    .toSorted((a, b) => a.nodes.length - b.nodes.length);
  const needsMaster = unmet.some(
    ({ terms, nodes }) => nodes.length === 0 && expressionsOf(terms).some(({ key }) => MASTER_ROLES.has(key)),
  );
  return [
    ...unmet.map(({ terms, nodes }) =>
      because("needs-label", {
        labels: alternativesOf(terms),
        nodes: nodes.map(({ metadata }) => metadata.name),
      }),
    ),
    ...(needsMaster && source.cluster.config.controlPlane === "managed"
      ? [because("managed-masters", {})]
      : []),
  ];
}

/** A volume's node affinity, or else the zone that its label names. */
function volumeRequirementOf({ spec, metadata }: PersistentVolume): Requirement | undefined {
  const values = metadata.labels?.[ZONE_LABEL]?.split("__");
  return (
    spec.nodeAffinity?.required?.nodeSelectorTerms ??
    (values && [{ matchExpressions: [{ key: ZONE_LABEL, operator: "In", values }] }])
  );
}

const SCOPES = [
  ["node", "hostname"],
  ["zone", "zone"],
  ["region", "region"],
] as const;

/** The first of the pod's volumes that one of the nodes cannot reach. CSI drivers have topology keys of their own. */
function unreachableVolume(
  source: Source,
  pod: Pod,
  nodes: readonly Node[],
): { readonly claim: string; readonly location: VolumeLocation; readonly key: string } | undefined {
  for (const id of claimKeysOf(pod)) {
    const volume = volumeOf(source, claimOf(source, `Volume/${id}`));
    const terms = volume && volumeRequirementOf(volume);
    if (!terms) continue;
    const failing = nodes.filter((node) => !meets(node, terms));
    if (failing.length === 0) continue;
    const claim = baseName(id);
    const unmet = expressionsOf(terms).filter((one) =>
      failing.some((node) => !meets(node, [{ matchExpressions: [one] }])),
    );
    for (const [scope, name] of SCOPES) {
      const own = unmet.filter(({ key, operator }) => operator === "In" && baseName(key) === name);
      const names = [...new Set(own.flatMap(({ values = [] }) => values))];
      if (own[0]) return { claim, location: { scope, names }, key: own[0].key };
    }
    const names = alternativesOf(terms);
    if (names.length > 0) return { claim, location: { scope: "label", names }, key: "" };
  }
  return undefined;
}

const isVolumePlugin = (plugin: string | undefined): boolean =>
  plugin === "VolumeBinding" || plugin === "VolumeZone";

/** The label or zone that a rejected node lacks, for its card. */
export function unmetOn(
  source: Source,
  pod: Pod,
  node: Node,
  plugin: string,
): Pick<Verdict, "labels" | "volume"> {
  const terms = plugin === "NodeAffinity" && labelRequirementsOf(pod.spec).find((one) => !meets(node, one));
  const volume = isVolumePlugin(plugin) && unreachableVolume(source, pod, [node])?.location;
  return { ...(terms && { labels: alternativesOf(terms) }), ...(volume && { volume }) };
}

/** @param verdicts the scheduler's, so that only a requirement for which it rejected a node is named */
export function placementReasons(
  source: Source,
  pod: Pod,
  verdicts: readonly { readonly node: string; readonly failed?: string }[],
): Reason[] {
  const plugins = new Map(verdicts.map(({ node, failed }) => [node, failed]));
  const rejectedBy = (matches: (plugin: string | undefined) => boolean): Node[] =>
    source.nodes().filter(({ metadata }) => matches(plugins.get(metadata.name)));
  const labels = labelReasons(
    source,
    pod.spec,
    rejectedBy((plugin) => plugin === "NodeAffinity"),
  );
  const nodes = rejectedBy(isVolumePlugin);
  const volume = unreachableVolume(source, pod, nodes);
  if (!volume) return labels;
  const { claim, location, key } = volume;
  const hasPlaces = location.scope === "zone" || location.scope === "region";
  const others = [...Map.groupBy(hasPlaces ? nodes : [], ({ metadata }) => metadata.labels?.[key] ?? "")]
    .filter(([place]) => !location.names.includes(place))
    .map(([place, own]) => ({ place, nodes: own.map(({ metadata }) => metadata.name) }));
  return [because("volume-pinned", { claim, ...location, others }), ...labels];
}
