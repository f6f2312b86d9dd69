/** Generates a cluster with the node labels, the number of workers and the machine size that the manifests need. */
import type { Twin } from "../../../shared/contracts/twin";
import { nodes } from "../../../kubernetes/api/kinds/node";
import { persistentVolumes } from "../../../kubernetes/api/kinds/persistent-volume";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { formatBytes, formatMilli } from "../../../kubernetes/api/notation/quantity";
import { controllerOf } from "../../../kubernetes/api/objects/meta";
import { toResources } from "../../../kubernetes/api/objects/pod-requests";
import type { Node, PodSpec } from "../../../kubernetes/api/types";
import type { ClusterConfig } from "../../../cluster/commands";
import { configError } from "../../../cluster/config";
import type { Fields } from "../../../engine/twin/reading/objects";
import { TwinDraft } from "../../../engine/twin/repair/twin-draft";
import type { Assumption } from "../assumptions";
import type { TryOptions } from "../input/options";
import { emptyCluster } from "./cluster-config";
import { addWorkers, eligibleFor, MAX_WORKERS } from "./cluster-size";
import { amountsOf, demandsIn, requestsOf, type Amounts, type Demand } from "./demands";
import { toStoredObjects } from "./generated-objects";
import { fitsLargestMachine, growMachines, type MachineSize } from "./machine-size";
import { labelWorkers, nameOf, requiredLabels, type Worker } from "./node-labels";
import { ZONE } from "./placement-rules";

export interface GeneratedCluster {
  readonly twin: Twin;
  /** The generated labels, as `node label pool=web`. */
  readonly titles: readonly string[];
  readonly remarks: readonly string[];
  readonly assumptions: readonly Assumption[];
}

/** The machines of one role. */
interface Pool {
  readonly role: "master" | "worker";
  readonly machines: readonly Worker[];
  /** The capacities that exceed the default. */
  readonly grown: Amounts;
}

export const unchangedCluster = (twin: Twin): GeneratedCluster => ({
  twin,
  titles: [],
  remarks: [],
  assumptions: [],
});

export async function clusterFor(
  manifests: readonly Fields[],
  { config, managed, mayGrow }: Pick<TryOptions, "config" | "managed" | "mayGrow">,
): Promise<GeneratedCluster> {
  const base = await emptyCluster(config, managed);
  if (config.machines !== undefined) return unchangedCluster(base);
  const objects = new TwinDraft(toStoredObjects(manifests));
  const demands = demandsIn(objects);
  const pools = planPools(base, demands, volumeAffinities(objects), mayGrow);
  const [{ machines: workers }] = pools;
  const labels = workers.flatMap(({ generated }) => Object.entries(generated).map((pair) => pair.join("=")));
  const distinct = [...new Set(labels)];
  const counts = workers.length > config.workers ? [countAssumption(workers.length)] : [];
  const assumptions = [
    ...distinct.flatMap((label) => labelAssumptions(label, demands)),
    ...counts,
    ...pools.flatMap(sizeAssumptions),
  ];
  const planned: ClusterConfig = {
    ...config,
    workers: workers.length,
    machines: workers.map((worker) => ({
      name: nameOf(worker),
      role: "worker",
      zone: worker.labels[ZONE] ?? "",
    })),
  };
  if (assumptions.length === 0 || configError(planned) !== undefined) return unchangedCluster(base);
  const twin = counts.length + labels.length > 0 ? await emptyCluster(planned, managed) : base;
  return {
    twin: pools.reduce(applyPool, twin),
    titles: distinct.map((label) => `node label ${label}`),
    remarks: counts.map(({ message }) => message),
    assumptions,
  };
}

function planPools(
  base: Twin,
  demands: readonly Demand[],
  volumes: readonly PodSpec[],
  mayGrow: boolean,
): readonly [workers: Pool, masters: Pool] {
  const system = new TwinDraft(toStoredObjects(base.objects));
  const machinesOf = (role: Pool["role"]): readonly Worker[] =>
    base.machines
      .flatMap((machine) =>
        machine.role === role ? (system.find(nodes, undefined, machine.name) ?? []) : [],
      )
      .map(({ metadata: { labels = {} } }) => ({ labels, generated: {} }));
  const [defaults, masters] = [machinesOf("worker"), machinesOf("master")];
  const needsMaster = (demand: Demand): boolean =>
    eligibleFor(demand, masters).length > 0 && eligibleFor(demand, defaults).length === 0;
  const onWorkers = demands.filter((demand) => !needsMaster(demand));
  const onMasters = demands.filter(
    (demand) => needsMaster(demand) || (demand.isDaemon && demand.spec.tolerations !== undefined),
  );
  const plan = (role: Pool["role"], initial: readonly Worker[], all: readonly Demand[]): Pool => {
    const [model] = machinesOf(role);
    const node = model && system.find(nodes, undefined, nameOf(model));
    if (!mayGrow || node === undefined) return { role, machines: initial, grown: new Map() };
    const feasible = all.filter(
      (demand) => fitsLargestMachine(demand) && eligibleFor(demand, initial).length > 0,
    );
    const size = sizeOf(node, system, feasible);
    const machines = role === "worker" ? addWorkers(initial, feasible, size.free) : initial;
    return { role, machines, grown: growMachines(machines, feasible, size) };
  };
  const labelled = labelWorkers(defaults, [...onWorkers.map(({ spec }) => spec), ...volumes], mayGrow);
  return [plan("worker", labelled, onWorkers), plan("master", masters, onMasters)];
}

function sizeOf({ metadata, status }: Node, system: TwinDraft, demands: readonly Demand[]): MachineSize {
  const free = new Map(amountsOf(toResources(status.allocatable)));
  const reserve = (requests: Amounts, count: number): void => {
    for (const [name, amount] of requests) free.set(name, (free.get(name) ?? 0) - count * amount);
  };
  // Pods of system Deployments, such as CoreDNS, can move to any node.
  for (const pod of system.of(pods))
    if (pod.spec.nodeName === metadata.name || controllerOf(pod)?.kind === "ReplicaSet")
      reserve(requestsOf(pod.spec), 1);
  for (const { isDaemon, requests, surge } of demands) if (isDaemon) reserve(requests, 1 + surge);
  return { capacity: amountsOf(toResources(status.capacity)), free };
}

/** The node affinity of each PersistentVolume, in the form of a pod's. */
const volumeAffinities = (objects: TwinDraft): readonly PodSpec[] =>
  objects
    .of(persistentVolumes)
    .flatMap(({ spec }) => spec.nodeAffinity?.required ?? [])
    .map((required) => ({
      containers: [],
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
    }));

function quantitiesOf(amounts: Iterable<readonly [string, number]>): Readonly<Record<string, string>> {
  const format = (name: string, amount: number): string =>
    name === "cpu" ? formatMilli(amount) : formatBytes(amount);
  return Object.fromEntries([...amounts].map(([name, amount]) => [name, format(name, amount)]));
}

/** Edits the Nodes directly: a kubelet may not give itself every label, and a configuration has no disk size. */
function applyPool(twin: Twin, { role, machines, grown }: Pool): Twin {
  const sizes = quantitiesOf(grown);
  const { cpu, memory } = sizes;
  const stored = new TwinDraft(toStoredObjects(twin.objects.filter(({ kind }) => kind === "Node")));
  const objects = twin.objects.map((object) => {
    const machine = machines.find((candidate) => nameOf(candidate) === object.metadata.name);
    const status = stored.find(nodes, undefined, object.metadata.name)?.status;
    if (object.kind !== "Node" || machine === undefined || status === undefined) return object;
    const capacity = amountsOf(toResources(status.capacity));
    const allocatable = amountsOf(toResources(status.allocatable));
    const usable = quantitiesOf(
      [...grown].map(([name, amount]): [string, number] => [
        name,
        amount - (capacity.get(name) ?? 0) + (allocatable.get(name) ?? 0),
      ]),
    );
    return {
      ...object,
      metadata: { ...object.metadata, ...(role === "worker" && { labels: machine.labels }) },
      status: {
        ...status,
        capacity: { ...status.capacity, ...sizes },
        allocatable: { ...status.allocatable, ...usable },
      },
    };
  });
  const hardware = { ...(cpu !== undefined && { cpu }), ...(memory !== undefined && { memory }) };
  return {
    ...twin,
    objects,
    machines: twin.machines.map((machine) => (machine.role === role ? { ...machine, ...hardware } : machine)),
  };
}

function labelAssumptions(label: string, demands: readonly Demand[]): readonly Assumption[] {
  const [key = "", value = ""] = label.split("=");
  const message = `Nodes with the label ${label} are assumed to exist.`;
  const assumption: Assumption = { kind: "node-label", subject: label, message };
  const users = demands.filter(({ spec }) => {
    const values = requiredLabels(spec).get(key);
    return values !== undefined && (values.length === 0 || values.includes(value));
  });
  return users.length > 0 ? users.map(({ id }) => ({ ...assumption, workload: id })) : [assumption];
}

function countAssumption(count: number): Assumption {
  const reason =
    count < MAX_WORKERS
      ? "so that the pods still fit when one fails"
      : "the default limit, which may be too few";
  const message = `Tested on ${count} workers, ${reason}. Use --workers to set the number.`;
  return { kind: "cluster-size", subject: `${count} workers`, message };
}

function sizeAssumptions({ role, grown }: Pool): readonly Assumption[] {
  const subject = Object.entries(quantitiesOf(grown))
    .map(([name, quantity]) => `${quantity} ${name === "cpu" ? "CPUs" : name}`)
    .join(", ");
  const message = `Each ${role} is assumed to have ${subject}, so that the pods fit; --config sets the machines.`;
  return grown.size === 0 ? [] : [{ kind: "cluster-size", subject, message }];
}
