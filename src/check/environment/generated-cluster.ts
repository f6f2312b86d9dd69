/** A cluster as the owner of manifests must have one: with the nodes that their pods ask for. */
import { at } from "../../shared/record";
import type { Twin } from "../../shared/twin";
import { horizontalPodAutoscalers } from "../../sim/api/kinds/horizontal-pod-autoscaler";
import { nodes } from "../../sim/api/kinds/node";
import { persistentVolumes } from "../../sim/api/kinds/persistent-volume";
import { pods } from "../../sim/api/kinds/pod";
import { milliValue, value } from "../../sim/api/notation/quantity";
import type { Labels, PodSpec } from "../../sim/api/types";
import type { ClusterConfig } from "../../sim/cluster/commands";
import { configError } from "../../sim/cluster/config";
import type { Fields } from "../../twin/reading/objects";
import { Cluster } from "../../twin/repair/cluster";
import { templateOf } from "../../twin/repair/templates";
import { labelled, nameOf, suits, ZONE, type Worker } from "./node-labels";
import { enlarged, less, needOf, type Demand, type Capacity } from "./cluster-size";
import { storedOf } from "./generated-objects";
import type { TryOptions } from "../input/options";
import { emptyCluster } from "./cluster-config";

export interface GeneratedCluster {
  readonly twin: Twin;
  /** What was made up, as `node label pool=web`. */
  readonly told: readonly string[];
  readonly remarks: readonly string[];
}

export async function clusterFor(
  manifests: readonly Fields[],
  { config, managed, mayGrow }: Pick<TryOptions, "config" | "managed" | "mayGrow">,
): Promise<GeneratedCluster> {
  const usual = await emptyCluster(config, managed);
  const asItIs = { twin: usual, told: [], remarks: [] };
  // Who describes machines has said what they have.
  if (config.machines !== undefined) return asItIs;
  const workers = workersFor(new Cluster(storedOf(manifests)), usual, mayGrow);
  const labels = workers.flatMap(({ made }) =>
    Object.entries(made).map((pair) => `node label ${pair.join("=")}`),
  );
  const hasGrown = workers.length > config.workers;
  const described: ClusterConfig = {
    ...config,
    workers: workers.length,
    machines: workers.map((one) => ({ name: nameOf(one), role: "worker", zone: one.labels[ZONE] ?? "" })),
  };
  if ((!hasGrown && labels.length === 0) || configError(described) !== undefined) return asItIs;
  const remark = `Tried on ${workers.length} workers, so that the pods fit with one away. --workers sets the number.`;
  return {
    twin: withLabels(await emptyCluster(described, managed), workers),
    told: [...new Set(labels)],
    remarks: hasGrown ? [remark] : [],
  };
}

function workersFor(own: Cluster, twin: Twin, mayGrow: boolean): readonly Worker[] {
  const there = new Cluster(storedOf(twin.objects));
  const names = new Set(twin.machines.flatMap(({ name, role }) => (role === "worker" ? [name] : [])));
  const all = there.of(nodes).map(({ metadata: { labels = {} } }) => ({ labels, made: {} }));
  const usual = all.filter((one) => names.has(nameOf(one)));
  const isForMasters = (spec: PodSpec): boolean =>
    all.some((one) => suits(spec, one)) && !usual.some((one) => suits(spec, one));
  const demands = demandsIn(own).filter(({ spec }) => !isForMasters(spec));
  const specs = [...demands.map(({ spec }) => spec), ...placesOfVolumes(own)];
  const workers = labelled(usual, specs, mayGrow);
  const node = there.of(nodes).find(({ metadata }) => names.has(metadata.name));
  if (!mayGrow || node === undefined) return workers;
  const { cpu = "0", memory = "0", pods: most = "0" } = node.status.allocatable ?? {};
  const residents = [
    ...there.of(pods).filter(({ spec }) => spec.nodeName === node.metadata.name),
    ...demands.filter(({ isDaemon }) => isDaemon),
  ];
  const whole: Capacity = [milliValue(cpu), value(memory), value(most)];
  const room = residents.reduce((free, { spec }) => less(free, needOf(spec)), whole);
  const movable = demands.filter(({ isDaemon }) => !isDaemon);
  return enlarged(workers, movable, room);
}

const demandsIn = (own: Cluster): readonly (Demand & { readonly isDaemon: boolean })[] =>
  own.all.flatMap((object) => {
    const { kind, metadata } = object;
    const template = templateOf(object);
    const declared = Number(at(object, "spec.replicas") ?? 1);
    if (template?.spec === undefined || declared === 0) return [];
    const scaler = own
      .of(horizontalPodAutoscalers)
      .filter((one) => one.metadata.namespace === metadata.namespace)
      .find(({ spec }) => spec.scaleTargetRef?.kind === kind && spec.scaleTargetRef.name === metadata.name);
    const copies = Math.max(declared, scaler?.spec.minReplicas ?? 0);
    return [
      { spec: template.spec, labels: template.metadata?.labels, copies, isDaemon: kind === "DaemonSet" },
    ];
  });

/** A volume asks for nodes as a pod does. */
const placesOfVolumes = (own: Cluster): readonly PodSpec[] =>
  own
    .of(persistentVolumes)
    .flatMap(({ spec }) => spec.nodeAffinity?.required ?? [])
    .map((required) => ({
      containers: [],
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
    }));

/** They are put on the Nodes, as a kubelet may not give itself every label. */
function withLabels(twin: Twin, workers: readonly Worker[]): Twin {
  const labels = new Map<string, Labels>(workers.map((one) => [nameOf(one), one.labels]));
  return {
    ...twin,
    objects: twin.objects.map((one) =>
      one.kind === "Node" && labels.has(one.metadata.name)
        ? { ...one, metadata: { ...one.metadata, labels: labels.get(one.metadata.name) } }
        : one,
    ),
  };
}
