import { toResources, type Resources } from "../api/objects/pod-requests";
import { value } from "../api/notation/quantity";
import type { Labels, Node, Taint } from "../api/types";
import { HostPorts } from "../api/objects/host-ports";
import type { PodInfo } from "./pod-info";

const NO_LABELS: Labels = {};
const NO_TAINTS: readonly Taint[] = [];
const NO_IMAGES: ReadonlyMap<string, number> = new Map();
const NOTHING: Resources = { cpuMilli: 0, memoryBytes: 0, ephemeralBytes: 0, extended: undefined };

/** A node with incrementally updated totals, in millicores and bytes (upstream `framework.NodeInfo`). */
export class NodeInfo {
  readonly name: string;
  /** Index into the counters of `MatchCounts`, unique among existing nodes. */
  readonly slot: number;
  /** Undefined if the node is known only from its pods. */
  node: Node | undefined;
  labels: Labels = NO_LABELS;
  unschedulable = false;
  /** NoSchedule and NoExecute taints. */
  hardTaints: readonly Taint[] = NO_TAINTS;
  /** PreferNoSchedule taints. */
  softTaints: readonly Taint[] = NO_TAINTS;
  allocatable: Resources = NOTHING;
  allowedPods = 0;
  /** Image name → bytes. */
  images: ReadonlyMap<string, number> = NO_IMAGES;
  readonly pods = new Map<string, PodInfo>();
  usedCpu = 0;
  usedMemory = 0;
  usedEphemeral = 0;
  usedExtended: Map<string, number> | undefined;
  scoredCpu = 0;
  scoredMemory = 0;
  readonly ports = new HostPorts();
  /** Pods with any inter-pod affinity term, and pods with required anti-affinity. */
  readonly withAffinity = new Set<PodInfo>();
  readonly withRequiredAntiAffinity = new Set<PodInfo>();

  constructor(name: string, slot: number) {
    this.name = name;
    this.slot = slot;
  }

  /** Updates the cached fields from the Node object. */
  setNode(node: Node): void {
    const before = this.node;
    this.node = node;
    this.labels = node.metadata.labels ?? NO_LABELS;
    this.unschedulable = node.spec.unschedulable === true;
    if (before?.spec.taints !== node.spec.taints || before === undefined) this.#setTaints(node.spec.taints);
    const { allocatable, images } = node.status;
    if (before === undefined || before.status.allocatable !== allocatable) {
      this.allocatable = toResources(allocatable);
      this.allowedPods = allocatable?.["pods"] === undefined ? 0 : value(allocatable["pods"]);
    }
    if (before === undefined || before.status.images !== images) this.images = imageSizes(images);
  }

  addPod(pod: PodInfo): void {
    this.pods.set(pod.key, pod);
    this.#count(pod, 1);
    for (const port of pod.hostPorts) this.ports.add(port);
    if (!pod.hasAffinity) return;
    this.withAffinity.add(pod);
    if (pod.requiredAntiAffinity.length > 0) this.withRequiredAntiAffinity.add(pod);
  }

  /** Removes and returns a pod. */
  removePod(key: string): PodInfo | undefined {
    const pod = this.pods.get(key);
    if (pod === undefined) return undefined;
    this.pods.delete(key);
    this.#count(pod, -1);
    for (const port of pod.hostPorts) this.ports.remove(port);
    this.withAffinity.delete(pod);
    this.withRequiredAntiAffinity.delete(pod);
    return pod;
  }

  /** Clones the node for a preemption dry run. */
  clone(): NodeInfo {
    const copy = new NodeInfo(this.name, this.slot);
    if (this.node !== undefined) copy.setNode(this.node);
    for (const pod of this.pods.values()) copy.addPod(pod);
    return copy;
  }

  #count(pod: PodInfo, sign: 1 | -1): void {
    const { requests } = pod;
    this.usedCpu += sign * requests.cpuMilli;
    this.usedMemory += sign * requests.memoryBytes;
    this.usedEphemeral += sign * requests.ephemeralBytes;
    this.scoredCpu += sign * pod.scoredCpu;
    this.scoredMemory += sign * pod.scoredMemory;
    if (requests.extended === undefined) return;
    const used = (this.usedExtended ??= new Map());
    for (const [name, n] of requests.extended) used.set(name, (used.get(name) ?? 0) + sign * n);
  }

  #setTaints(taints: readonly Taint[] | undefined): void {
    this.hardTaints = NO_TAINTS;
    this.softTaints = NO_TAINTS;
    if (taints === undefined || taints.length === 0) return;
    this.hardTaints = taints.filter((t) => t.effect === "NoSchedule" || t.effect === "NoExecute");
    this.softTaints = taints.filter((t) => t.effect === "PreferNoSchedule");
  }
}

function imageSizes(images: Node["status"]["images"]): ReadonlyMap<string, number> {
  if (images === undefined || images.length === 0) return NO_IMAGES;
  const sizes = new Map<string, number>();
  for (const image of images) for (const name of image.names ?? []) sizes.set(name, image.sizeBytes ?? 0);
  return sizes;
}
