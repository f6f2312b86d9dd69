import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import { SceneBuilder } from "../scene-builder";

it("captions an empty Service, user failures and recovery once, and nothing on deletion", () => {
  const world = new ClusterHarness({ masters: 1 });
  const builder = new SceneBuilder(world.cluster);
  const told = () =>
    builder
      .snapshot()
      .captions.map(({ key }) => key)
      .filter((key) => key.startsWith("service-"));
  const path = "/api/v1/namespaces/default/services/web";
  const select = (app: string) => {
    const headers = { "content-type": "application/merge-patch+json" };
    world.request({ method: "PATCH", path, headers, body: { spec: { selector: { app } } } });
    world.run(10 * SECOND);
  };
  const before = told().length;
  const web = () => builder.snapshot().services["default/web"];
  expect(web()?.matchesNoPod).toBeUndefined();
  select("wbe");
  expect(web()?.matchesNoPod).toBe(true);
  expect(told().slice(before)).toEqual(["service-empty"]);
  const empty = builder.snapshot().captions.findLast(({ key }) => key === "service-empty");
  expect(empty?.compared).toMatchObject({ by: "endpointslice-controller", key: "default/web" });
  expect(inspect(world.cluster, { kind: "host", host: "users" }).why.reasons[0]).toMatchObject({
    key: "selects-none",
    values: { selector: "app=wbe" },
  });
  select("web");
  expect(told().slice(before)).toEqual(["service-empty", "service-served"]);
  world.request({ method: "DELETE", path });
  world.run(10 * SECOND);
  expect(told().slice(before)).toEqual(["service-empty", "service-served"]);
});

it("keeps a pod on a failed node among the Service's endpoints until the failure is detected", () => {
  const world = new ClusterHarness({ masters: 1 });
  const builder = new SceneBuilder(world.cluster);
  const targets = () => {
    const { services, traffic, pods } = builder.snapshot();
    return services[traffic.service!]!.pods!.map((uid) => pods[uid]!);
  };
  // System pods, though created first, do not take user pods' slots.
  expect(targets().map(({ slot }) => slot)).toEqual([0, 0, 0]);
  world.cluster.apply({ type: "power-off", host: "worker-2" });
  world.run(10 * SECOND);
  expect(targets().map(({ node }) => node)).toContain("worker-2");
  world.run(60 * SECOND);
  expect(targets().map(({ actual }) => actual)).toEqual(["ready", "ready"]);
});

it("captions a new Service, and reports the pods at which requests fail", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2, traffic: 10 });
  const builder = new SceneBuilder(world.cluster);
  const path = "/api/v1/namespaces/default/services";
  const spec = { selector: { app: "web" }, ports: [{ port: 80 }] };
  world.request({ method: "POST", path, body: { metadata: { name: "shop" }, spec } });
  expect(builder.snapshot().captions.findLast(({ key }) => key === "service-made")).toMatchObject({
    values: { name: "shop", selector: "app=web" },
    about: ["default/shop"],
  });
  const setTargetPort = (value: number) => {
    const headers = { "content-type": "application/json-patch+json" };
    const body = [{ op: "replace", path: "/spec/ports/0/targetPort", value }];
    world.request({ method: "PATCH", path: `${path}/web`, headers, body });
    world.run(8 * SECOND);
    return builder.snapshot();
  };
  const { traffic, services, pods } = setTargetPort(81);
  expect(traffic.isDown).toBe(true);
  expect(new Set(traffic.failingIps)).toEqual(
    new Set(services["default/web"]!.pods!.map((uid) => pods[uid]!.ip)),
  );
  const repaired = setTargetPort(8080).traffic;
  expect([repaired.isDown, repaired.failingIps, repaired.okShare < 1]).toEqual([undefined, undefined, true]);
});
