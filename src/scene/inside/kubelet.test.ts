import { expect, it } from "vitest";
import { Rng } from "../../machine/kernel/rng";
import { MS, SECOND } from "../../machine/kernel/time";
import { containerdView } from "../../kubernetes/node/runtime/containerd";
import { performRandomAction } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { lookInside } from "./inside";

const PODS = "/api/v1/namespaces/default/pods";

function inside(world: ClusterHarness, host = "worker-1", round?: number, at?: number) {
  const view = lookInside(world.cluster, { component: "kubelet", host, round, at });
  if (view?.picture.kind !== "kubelet") throw new Error("no kubelet");
  const { sync } = view.picture;
  const held = sync?.steps.find(({ state }) => state !== "done");
  return { ...view, ...view.picture, ...sync, held, ids: sync?.steps.map(({ id }) => id).join(" ") };
}

function bind(world: ClusterHarness, name: string, container: object = {}, spec: object = {}) {
  const containers = [{ name: "main", image: "nginx", ...container }];
  world.request({
    method: "POST",
    path: PODS,
    body: { metadata: { name }, spec: { nodeName: "worker-1", containers, ...spec } },
  });
}

function after(world: ClusterHarness, seconds: number) {
  world.run(seconds * SECOND);
  return inside(world);
}

it("shows a new pod's whole startup as one stop, before kube-proxy's", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  world.scale("web", 4);
  world.run(15 * SECOND);
  const { trail } = lookInside(world.cluster, { component: "kubelet", withTrail: true })!;
  const stops = trail.filter(({ component }) => component === "kubelet" || component === "kube-proxy");
  expect(stops.map(({ component }) => component)).toEqual(["kubelet", "kube-proxy"]);
  expect(inside(world, stops[0]?.host, stops[0]?.round)).toMatchObject({
    ids: "volumes sandbox image container probes",
    held: undefined,
    round: { state: "ended" },
    before: { ip: undefined },
    after: { containers: [{ state: "running" }] },
    report: { state: "done", isReady: true },
  });
});

it("shows a pull, a restart, a back-off and a stop", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  bind(world, "one");
  for (let i = 0; i < 100 && !inside(world).after?.containers[0]?.pulled; i++) world.run(100 * MS);
  const pulling = inside(world);
  expect(pulling.held).toMatchObject({ id: "image", state: "waiting", what: "nginx" });
  expect(after(world, 30).held).toBeUndefined();
  expect(inside(world, "worker-1", pulling.round?.id, pulling.time).steps).toEqual(pulling.steps);
  world.do({ type: "crash-container", namespace: "default", pod: "one" });
  expect(after(world, 5)).toMatchObject({ why: "exit", cause: "Error, exit 137", held: undefined });
  world.do({ type: "crash-container", namespace: "default", pod: "one" });
  expect(after(world, 3).held).toMatchObject({ id: "backoff", left: expect.any(Number) });
  expect(after(world, 20).report).toMatchObject({ state: "done", isReady: true });
  world.request({ method: "DELETE", path: `${PODS}/one` });
  expect(after(world, 10)).toMatchObject({
    why: "deleted",
    ids: "signal teardown",
    after: { ip: undefined },
    report: { state: "deleted" },
  });
});

it("shows why a pod cannot run or its status cannot be reported", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  bind(world, "large", { resources: { requests: { cpu: "100" } } });
  expect(after(world, 1)).toMatchObject({
    held: { id: "admit", reason: "OutOfcpu" },
    report: { state: "done" },
  });
  bind(world, "typo", { image: "ngnix" });
  expect(after(world, 6).held).toMatchObject({ id: "image", state: "failed" });
  bind(
    world,
    "files",
    { volumeMounts: [{ name: "v", mountPath: "/v" }] },
    { volumes: [{ name: "v", configMap: { name: "none" } }] },
  );
  expect(after(world, 3).held).toMatchObject({
    id: "volumes",
    message: expect.stringContaining("not found"),
  });
  world.do({ type: "crash-process", host: "worker-1", process: "containerd" });
  bind(world, "late");
  expect(after(world, 1)).toMatchObject({ isRuntimeDown: true, held: { id: "runtime" } });
  expect(inside(world).running.some(({ containers }) => containers > 0)).toBe(true);
  world.do({ type: "cut", a: "worker-1", b: "*", direction: "both" });
  expect(after(world, 200)).toMatchObject({ report: { state: "failed" }, lease: { isLate: true } });
});

itSampled([1], [2])("agrees with containerd in random run %i", (seed) => {
  const world = new ClusterHarness({ seed }, { rounds: true });
  const rng = new Rng(seed, "visits");
  for (let step = 0; step < 20; step++) {
    performRandomAction(world.cluster, rng);
    world.run(3 * SECOND);
    for (const host of world.cluster.kernel.network.hosts.values()) {
      const pods = containerdView(host.processes.get("containerd"))?.pods();
      if (!pods) continue;
      const { running, uid, rounds } = inside(world, host.name);
      const real = pods.filter((pod) => pod.uid !== uid && pod.sandboxes[0]?.state === "READY");
      expect(new Set(running.map((pod) => pod.uid))).toEqual(new Set(real.map((pod) => pod.uid)));
      const ready = rounds
        .map(({ id }) => inside(world, host.name, id))
        .filter(({ why, report }) => why === "bound" && report?.state === "done" && report.isReady);
      expect(ready.filter((one) => one.held ?? one.after?.ip === undefined)).toEqual([]);
    }
  }
});
