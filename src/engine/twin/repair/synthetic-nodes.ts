/** Infers Nodes that are missing from a dump from their pods. */
import { nodes } from "../../../kubernetes/api/kinds/node";
import { persistentVolumeClaims } from "../../../kubernetes/api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../../kubernetes/api/kinds/persistent-volume";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { claimNameOf } from "../../../kubernetes/api/objects/pod-claims";
import { toleratesAny } from "../../../kubernetes/api/objects/taints";
import type { Labels, NodeSelectorTerm, Pod } from "../../../kubernetes/api/types";
import { titleOf, type TwinDraft, type Repair } from "./twin-draft";
import { normalizeSynthetic } from "./normalize";

const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

/** A node that runs an API server is a master, regardless of its labels. */
export const isApiServerPod = ({ metadata, spec }: Pod): boolean =>
  spec.containers.some(({ name }) => name === "kube-apiserver") &&
  metadata.ownerReferences?.every(({ kind }) => kind === "Node") !== false;

/** Each Node is sized and labelled so that its pods could have been scheduled on it. */
export const createMissingNodes: Repair = (cluster) => {
  const podsByNode = new Map<string, Pod[]>();
  for (const pod of cluster.of(pods)) {
    const { nodeName = "" } = pod.spec;
    if (nodeName === "" || cluster.has(nodes, undefined, nodeName)) continue;
    const known = podsByNode.get(nodeName);
    if (known === undefined) podsByNode.set(nodeName, [pod]);
    else known.push(pod);
  }
  const created = [...podsByNode].map(([name, nodePods]) => {
    const isMaster = nodePods.some(isApiServerPod);
    const { apiVersion, kind } = nodes;
    const capacity = { cpu: "16", memory: "64Gi", pods: String(Math.max(110, nodePods.length)) };
    const taint = { key: CONTROL_PLANE, effect: "NoSchedule" };
    const isTainted = isMaster && nodePods.every(({ spec }) => toleratesAny(spec.tolerations, taint));
    const labels = {
      ...Object.assign({}, ...nodePods.map((pod) => requiredLabels(cluster, pod))),
      "kubernetes.io/hostname": name,
      "kubernetes.io/os": osOf(nodePods),
      ...(isMaster ? { [CONTROL_PLANE]: "" } : {}),
    };
    const body = {
      apiVersion,
      kind,
      metadata: { labels },
      spec: isTainted ? { taints: [taint] } : {},
      status: { capacity, allocatable: capacity, conditions: [{ type: "Ready", status: "True" }] },
    };
    return normalizeSynthetic(nodes, body, undefined, name);
  });
  return { put: created, guesses: { nodesMade: created.map(titleOf) } };
};

const osOf = (nodePods: readonly Pod[]): string =>
  nodePods.some(({ spec }) => spec.nodeSelector?.["kubernetes.io/os"] === "windows") ? "windows" : "linux";

/** The labels that a node must have had to host the pod and its volumes. */
function requiredLabels(cluster: TwinDraft, pod: Pod): Labels {
  const { affinity, nodeSelector, volumes = [] } = pod.spec;
  const placed = volumes.flatMap((volume) => {
    const name = claimNameOf(pod, volume);
    if (name === undefined) return [];
    const claim = cluster.find(persistentVolumeClaims, pod.metadata.namespace, name);
    const disk = cluster.find(persistentVolumes, undefined, claim?.spec.volumeName ?? "");
    return labelsOf(disk?.spec.nodeAffinity?.required?.nodeSelectorTerms);
  });
  const { requiredDuringSchedulingIgnoredDuringExecution: required } = affinity?.nodeAffinity ?? {};
  return Object.fromEntries([
    ...placed,
    ...labelsOf(required?.nodeSelectorTerms),
    ...Object.entries(nodeSelector ?? {}),
  ]);
}

/** With several terms or values, it is unknown which one matched. */
function labelsOf(terms: readonly NodeSelectorTerm[] = []): readonly (readonly [string, string])[] {
  const [only, ...others] = terms;
  if (only === undefined || others.length > 0) return [];
  return (only.matchExpressions ?? []).flatMap(({ key, operator, values = [] }) => {
    const [value, ...more] = values;
    if (operator === "Exists") return [[key, ""] as const];
    return operator === "In" && value !== undefined && more.length === 0 ? [[key, value] as const] : [];
  });
}
