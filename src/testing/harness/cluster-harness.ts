import { Cluster, type ClusterOptions } from "../../cluster/cluster";
import type { ClusterConfig, Command, HttpRequestSpec } from "../../cluster/commands";
import type { WorkstationResponse } from "../../cluster/machines/workstation";
import { MS, SECOND } from "../../machine/kernel/time";

const DEFAULTS: ClusterConfig = { seed: 1, masters: 3, workers: 3, cloud: true, workload: "web", traffic: 0 };

/** A booted cluster with helper methods for tests. */
export class ClusterHarness {
  readonly cluster: Cluster;
  #requests = 0;

  constructor(config: Partial<ClusterConfig> = {}, options?: ClusterOptions) {
    this.cluster = new Cluster({ ...DEFAULTS, ...config }, options);
    this.cluster.boot();
  }

  get now(): number {
    return this.cluster.kernel.now;
  }

  /** Applies a command, and throws if it is rejected. */
  do(command: Command): void {
    const outcome = this.cluster.apply(command);
    if (!outcome.ok) throw new Error(outcome.error);
  }

  /** Advances virtual time by `us` microseconds, then refreshes `recorded`. */
  run(us: number): void {
    this.cluster.kernel.runUntil(this.now + us);
    this.cluster.recorded.refresh();
  }

  /** Runs until the condition holds. Throws an error with the seed after `limit` microseconds. */
  until(what: string, holds: () => boolean, limit = 600 * SECOND): void {
    const end = this.now + limit;
    while (!holds()) {
      if (this.now >= end)
        throw new Error(`seed ${this.cluster.config.seed}: not within ${limit / SECOND} s: ${what}`);
      this.run(50 * MS);
    }
  }

  /** Sends a request and runs the simulation until the response arrives. */
  request(spec: HttpRequestSpec): WorkstationResponse {
    let received: WorkstationResponse | undefined;
    const id = `test-${++this.#requests}`;
    this.cluster.onResponse(id, (a) => (received = a));
    this.do({ type: "http", id, request: spec });
    this.until(`an answer to ${spec.method} ${spec.path}`, () => received !== undefined, 80 * SECOND);
    return received as WorkstationResponse;
  }

  get(path: string): WorkstationResponse {
    return this.request({ method: "GET", path });
  }

  /** JSON merge patch. */
  patch(path: string, body: unknown): WorkstationResponse {
    const headers = { "content-type": "application/merge-patch+json" };
    return this.request({ method: "PATCH", path, headers, body });
  }

  scale(name: string, replicas: number): WorkstationResponse {
    return this.patch(`/apis/apps/v1/namespaces/default/deployments/${name}/scale`, { spec: { replicas } });
  }
}

/** One cluster for a file's cases that only read, or have their own namespace. The first call boots it. */
export function sharedCluster(
  config: Partial<ClusterConfig>,
  options?: ClusterOptions,
): () => ClusterHarness {
  let harness: ClusterHarness | undefined;
  return () => (harness ??= new ClusterHarness(config, options));
}
