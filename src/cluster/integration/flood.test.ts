import { expect, it } from "vitest";
import type { ApiResponse } from "../../shared/http/http";
import { leases } from "../../kubernetes/api/kinds/lease";
import { nodes } from "../../kubernetes/api/kinds/node";
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import { parseTime } from "../../shared/time/time";
import type { Node } from "../../kubernetes/api/types";
import type { ApiServerView } from "../../kubernetes/apiserver/view";
import type { Exchange } from "../../machine/kernel/connection";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { MS, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

/** The number of requests sent at once in each interval. */
const BURST = 500;
const INTERVAL = 250 * MS;

/** A client that repeats one request without waiting for responses. */
class Flood {
  readonly statusCounts = new Map<number, number>();
  readonly #ip: string;

  constructor(ip: string) {
    this.#ip = ip;
  }

  *run(process: Process): Task {
    const identity = { commonName: "busy", organizations: [] };
    const connection = process.connect(this.#ip, 6443, { identity });
    const request = {
      method: "GET",
      path: "/api/v1/namespaces/default",
      query: {},
      headers: {},
      body: undefined,
    };
    for (;;) {
      for (let i = 0; i < BURST; i++) process.spawn("call", this.#count(connection.start(request)));
      yield INTERVAL;
    }
  }

  *#count({ response }: Exchange): Task {
    const result = yield* response;
    const status = result.ok ? (result.value as ApiResponse).status : 0;
    this.statusCounts.set(status, (this.statusCounts.get(status) ?? 0) + 1);
  }
}

const isReady = (node: Node) => conditionHolds(node.status.conditions, "Ready");

it("lets kubelets renew their leases while a client floods the API server", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });
  const role = {
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRoleBinding",
    metadata: { name: "busy" },
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "cluster-admin" },
    subjects: [{ kind: "User", name: "busy", apiGroup: "rbac.authorization.k8s.io" }],
  };
  world.request({
    method: "POST",
    path: "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
    body: role,
  });
  const { network } = world.cluster.kernel;
  const master = network.host("master-1");
  const flood = new Flood(master.ip);
  const view = master.processes.get("kube-apiserver")?.view as ApiServerView;
  const ready = () => view.list(nodes).filter((node) => isReady(node)).length;
  world.until("ready nodes", () => ready() === 3);
  network.host("workstation").start("flood", (process) => flood.run(process));
  const overdue: string[] = [];
  for (let second = 0; second < 20; second++) {
    world.run(1 * SECOND);
    for (const node of view.list(nodes)) {
      if (!isReady(node)) overdue.push(`${node.metadata.name} is not ready`);
      const renewed = view.find(leases, "kube-node-lease", node.metadata.name)?.spec.renewTime;
      const age = world.now - (parseTime(renewed ?? "") ?? 0);
      if (age > 15 * SECOND) overdue.push(`${node.metadata.name}'s lease is ${age / SECOND} s old`);
    }
  }
  expect(overdue).toEqual([]);
  expect(flood.statusCounts.get(429)).toBeGreaterThan(100);
  expect(flood.statusCounts.get(200)).toBeGreaterThan(100);
  expect([...flood.statusCounts.keys()].toSorted((a, b) => a - b)).toEqual([200, 429]);
});
