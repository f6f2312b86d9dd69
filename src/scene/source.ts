import type { Cluster } from "../sim/cluster/cluster";
import type { Micros } from "../sim/kernel/time";
import { recordsAt, type Records } from "./archive";
import { standingOf, type Standing } from "./standing";

/** Where kinds are recorded: the table, which is also the resource. */
const TABLES = {
  Deployment: "deployments",
  ReplicaSet: "replicaSets",
  StatefulSet: "statefulSets",
  DaemonSet: "daemonSets",
  Job: "jobs",
  Pod: "pods",
  ReplicationController: "replicationControllers",
  Service: "services",
  Node: "nodes",
  Ingress: "ingresses",
  IngressClass: "ingressClasses",
  Gateway: "gateways",
  NetworkPolicy: "networkPolicies",
  PersistentVolumeClaim: "persistentVolumeClaims",
  PersistentVolume: "persistentVolumes",
} as const;

/** As facts name the objects of a table. */
const resourceOf = (table: string): string =>
  table === TABLES.Gateway ? "gateways.gateway.networking.k8s.io" : table.toLowerCase();

/** What is looked at: a cluster as it stands, or as it was at an earlier time. */
export interface Source extends Records {
  readonly cluster: Cluster;
  readonly time: Micros;
  /** How the cluster stands as a whole; undefined for an earlier time, of which only records are known. */
  readonly standing: Standing | undefined;
}

/** `Deployment/default/web` as facts name it: `deployments/default/web`. */
export function subjectOf(kind: string, namespace: string, name: string): string {
  const table = Object.hasOwn(TABLES, kind) ? TABLES[kind as keyof typeof TABLES] : "";
  return `${resourceOf(table)}/${namespace}/${name}`;
}

export function sourceOfNow(cluster: Cluster): Source {
  const { recorded } = cluster;
  recorded.refresh();
  const tables = Object.values(TABLES).map((table) => [resourceOf(table), recorded[table]] as const);
  return {
    cluster,
    time: cluster.kernel.now,
    standing: standingOf(cluster),
    get: (subject) => {
      const slash = subject.indexOf("/");
      const table = tables.find(([name]) => name === subject.slice(0, slash))?.[1];
      return table?.get(subject.slice(slash + 1));
    },
    podByUid: (uid) => recorded.podByUid(uid),
    pods: () => [...recorded.pods.values()],
    nodes: () => [...recorded.nodes.values()],
    events: () => [...recorded.events.values()],
  };
}

/** Undefined for a time so long ago that it was forgotten. */
export function sourceOf(cluster: Cluster, at: Micros | undefined): Source | undefined {
  if (at === undefined) return sourceOfNow(cluster);
  const records = recordsAt(cluster, at);
  return records && { ...records, cluster, time: at, standing: undefined };
}
