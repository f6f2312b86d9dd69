import { expect, it } from "vitest";
import { PORTS } from "../../shared/kubernetes/ports";
import { idle, serving, createTestNetwork as hosts } from "../../machine/kernel/test-network";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { KubectlStation } from "../../testing/harness/kubectl";
import { messageView } from "./message-view";

it("classifies only user requests and their responses as traffic", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2, traffic: 2 });
  const { trace } = world.cluster.kernel;
  const ends = { traffic: new Set<boolean>(), call: new Set<boolean>() };
  for (let second = 0, seen = trace.messageCount; second < 30; second++, seen = trace.messageCount) {
    world.run(SECOND);
    for (const message of trace.messagesSince(seen)) {
      const view = messageView(message);
      if (view?.shape !== "traffic" && view?.shape !== "call") continue;
      ends[view.shape].add(view.from === "users/users" || view.to === "users/users");
    }
  }
  expect([...ends.traffic]).toEqual([true]);
  expect([...ends.call]).toEqual([false]);
});

it("lists the node whose rules translate a Service address, and none for a pod's address", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, traffic: 2 });
  const station = new KubectlStation(world);
  station.run("run client --image=busybox -- sleep 3600");
  world.run(20 * SECOND);
  const { kernel, recorded } = world.cluster;
  const viaOf = (act: () => unknown, client: string): string[] => {
    const seen = kernel.trace.messageCount;
    act();
    const views = kernel.trace.messagesSince(seen).flatMap((message) => messageView(message) ?? []);
    const own = views.filter(
      ({ from, to }) => `${from} ${to}`.includes(client) && `${from} ${to}`.includes("/web-"),
    );
    return [...new Set(own.map(({ via }) => via.filter((host) => host !== "cloud").join()))];
  };
  const get = (address: string) => () => station.run(`exec client -- wget -qO- ${address}`);
  recorded.refresh();
  const pod = [...recorded.pods.values()].find(({ metadata }) => metadata.name.startsWith("web-"));
  expect(viaOf(() => world.run(2 * SECOND), "users/")).toEqual(["worker-1"]);
  expect(viaOf(get("web"), "/client/")).toEqual(["worker-1"]);
  expect(viaOf(get(`${pod?.status.podIP}:8080`), "/client/")).toEqual([""]);
});

it.each([
  ["labels a request to an application with its port", "web-1/web", 8080, "request · port 8080"],
  ["does not label an app on port 2379 as etcd", "web-1/db", PORTS.etcd.port, "request · port 2379"],
  ["labels a request to a component with its name", "kubelet", PORTS.kubelet.port, "request · kubelet"],
])("%s", (_what, name, port, label) => {
  const { kernel, a, b } = hosts();
  b.start(
    name,
    serving(port, (exchange) => exchange.respond({ status: 200, headers: {}, body: "" })),
  );
  const request = { method: "GET", path: "/", query: {}, headers: {}, body: undefined };
  kernel.external(() => void idle(a).connect(b.ip, port).start(request));
  kernel.runUntil(SECOND);
  const [first] = kernel.trace.messagesSince(0).map(messageView);
  expect(first).toMatchObject({ shape: "call", label });
});

it("labels the tokens of a write from its fields, and quotes no secret value", () => {
  const world = new ClusterHarness({ masters: 3, workers: 1 });
  const station = new KubectlStation(world);
  const { trace } = world.cluster.kernel;
  const seen = trace.messageCount;
  station.run("create secret generic db --from-literal=password=hunter2");
  station.run("scale deployment web --replicas=4");
  world.run(SECOND);
  const tokens = trace.messagesSince(seen).flatMap((message) => messageView(message)?.token ?? []);
  expect(tokens).toEqual(
    expect.arrayContaining([
      { kind: "write", label: { key: "create", name: "Secret" } },
      { kind: "write", label: { key: "field", field: "replicas", value: "4" } },
      { kind: "store" },
      { kind: "replicate" },
      { kind: "watch", label: { key: "name", name: "Deployment" } },
      { kind: "write", label: { key: "field", field: "node", value: "worker-1" } },
    ]),
  );
  expect(JSON.stringify(tokens)).not.toMatch(/hunter2|aHVudGVyMg/);
});
