import { Cluster } from "../../engine/lazy/whole";
import type { ClusterConfig, HttpRequestSpec } from "../../cluster/commands";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";

const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

/** Returns a config that by default has no initial workload and no traffic. */
export function config(of: Partial<ClusterConfig>): ClusterConfig {
  return { seed: 1, masters: 3, workers: 3, cloud: true, workload: "none", traffic: 0, ...of };
}

/** Boots a cluster until all nodes are Ready. */
export function bootBenchCluster(of: ClusterConfig): Cluster {
  const cluster = new Cluster(of);
  const nodes = of.masters + of.workers;
  const ready = (): boolean => cluster.recorded.nodesReady() >= nodes;
  runUntil(cluster, 900 * SECOND, `${nodes} nodes are Ready`, ready, 1 * SECOND);
  return cluster;
}

/** Advances in small steps until the condition holds. Throws after `limit`. */
export function runUntil(
  cluster: Cluster,
  limit: Micros,
  what: string,
  reached: () => boolean,
  step: Micros = 100 * MS,
): void {
  const { kernel } = cluster;
  const end = kernel.now + limit;
  while (!reached()) {
    if (kernel.now >= end)
      throw new Error(`timed out after ${limit / SECOND} virtual seconds waiting until ${what}`);
    kernel.runUntil(kernel.now + step);
  }
}

/** Sends a request as the operator and waits for the response. Throws unless it is 2xx. */
export function request(cluster: Cluster, spec: HttpRequestSpec): void {
  const id = `bench-${cluster.kernel.now}`;
  const statuses: number[] = [];
  cluster.onResponse(id, (response) => statuses.push(response.status));
  const applied = cluster.apply({ type: "http", id, request: spec });
  if (!applied.ok) throw new Error(applied.error);
  runUntil(cluster, 120 * SECOND, `${spec.method} ${spec.path} is answered`, () => statuses.length > 0);
  const status = statuses[0] ?? 0;
  if (status < 200 || status > 299) throw new Error(`${spec.method} ${spec.path}: ${status}`);
}

/** Creates a Deployment of web servers. */
export function createDeployment(cluster: Cluster, name: string, replicas: number): void {
  const labels = { app: name };
  const resources = { requests: { cpu: "100m", memory: "128Mi" } };
  const container = { name: "web", image: "kubarium/web:1.0", resources };
  request(cluster, {
    method: "POST",
    path: DEPLOYMENTS,
    headers: { "content-type": "application/json" },
    body: {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name, namespace: "default" },
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [container] } },
      },
    },
  });
}

export function scaleDeployment(cluster: Cluster, name: string, replicas: number): void {
  request(cluster, {
    method: "PATCH",
    path: `${DEPLOYMENTS}/${name}`,
    headers: { "content-type": "application/merge-patch+json" },
    body: { spec: { replicas } },
  });
}

/** Runs until a Deployment has exactly this many replicas, all ready. */
export function untilReady(cluster: Cluster, name: string, replicas: number): void {
  const { recorded } = cluster;
  runUntil(cluster, 1200 * SECOND, `${name} has ${replicas} ready replicas`, () => {
    recorded.refresh();
    const status = recorded.deployments.get(`default/${name}`)?.status;
    return (status?.readyReplicas ?? 0) === replicas && (status?.replicas ?? 0) === replicas;
  });
}
