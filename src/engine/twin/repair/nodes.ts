/** Derives a twin's machines, and the state of their Nodes before power-on. */
import { MAX_MASTERS } from "../../../shared/contracts/masters";
import type { TwinMachine } from "../../../shared/contracts/twin";
import { nodes } from "../../../kubernetes/api/kinds/node";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { value } from "../../../kubernetes/api/notation/quantity";
import type { Labels, Node } from "../../../kubernetes/api/types";
import type { TwinDraft, Repair } from "./twin-draft";
import { isApiServerPod } from "./synthetic-nodes";

/** The maximum pods per node that a configuration allows. Nodes of cluster simulators report a million. */
const MAX_PODS = 1000;

const ZONE_LABELS = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];
const MASTER_LABEL = /^node-role\.kubernetes\.io\/(?:control-plane|master|controlplane|etcd)$/;
const SELF_REPORTED_LABELS =
  /^(?:beta\.)?kubernetes\.io\/(?:hostname|os|arch)$|^(?:topology|failure-domain\.beta)\.kubernetes\.io\//;
const STANDARD_RESOURCES: ReadonlySet<string> = new Set(["cpu", "memory", "pods", "ephemeral-storage"]);

/** Reduces each Node to its state before power-on: capacity, conditions and pod CIDR. */
export const cleanNodes: Repair = (cluster) => {
  const taken = new Set(cluster.of(nodes).map(({ spec }) => spec.podCIDR));
  let next = 0;
  const freeRange = (): string => {
    for (;;) {
      const range = `10.${128 + (next >> 8)}.${next & 255}.0/24`;
      next++;
      if (!taken.has(range)) return range;
    }
  };
  const put = cluster.of(nodes).map((node): Node => {
    const { capacity, allocatable, conditions, nodeInfo } = node.status;
    const { spec } = node;
    const podCIDR = spec.podCIDR || freeRange();
    const zone = zoneOf(node);
    const status: Node["status"] = {
      ...(capacity === undefined ? {} : { capacity }),
      ...(allocatable === undefined ? {} : { allocatable }),
      ...(conditions === undefined ? {} : { conditions }),
      // A different boot ID would look like a reboot.
      ...(nodeInfo === undefined ? {} : { nodeInfo: { ...nodeInfo, bootID: "" } }),
    };
    const labels = {
      ...node.metadata.labels,
      ...(zone === undefined ? {} : { [ZONE_LABELS[0] ?? ""]: zone }),
    };
    return {
      ...node,
      metadata: { ...node.metadata, labels },
      spec: { ...spec, podCIDR, podCIDRs: spec.podCIDR ? (spec.podCIDRs ?? [podCIDR]) : [podCIDR] },
      status,
    };
  });
  return { put };
};

export const zoneOf = ({ metadata: { labels } }: Node): string | undefined =>
  ZONE_LABELS.map((key) => labels?.[key]).find((zone) => zone !== undefined && zone !== "");

/** Masters are recognized by their labels or their pods. Managed clouds hide theirs. */
export function machinesOf(cluster: TwinDraft): readonly TwinMachine[] {
  const serving = new Set(
    cluster.of(pods).flatMap((pod) => (isApiServerPod(pod) ? [pod.spec.nodeName] : [])),
  );
  let masters = 0;
  const all = cluster.of(nodes).map((node) => {
    const isMaster = serving.has(node.metadata.name) || isLabelled(node);
    // Further masters become workers.
    return machineOf(node, isMaster && ++masters <= MAX_MASTERS ? "master" : "worker");
  });
  const own = all.filter(({ role }) => role === "master");
  // The API responded when the dump was taken, so etcd had a quorum.
  if (own.length > 0 && 2 * own.filter(({ off }) => off === true).length >= own.length)
    return all.map(({ off, ...one }) => (off === true && one.role === "worker" ? { ...one, off } : one));
  if (own.length > 0) return all;
  const names = new Set(all.map(({ name }) => name));
  const name =
    ["control-plane", "managed-control-plane"].find((one) => !names.has(one)) ?? "kubarium-control-plane";
  return [{ name, role: "master", managed: true }, ...all];
}

const isLabelled = ({ metadata: { labels = {} } }: Node): boolean =>
  Object.keys(labels).some((key) => MASTER_LABEL.test(key));

function machineOf(node: Node, role: TwinMachine["role"]): TwinMachine {
  const { name, labels = {} }: { readonly name: string; readonly labels?: Labels } = node.metadata;
  const { cpu, memory, pods: podCapacity, ...more } = node.status.capacity ?? {};
  const zone = zoneOf(node);
  const own = Object.entries(labels).filter(([key]) => !SELF_REPORTED_LABELS.test(key));
  const taints = (node.spec.taints ?? []).filter(({ key }) => !key.startsWith("node.kubernetes.io/"));
  const extended = Object.entries(more).filter(
    ([key, amount]) => !STANDARD_RESOURCES.has(key) && key.includes("/") && amount !== "0",
  );
  return {
    name,
    role,
    ...(cpu === undefined ? {} : { cpu }),
    ...(memory === undefined ? {} : { memory }),
    ...(podCapacity === undefined ? {} : { pods: Math.min(MAX_PODS, Math.max(1, value(podCapacity))) }),
    ...(zone === undefined ? {} : { zone }),
    ...(own.length === 0 ? {} : { labels: Object.fromEntries(own) }),
    ...(taints.length === 0
      ? {}
      : { taints: taints.map(({ key, value, effect }) => ({ key, effect, ...(value ? { value } : {}) })) }),
    ...(extended.length === 0 ? {} : { resources: Object.fromEntries(extended) }),
    ...(isNotReady(node) ? { off: true } : {}),
  };
}

/** A Node without a Ready condition counts as up. */
const isNotReady = ({ status: { conditions } }: Node): boolean =>
  conditions?.some(({ type, status }) => type === "Ready" && status !== "True") === true;
