import { expect, it } from "vitest";
import { firstPart } from "../../shared/text/path";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "./inspect";
import { leaderOf } from "../narration/path";

it("attributes each step of a new pod to the right component", () => {
  const world = new ClusterHarness({ masters: 3, workers: 1, workload: "none" });
  const station = new KubectlStation(world);
  station.run("create deployment shop --image=nginx:1.27");
  station.run("expose deployment shop --port=80 --type=LoadBalancer");
  world.run(40 * SECOND);
  const { cluster } = world;
  cluster.recorded.refresh();
  const of = (host: string, process: string) => inspect(cluster, { kind: "process", host, process }).activity;
  const leader = (process: string) => firstPart(leaderOf(cluster, process) ?? "");
  const shop: unknown = expect.stringContaining("shop");
  expect
    .soft(of(leader("kube-scheduler"), "kube-scheduler")?.last?.act)
    .toEqual(["placed", shop, "worker-1"]);
  for (const manager of ["kube-controller-manager", "cloud-controller-manager"]) {
    expect.soft(of(leader(manager), manager)?.last?.act[1]).toEqual(shop);
    const standby = leader(manager) === "master-1" ? "master-2" : "master-1";
    expect
      .soft(of(standby, manager))
      .toMatchObject({ state: [{ key: "stands-by" }], last: { act: ["started"] } });
  }
  expect.soft(of("worker-1", "containerd")?.last?.act).toEqual(["container-start", shop]);
  expect.soft(of("worker-1", "kubelet")?.last?.act[0]).toBe("reported");
  expect.soft(of("worker-1", "kube-proxy")?.last?.act[0]).toBe("rules");
  expect.soft(of("master-2", "etcd")?.last?.act[0]).toBe("stored");
  expect
    .soft(inspect(cluster, { kind: "host", host: "load-balancer" }).activity?.last?.act[0])
    .toBe("forwarded");

  const service = inspect(cluster, { kind: "service", id: "default/shop" });
  expect
    .soft(Object.fromEntries(service.relations ?? []))
    .toMatchObject({ selector: "app=shop", endpoints: shop });
  const pod = [...cluster.recorded.pods.values()].find(({ metadata }) => metadata.namespace === "default");
  expect
    .soft(inspect(cluster, { kind: "pod", uid: pod?.metadata.uid ?? "" }).relations)
    .toEqual([["owner", shop]]);

  cluster.apply({ type: "cut", a: "master-2", b: "*", direction: "both" });
  world.run(30 * SECOND);
  station.run("create configmap late");
  world.run(SECOND);
  expect.soft(of("master-1", "etcd")?.last?.ago).toBeLessThan(30 * SECOND);
  expect.soft(of("master-2", "etcd")?.last?.ago).toBeGreaterThan(30 * SECOND);

  cluster.kernel.network.hosts.get("worker-1")?.powerOff();
  expect(of("worker-1", "kubelet")?.state).toMatchObject([{ key: "no-power" }]);
});

it("reports a node's rules while kube-proxy runs, after it stops, and after a power cut", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 });
  const rules = () =>
    inspect(world.cluster, { kind: "process", host: "worker-1", process: "kube-proxy" }).rules;
  const services = [
    "default/kubernetes",
    "default/web",
    "kube-system/kube-dns",
    "kube-system/metrics-server",
  ];
  expect(rules()).toEqual({ services, isUpdated: true });
  world.do({ type: "stop-component", host: "worker-1", component: "kube-proxy" });
  world.run(40 * SECOND);
  expect(rules()).toEqual({ services, isUpdated: false });
  world.do({ type: "power-off", host: "worker-1" });
  expect(rules()).toEqual({ services: [], isUpdated: false });
});
