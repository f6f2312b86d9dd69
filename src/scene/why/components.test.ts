import { expect, it } from "vitest";
import type { Component } from "../../shared/contracts/components";
import { EMPTY_CLUSTER } from "../../cluster/default-cluster";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import { currentSource } from "../source";
import { whyHost } from "./host";
import { whyProcess } from "./process";
import type { Why } from "./reasons";

const summary = ({ really, reasons }: Why): string[] =>
  [...really, ...reasons].map(({ key, values }) => ("component" in values ? `no ${values.component}` : key));

it("names the missing component at each step of building a cluster", () => {
  const world = new ClusterHarness({ ...EMPTY_CLUSTER, traffic: 1 });
  const start = (component: Component, host = "master-1"): void => {
    world.do({ type: "start-component", host, component });
    world.run(48 * SECOND);
  };
  const process = (name: string) => summary(whyProcess(currentSource(world.cluster), "master-1", name));
  const host = (name: string) => summary(whyHost(currentSource(world.cluster), name));
  const web = () => summary(inspect(world.cluster, { kind: "workload", id: "Deployment/default/web" }).why);
  const service = () => summary(inspect(world.cluster, { kind: "service", id: "default/web" }).why);

  expect(process("etcd")).toEqual(["not-started", "no etcd"]);
  expect(host("users")).not.toContain("users-served");
  start("kube-apiserver");
  world.until("the back-off", () => process("kube-apiserver").includes("back-off"));
  expect(process("kube-apiserver")).toEqual(["exits-without", "back-off", "no etcd"]);
  start("etcd");
  expect(web()).toEqual(["no kube-controller-manager", "lacks"]);
  start("kube-proxy");
  expect(process("kube-proxy")).toEqual(["process-down", "no kube-controller-manager", "no kube-scheduler"]);
  world.do({ type: "stop-component", host: "master-1", component: "kube-proxy" });
  start("kube-controller-manager");
  expect(web()).toEqual(["no kube-scheduler", "no kubelet", "lacks"]);
  start("kubelet", "worker-1");
  expect(host("worker-1")).toEqual(["exits-without", "not-joined"]);
  start("containerd", "worker-1");
  start("kube-scheduler");
  expect(host("worker-1")[0]).toBe("uninitialized");
  expect(web()).toEqual(["uninitialized", "fits-nowhere", "lacks"]);
  start("cloud-controller-manager");
  expect(service()).toEqual(["no kube-proxy"]);
  expect(host("users")).toEqual(["no kube-proxy", "users-fail"]);
  start("kube-proxy");
  expect([web(), service(), host("users")]).toEqual([["as-declared"], ["serves"], ["users-served"]]);
});
