import { isRecord } from "../../../shared/data/record";
import type { ApiList, Node } from "../../api/types";
import { markControlPlane, policyAgentAccess, workloadRequests } from "./addons";
import type { Cluster } from "../cluster";
import type { HttpRequestSpec } from "../commands";
import { kubeadmConfig } from "./kubeadm-config";
import { kubeProxy } from "./proxy-addon";
import { defaultClusterNetwork } from "../topology";
import type { WorkstationResponse } from "../machines/workstation";
import { SECOND } from "../../kernel/time";

const RETRY_DELAY = 1 * SECOND;

/** Marks kubeadm's requests out of band, because a user agent would also change the objects' field managers. */
const kubeadmBodies = new WeakSet<object>();

function asKubeadm(requests: readonly HttpRequestSpec[]): readonly HttpRequestSpec[] {
  for (const { body } of requests) if (isRecord(body)) kubeadmBodies.add(body);
  return requests;
}

/** The client name shown for an installation request. */
export const installerOf = (body: unknown): string =>
  isRecord(body) && kubeadmBodies.has(body) ? "kubeadm" : "installer";

/** Sets up a new cluster: waits for the API server, then installs DNS and the initial workload, in order. */
export class Installer {
  readonly #cluster: Cluster;
  /** Requests that prepare the nodes before any workload runs. */
  readonly #nodeSetup: readonly HttpRequestSpec[];
  readonly #workloads: readonly HttpRequestSpec[];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const masters = cluster.machines.masters.map(({ name }) => markControlPlane(name));
    const network = defaultClusterNetwork(cluster.config.workers);
    this.#nodeSetup = [...policyAgentAccess(), ...asKubeadm([...kubeProxy(network), ...masters])];
    this.#workloads = [...workloadRequests(cluster.config), ...asKubeadm(kubeadmConfig(network))];
  }

  begin(): void {
    const { kernel } = this.#cluster;
    kernel.schedule(RETRY_DELAY, (i: Installer) => i.#waitForApi(), this as Installer, true);
  }

  #waitForApi(): void {
    this.#cluster.submit({ method: "GET", path: "/readyz" }, (response) => {
      if (response.status === 200) this.#prepareNodes();
      else this.#retryLater(() => this.#waitForApi());
    });
  }

  /** Waits for all nodes before installing workloads, so that pods do not crowd onto the first. */
  #waitForNodes(): void {
    this.#cluster.submit({ method: "GET", path: "/api/v1/nodes" }, (response) => {
      const { masters, workers } = this.#cluster.config;
      if (response.status === 200 && readyNodes(response.body as ApiList<Node>) >= masters + workers)
        this.#install();
      else this.#retryLater(() => this.#waitForNodes());
    });
  }

  #prepareNodes(): void {
    this.#sendAll(this.#nodeSetup, () => this.#waitForNodes());
  }

  #install(): void {
    this.#sendAll(this.#workloads, () => {});
  }

  /** Sends requests one after another, each until it succeeds. */
  #sendAll(requests: readonly HttpRequestSpec[], then: () => void): void {
    const [request, ...rest] = requests;
    if (request === undefined) {
      then();
      return;
    }
    this.#cluster.submit(request, (response) => {
      if (succeeded(response)) this.#sendAll(rest, then);
      else this.#retryLater(() => this.#sendAll(requests, then));
    });
  }

  #retryLater(act: () => void): void {
    this.#cluster.kernel.schedule(RETRY_DELAY, act, undefined, true);
  }
}

/** 409 counts as success: an earlier attempt took effect, but its response came too late. */
function succeeded(response: WorkstationResponse): boolean {
  return (response.status >= 200 && response.status < 300) || response.status === 409;
}

/** Counts the nodes that are Ready and have lost their startup taints. */
function readyNodes(list: ApiList<Node>): number {
  const ready = (n: Node): boolean =>
    n.status.conditions?.some((c) => c.type === "Ready" && c.status === "True") === true &&
    (n.spec.taints ?? []).every((t) => t.key === "node-role.kubernetes.io/control-plane");
  return list.items.filter(ready).length;
}
