import { expect, it } from "vitest";
import type { Pod } from "../../kubernetes/api/types";
import { milliValue } from "../../kubernetes/api/notation/quantity";
import { Invariants } from "./invariants/invariants";
import { Rng } from "../../machine/kernel/rng";
import { MS, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "./cluster-harness";

const PODS = "/api/v1/namespaces/default/pods";
const STRATEGIC = { "content-type": "application/strategic-merge-patch+json" };

function pods(world: ClusterHarness): Pod[] {
  return [...world.cluster.recorded.pods.values()].filter((p) => p.metadata.labels?.["app"] === "sized");
}

/** True if the pod has its desired resources or reports why not. */
function isSettled({ spec, status }: Pod): boolean {
  const containerStatus = status.containerStatuses?.[0];
  if (containerStatus?.state?.running === undefined) return false;
  const pending = status.conditions?.some(({ type }) => type === "PodResizePending") === true;
  const wants = spec.containers[0]?.resources?.requests?.["cpu"];
  const has = containerStatus.resources?.requests?.["cpu"];
  return has === containerStatus.allocatedResources?.["cpu"] && pending === (has !== wants);
}

it.each([1, 2, 3])("resizes during faults all settle without overcommitting a node (seed %i)", (seed) => {
  const rng = new Rng(seed, "resizes");
  const world = new ClusterHarness({ seed, masters: 1, workers: 2 });
  const requests = { cpu: "200m", memory: "64Mi" };
  const template = {
    metadata: { labels: { app: "sized" } },
    spec: { containers: [{ name: "c", image: "kubarium/web:1.0", resources: { requests } }] },
  };
  const spec = { replicas: 8, selector: { matchLabels: { app: "sized" } }, template };
  const path = "/apis/apps/v1/namespaces/default/deployments";
  world.request({ method: "POST", path, body: { metadata: { name: "sized" }, spec } });
  world.until("all run", () => pods(world).filter(isSettled).length === 8);
  const invariants = new Invariants(world.cluster);
  let count = 0;
  const watch = (us: number): void => {
    for (const end = world.now + us; world.now < end; world.run(50 * MS)) invariants.check();
  };
  while (count < 60) {
    const pod = rng.pick(pods(world));
    const cpu = `${rng.pick([100, 1000, 2500, 3500, 9000])}m`;
    const body = { spec: { containers: [{ name: "c", resources: { requests: { cpu } } }] } };
    const request = {
      method: "PATCH",
      path: `${PODS}/${pod.metadata.name}/resize`,
      headers: STRATEGIC,
      body,
    } as const;
    world.cluster.apply({ type: "http", id: `resize-${seed}-${count++}`, request });
    const host = rng.pick(["worker-1", "worker-2"]);
    const process = rng.pick(["kubelet", "containerd"]);
    if (rng.below(5) === 0) world.cluster.apply({ type: "crash-process", host, process });
    if (rng.below(20) === 0) {
      world.cluster.apply({ type: "power-off", host });
      watch(3 * SECOND);
      world.cluster.apply({ type: "power-on", host });
    }
    watch(rng.between(100, 4000) * MS);
  }
  world.until("all have settled", () => pods(world).length === 8 && pods(world).every(isSettled));
  invariants.check();
  expect(invariants.violations).toEqual([]);
  for (const node of world.cluster.recorded.nodes.values()) {
    const held = pods(world).filter((p) => p.spec.nodeName === node.metadata.name);
    const sum = held.reduce(
      (all, p) => all + milliValue(p.status.containerStatuses?.[0]?.allocatedResources?.["cpu"] ?? "0"),
      0,
    );
    expect(sum).toBeLessThanOrEqual(milliValue(String(node.status.allocatable?.["cpu"])));
  }
});

it("a downsize frees capacity for a pending pod, and a deferred upsize reserves capacity", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 });
  const create = (name: string, cpu: string): void => {
    const containers = [{ name: "c", image: "kubarium/web:1.0", resources: { requests: { cpu } } }];
    world.request({ method: "POST", path: PODS, body: { metadata: { name }, spec: { containers } } });
  };
  const resize = (name: string, cpu: string): void => {
    const body = { spec: { containers: [{ name: "c", resources: { requests: { cpu } } }] } };
    world.request({ method: "PATCH", path: `${PODS}/${name}/resize`, headers: STRATEGIC, body });
  };
  const phase = (name: string) => world.cluster.recorded.pods.get(`default/${name}`)?.status.phase;
  create("a", "2500m");
  world.until("a runs", () => phase("a") === "Running");
  create("b", "2");
  world.run(10 * SECOND);
  expect(phase("b")).toBe("Pending");
  resize("a", "1");
  world.until("b runs", () => phase("b") === "Running", 10 * SECOND);
  // The resize of `a` does not fit yet, and no other pod gets the capacity while it is deferred.
  resize("a", "2500m");
  create("c", "500m");
  world.run(20 * SECOND);
  expect(phase("c")).toBe("Pending");
  resize("a", "1");
  world.until("c runs", () => phase("c") === "Running", 10 * SECOND);
});
