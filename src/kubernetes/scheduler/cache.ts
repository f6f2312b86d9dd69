import { assert } from "../../shared/assert";
import type { Labels, Namespace, Node, Pod } from "../api/types";
import { MatchCounts } from "./match-counts";
import { NodeInfo } from "./node-info";
import { PodInfo } from "./pod-info";
import type { Snapshot } from "./snapshot";

interface CachedPod {
  info: PodInfo;
  node: NodeInfo;
  /** Scheduled, but the binding has not been observed yet. */
  assumed: boolean;
}

const NO_NODES: ReadonlySet<string> = new Set();
const NO_LABELS: Labels = {};

/**
 * Caches nodes with their bound and assumed pods (upstream `pkg/scheduler/backend/cache`). It doubles as the snapshot,
 * because a cycle runs within one event. Derived data is updated incrementally.
 */
export class Cache implements Snapshot {
  readonly counts: MatchCounts;
  readonly nodesWithAffinity = new Set<NodeInfo>();
  readonly nodesWithRequiredAntiAffinity = new Set<NodeInfo>();
  readonly #nodes = new Map<string, NodeInfo>();
  readonly #pods = new Map<string, CachedPod>();
  readonly #images = new Map<string, Set<string>>();
  readonly #namespaces = new Map<string, Labels>();
  #freeSlots: number[] = [];
  #nextSlot = 0;
  #order: readonly NodeInfo[] | undefined;

  constructor() {
    this.counts = new MatchCounts(() => this.#nodes.values());
  }

  /** Nodes interleaved by zone, so that a partial search covers all zones. */
  get nodes(): readonly NodeInfo[] {
    return (this.#order ??= interleaveZones(this.#nodes.values()));
  }

  get podCount(): number {
    return this.#pods.size;
  }

  node(name: string): NodeInfo | undefined {
    const info = this.#nodes.get(name);
    return info?.node === undefined ? undefined : info;
  }

  nodesWithImage(image: string): ReadonlySet<string> {
    return this.#images.get(image) ?? NO_NODES;
  }

  namespaceLabels(namespace: string): Labels {
    return this.#namespaces.get(namespace) ?? NO_LABELS;
  }

  setNamespace(namespace: Namespace): void {
    const labels = namespace.metadata.labels ?? NO_LABELS;
    const { name } = namespace.metadata;
    if (this.#namespaces.get(name) === labels) return;
    this.#namespaces.set(name, labels);
    this.counts.clear();
  }

  removeNamespace(name: string): void {
    this.#namespaces.delete(name);
  }

  /** Adds or updates a node. */
  setNode(node: Node): void {
    const info = this.#nodeInfo(node.metadata.name);
    const before = info.node;
    const images = info.images;
    info.setNode(node);
    if (before === undefined) this.#noteAffinity(info);
    if (before === undefined || zoneOf(before) !== zoneOf(node)) this.#order = undefined;
    if (images === info.images) return;
    for (const image of images.keys()) this.#images.get(image)?.delete(info.name);
    for (const image of info.images.keys()) {
      let holders = this.#images.get(image);
      if (holders === undefined) this.#images.set(image, (holders = new Set()));
      holders.add(info.name);
    }
  }

  /** Removes a node. Its pods stay cached until they are deleted. */
  removeNode(name: string): void {
    const info = this.#nodes.get(name);
    if (info?.node === undefined) return;
    for (const image of info.images.keys()) this.#images.get(image)?.delete(name);
    this.#order = undefined;
    info.node = undefined;
    info.images = new Map();
    this.#noteAffinity(info);
    this.#dropIfEmpty(info);
  }

  /** Adds or updates a bound pod, or confirms an assumed one. */
  setPod(pod: Pod): void {
    const nodeName = pod.spec.nodeName ?? "";
    assert(nodeName !== "", "only bound pods are cached");
    const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const cached = this.#pods.get(key);
    if (cached !== undefined) {
      cached.assumed = false;
      if (cached.node.name === nodeName && cached.info.refresh(pod)) return;
      this.#detach(cached);
    }
    this.#attach(new PodInfo(pod), nodeName, false);
  }

  removePod(key: string): void {
    const cached = this.#pods.get(key);
    if (cached === undefined) return;
    this.#pods.delete(key);
    this.#detach(cached);
  }

  /** Adds a pod to a node optimistically, before it is bound. */
  assume(info: PodInfo, nodeName: string): void {
    assert(!this.#pods.has(info.key), () => `${info.key} is cached already`);
    this.#attach(info, nodeName, true);
  }

  /** Removes an assumed pod after a failed binding. */
  forget(key: string): void {
    if (this.isAssumed(key)) this.removePod(key);
  }

  isAssumed(key: string): boolean {
    return this.#pods.get(key)?.assumed === true;
  }

  has(key: string): boolean {
    return this.#pods.has(key);
  }

  #attach(info: PodInfo, nodeName: string, assumed: boolean): void {
    const node = this.#nodeInfo(nodeName);
    node.addPod(info);
    this.counts.count(info, node, 1);
    this.#pods.set(info.key, { info, node, assumed });
    this.#noteAffinity(node);
  }

  #detach({ info, node }: CachedPod): void {
    node.removePod(info.key);
    this.counts.count(info, node, -1);
    this.#noteAffinity(node);
    this.#dropIfEmpty(node);
  }

  #noteAffinity(node: NodeInfo): void {
    const there = node.node !== undefined;
    if (there && node.withAffinity.size > 0) this.nodesWithAffinity.add(node);
    else this.nodesWithAffinity.delete(node);
    if (there && node.withRequiredAntiAffinity.size > 0) this.nodesWithRequiredAntiAffinity.add(node);
    else this.nodesWithRequiredAntiAffinity.delete(node);
  }

  #nodeInfo(name: string): NodeInfo {
    let info = this.#nodes.get(name);
    if (info === undefined) {
      info = new NodeInfo(name, this.#freeSlots.pop() ?? this.#nextSlot++);
      this.#nodes.set(name, info);
    }
    return info;
  }

  #dropIfEmpty(info: NodeInfo): void {
    if (info.node !== undefined || info.pods.size > 0) return;
    this.#nodes.delete(info.name);
    this.counts.release(info.slot);
    this.#freeSlots.push(info.slot);
  }
}

/** Builds a key from a node's region and zone (upstream `component-helpers/node/topology`). */
export function zoneOf(node: Node): string {
  const labels = node.metadata.labels;
  const region = labels?.["topology.kubernetes.io/region"] ?? "";
  const zone = labels?.["topology.kubernetes.io/zone"] ?? "";
  return region === "" && zone === "" ? "" : `${region}:\u0000:${zone}`;
}

function interleaveZones(infos: Iterable<NodeInfo>): NodeInfo[] {
  const zones = new Map<string, NodeInfo[]>();
  let total = 0;
  for (const info of infos) {
    if (info.node === undefined) continue;
    total++;
    const zone = zoneOf(info.node);
    const members = zones.get(zone);
    if (members === undefined) zones.set(zone, [info]);
    else members.push(info);
  }
  const order: NodeInfo[] = [];
  for (let round = 0; order.length < total; round++) {
    for (const members of zones.values()) {
      const info = members[round];
      if (info !== undefined) order.push(info);
    }
  }
  return order;
}
