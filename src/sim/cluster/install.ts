import { isRecord } from "../../shared/record";
import type { ApiList, Node } from "../api/types";
import { markControlPlane, policyAgentAccess, workloadRequests } from "./addons";
import type { Cluster } from "./cluster";
import type { HttpRequestSpec } from "./commands";
import { kubeadmConfig } from "./kubeadm-config";
import { kubeProxy } from "./proxy-addon";
import { usualNetwork } from "./topology";
import type { Answer } from "./workstation";
import { SECOND } from "../kernel/time";

const RETRY = 1 * SECOND;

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
export class Install {
  readonly #cluster: Cluster;
  /** Requests that prepare the nodes before any workload runs. */
  readonly #first: readonly HttpRequestSpec[];
  readonly #workloads: readonly HttpRequestSpec[];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const masters = cluster.machines.masters.map(({ name }) => markControlPlane(name));
    const network = usualNetwork(cluster.config.workers);
    this.#first = [...policyAgentAccess(), ...asKubeadm([...kubeProxy(network), ...masters])];
    this.#workloads = [...workloadRequests(cluster.config), ...asKubeadm(kubeadmConfig(network))];
  }

  begin(): void {
    const { kernel } = this.#cluster;
    kernel.schedule(RETRY, (i: Install) => i.#wait(), this as Install, true);
  }

  #wait(): void {
    this.#cluster.submit({ method: "GET", path: "/readyz" }, (answer) => {
      if (answer.status === 200) this.#prepareNodes();
      else this.#later(() => this.#wait());
    });
  }

  /** Waits for all nodes before installing workloads, so that pods do not crowd onto the first. */
  #waitForNodes(): void {
    this.#cluster.submit({ method: "GET", path: "/api/v1/nodes" }, (answer) => {
      const { masters, workers } = this.#cluster.config;
      if (answer.status === 200 && readyNodes(answer.body as ApiList<Node>) >= masters + workers)
        this.#install();
      else this.#later(() => this.#waitForNodes());
    });
  }

  #prepareNodes(): void {
    this.#perform(this.#first, () => this.#waitForNodes());
  }

  #install(): void {
    this.#perform(this.#workloads, () => {});
  }

  /** Sends requests one after another, each until it succeeds. */
  #perform(requests: readonly HttpRequestSpec[], then: () => void): void {
    const [request, ...rest] = requests;
    if (request === undefined) {
      then();
      return;
    }
    this.#cluster.submit(request, (answer) => {
      if (done(answer)) this.#perform(rest, then);
      else this.#later(() => this.#perform(requests, then));
    });
  }

  #later(act: () => void): void {
    this.#cluster.kernel.schedule(RETRY, act, undefined, true);
  }
}

/** 409 counts as success: an earlier attempt took effect, but its response came too late. */
function done(answer: Answer): boolean {
  return (answer.status >= 200 && answer.status < 300) || answer.status === 409;
}

/** Counts the nodes that are Ready and have lost their startup taints. */
function readyNodes(list: ApiList<Node>): number {
  const ready = (n: Node): boolean =>
    n.status.conditions?.some((c) => c.type === "Ready" && c.status === "True") === true &&
    (n.spec.taints ?? []).every((t) => t.key === "node-role.kubernetes.io/control-plane");
  return list.items.filter(ready).length;
}
