/** Answers the query of the Loops view. */
import { controllerOf, findCondition, isDeleting, objectKey } from "../../kubernetes/api/objects/meta";
import { findNew } from "../../kubernetes/controllers/deployment/replica-sets";
import { CONTROLLERS } from "../../kubernetes/controllers/table";
import type { Cluster } from "../../cluster/cluster";
import { podProblem } from "../../cluster/diagnosis/pod";
import { updateArchive } from "../inspection/archive";
import { storedAt, type StoredObjects } from "../objects/stored";
import { blockedBy, reconcilerAt, runAt, type LoopSpec } from "./reconciler";
import { recordsOf } from "./records";
import type { BlockedReason, LoopKind, LoopsQuery, LoopsView, ReconcilerView } from "./types";
import { hasKind, isHeadless, workloadIn, type Workload } from "./workload";

const MAX_WORKERS = 4;
const CUSTOM = "custom/";

/** The loop that reconciles each kind of workload. Its controller is named after the kind. */
const WORKLOAD_LOOPS: ReadonlyMap<string, LoopKind> = new Map([
  ["Deployment", "deployment"],
  ["ReplicaSet", "replicaset"],
  ["ReplicationController", "replicaset"],
  ["StatefulSet", "statefulset"],
  ["DaemonSet", "daemonset"],
  ["Job", "job"],
]);

const controller = (kind: LoopKind, name: string, more?: Partial<LoopSpec>): LoopSpec => ({
  kind,
  name,
  controller: name,
  ...more,
});

/** The problem of a pod that the workload's controller waits for. A pod that has ended is replaced instead. */
function podFailureOf({ object, replicaSets, pods }: Workload): BlockedReason | undefined {
  const owner = hasKind(object, "Deployment") ? findNew(object, replicaSets) : object;
  for (const pod of pods) {
    const problem = !isDeleting(pod) && controllerOf(pod)?.uid === owner?.metadata.uid && podProblem(pod);
    if (problem && problem.cause !== "failed") return blockedBy("pod-not-ready", problem);
  }
  return undefined;
}

/** The loops of kube-controller-manager. */
function controllerSpecs(workload: Workload): LoopSpec[] {
  const { kind, key, object, owners, autoscaler, service } = workload;
  const loop = WORKLOAD_LOOPS.get(kind);
  const ended = hasKind(object, "Job") ? findCondition(object.status.conditions, "Failed") : undefined;
  const failure = ended?.status === "True" ? blockedBy("failed", ended) : undefined;
  const podFailure = (): BlockedReason | undefined => podFailureOf(workload);
  return [
    autoscaler &&
      controller("autoscaler", "horizontal-pod-autoscaler-controller", { key: objectKey(autoscaler) }),
    loop && controller(loop, `${kind.toLowerCase()}-controller`, { key, podFailure, failure }),
    loop === "deployment" && controller("replicaset", "replicaset-controller", { owners }),
    service && controller("endpointslice", "endpointslice-controller", { key: objectKey(service) }),
    controller("node", "node-lifecycle-controller"),
    controller("serviceaccount", "serviceaccount-controller"),
  ].flatMap((spec) => spec || []);
}

function workerSpec(kind: "kubelet" | "kube-proxy", node: string, more: Partial<LoopSpec>): LoopSpec {
  const id = `${kind}/${node}`;
  return { kind, id, name: id, process: `${node}/${kind}`, ...more };
}

/** Users' controllers that have run, and whose Deployment or pod still exists. */
function customSpecs({ loopLog }: Cluster, stored: StoredObjects, time: number): LoopSpec[] {
  return [...(loopLog?.runs.keys() ?? [])].flatMap((name): LoopSpec | [] => {
    if (!name.startsWith(CUSTOM) || !runAt(loopLog, name, time)) return [];
    const key = name.slice(CUSTOM.length);
    const exists = stored.has(`deployments/${key}`) || stored.has(`pods/${key}`);
    return exists ? { kind: "custom", id: CUSTOM + key.replace(/^default\//, ""), name } : [];
  });
}

/** The workers that have a Node. While none has one, as in an empty cluster, the machines. */
function workersOf(cluster: Cluster, { nodes }: Workload): string[] {
  const { hosts } = cluster.kernel.network;
  const machines = [...hosts.values()].filter(({ kind }) => kind === "worker").map(({ name }) => name);
  const registered = nodes
    .map(({ metadata }) => metadata.name)
    .filter((name) => hosts.get(name)?.kind !== "master");
  const indexOf = (name: string): number => hosts.get(name)?.index ?? Number.MAX_SAFE_INTEGER;
  return (registered.length > 0 ? registered : machines).sort((a, b) => indexOf(a) - indexOf(b));
}

/** Each worker's loops. Prefers narrated workers, then those with something to report, then those that run a pod. */
function workerLoops(
  cluster: Cluster,
  workload: Workload,
  time: number,
  narrated: ReadonlySet<string>,
): Pick<LoopsView, "loops" | "workers" | "otherWorkers"> {
  const { owners, service, pods } = workload;
  const narratedHosts = new Set([...narrated].map((id) => id.split("/", 1)[0]));
  for (const { metadata, spec } of pods) if (narrated.has(metadata.uid)) narratedHosts.add(spec.nodeName);
  const all = workersOf(cluster, workload).map((name) => {
    const kubelet = reconcilerAt(cluster.loopLog, workerSpec("kubelet", name, { owners }), time);
    const spec =
      service && !isHeadless(service) && workerSpec("kube-proxy", name, { key: objectKey(service) });
    const proxy = spec ? reconcilerAt(cluster.loopLog, spec, time) : undefined;
    // Every kube-proxy works after each change, so only a stopped one singles out its worker.
    const isNotable =
      kubelet.state !== "settled" || kubelet.isDisconnected === true || proxy?.state === "stopped";
    const rank = 4 * Number(narratedHosts.has(name)) + 2 * Number(isNotable) + (kubelet.desired ? 1 : 0);
    return { name, kubelet, proxy, rank };
  });
  const chosen = new Set(all.toSorted((a, b) => b.rank - a.rank).slice(0, MAX_WORKERS));
  const drawn = all.filter((one) => chosen.has(one));
  const loops: ReconcilerView[] = [
    ...drawn.map(({ kubelet }) => kubelet),
    ...drawn.flatMap(({ proxy }) => proxy ?? []),
  ];
  return { loops, workers: drawn.map(({ name }) => name), otherWorkers: all.length - drawn.length };
}

export function loopsOf(cluster: Cluster, query: LoopsQuery): LoopsView {
  const { loopLog: log, kernel, config } = cluster;
  const time = Math.min(query.at ?? kernel.now, kernel.now);
  const head = { time, workload: query.workload };
  const stored = time < (log?.since ?? 0) ? undefined : storedAt(cluster, time);
  if (!stored)
    return {
      ...head,
      records: [],
      loops: [],
      otherControllers: 0,
      workers: [],
      otherWorkers: 0,
      forgotten: true,
    };
  updateArchive(cluster);
  const workload = workloadIn(cluster, stored, query.workload, time);
  const narrated = new Set(query.narratedIds);
  const read = (spec: LoopSpec): ReconcilerView => reconcilerAt(log, spec, time);
  const controllers = controllerSpecs(workload).map(read);
  const { loops, ...workers } = workerLoops(cluster, workload, time, narrated);
  return {
    ...head,
    records: recordsOf(cluster, workload, time, narrated),
    loops: [
      ...controllers,
      read({ kind: "scheduler", name: `scheduler/${workload.schedulerName}`, owners: workload.owners }),
      ...(config.cloud ? [read(controller("cloud", "service-lb-controller"))] : []),
      ...loops,
      ...customSpecs(cluster, stored, time).map(read),
    ],
    otherControllers: CONTROLLERS.length - controllers.length,
    ...workers,
  };
}
