import { expect, it } from "vitest";
import type { Component } from "../../shared/contracts/components";
import { EMPTY_CLUSTER } from "../../cluster/default-cluster";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import type { ChecklistView } from "../model/checklist";
import { SceneBuilder } from "../scene-builder";

const read = ({ cluster }: ClusterHarness): ChecklistView | undefined =>
  new SceneBuilder(cluster).snapshot().checklist;

/** Formats the numbers of the completed checklist items, followed by the blocking cause. */
function summary(world: ClusterHarness): string {
  const { lines = [], cause } = read(world) ?? {};
  const met = lines.map((line, i) => (line.met ? i + 1 : "-")).join("");
  return `${met} ${cause?.key === "component-missing" ? cause.values.component : (cause?.key ?? "")}`.trim();
}

it("explains the first unmet item, and keeps unaffected items checked after a component stops", () => {
  const world = new ClusterHarness({ ...EMPTY_CLUSTER, traffic: 1 });
  const after = (verb: "start" | "stop", component: Component, host = "master-1"): string => {
    world.do({ type: `${verb}-component`, host, component });
    world.run(35 * SECOND);
    return summary(world);
  };
  expect.soft(summary(world)).toBe("-------- etcd");
  expect.soft(after("start", "etcd")).toBe("1------- kube-apiserver");
  expect.soft(after("start", "kube-apiserver")).toBe("12------ kube-controller-manager");
  expect.soft(after("start", "kube-controller-manager")).toBe("123----- not-started");
  expect.soft(after("start", "kubelet", "worker-2")).toBe("123----- exits-without");
  expect.soft(after("start", "containerd", "worker-2")).toBe("1234---- uninitialized");
  expect.soft(after("start", "cloud-controller-manager")).toBe("1234---- kube-scheduler");
  expect.soft(after("start", "kube-scheduler")).toBe("123456-- kube-proxy");
  expect.soft(after("start", "kube-proxy")).toBe("12345678");
  expect.soft(after("stop", "kube-proxy")).toMatch(/^1234567/);
  expect.soft(after("stop", "containerd", "worker-2")).toMatch(/^123.56/);
  expect.soft(after("stop", "etcd")).toMatch(/^--3.56.. etcd/);
  world.do({ type: "power-off", host: "worker-2" });
  expect.soft(summary(world)).toMatch(/5--- etcd/);
});

it("blocks Starts on a machine without power, and kube-proxy during the API server's back-off", () => {
  const world = new ClusterHarness(EMPTY_CLUSTER);
  world.do({ type: "power-off", host: "worker-1" });
  world.do({ type: "start-component", host: "master-1", component: "kube-apiserver" });
  world.run(400 * SECOND);
  world.do({ type: "start-component", host: "master-1", component: "etcd" });
  world.run(25 * SECOND);
  expect(summary(world)).toBe("1------- back-off");
  const blocked = read(world)?.missing.flatMap(({ component, blockedBy }) =>
    blockedBy ? `${component} ${blockedBy.key}` : [],
  );
  expect(blocked).toEqual(["containerd no-power", "kubelet no-power", "kube-proxy no-api"]);
});
