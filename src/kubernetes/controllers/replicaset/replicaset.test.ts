import { beforeEach, describe, expect, it } from "vitest";
import { pods } from "../../api/kinds/pod";
import { replicaSets } from "../../api/kinds/replica-set";
import { forbidden, internalError, tooManyRequests } from "../../api/requests/status";
import type { Event, Pod, ReplicaSet } from "../../api/types";
import { podWorld, type PodWorld } from "../../../testing/harness/run-controllers";
import type { Decision, Engine } from "../framework/engine";
import { replicaSetController, replicationController } from "./replicaset";
import { replicationControllers } from "../../api/kinds/replication-controller";

let world: PodWorld["world"];
let kubelet: PodWorld["kubelet"];
let controllers: PodWorld["controllers"];
beforeEach(() => {
  ({ world, kubelet, controllers } = podWorld([replicaSetController, replicationController]));
});
const decision = (): Decision | undefined => (controllers[0]!.engine as Engine).lastDecision;

const template = {
  metadata: { labels: { app: "web" } },
  spec: { containers: [{ name: "c", image: "nginx" }] },
};

function makeSet(name: string, replicas: number, more: object = {}): ReplicaSet {
  const spec = { replicas, selector: { matchLabels: { app: "web" } }, template, ...more };
  const metadata = { name, namespace: "default" };
  return world.api.create(replicaSets, {
    apiVersion: "apps/v1",
    kind: "ReplicaSet",
    metadata,
    spec,
  }) as ReplicaSet;
}

const set = (): ReplicaSet => world.api.get<ReplicaSet>("replicasets", "default", "web")!;
const all = (): Pod[] => world.api.all<Pod>("pods");
const activePods = (): Pod[] => all().filter((p) => p.metadata.deletionTimestamp === undefined);
const scale = (replicas: number) =>
  world.api.change("replicasets", "default", "web", (rs) => ({
    ...rs,
    spec: { ...rs.spec, replicas },
    metadata: { ...rs.metadata, generation: rs.metadata.generation + 1 },
  }));
const messages = (): string[] =>
  world.api.all<Event>("events").map((e) => `${e.type} ${e.reason} ${e.message?.split("web-")[0]}`);

describe("ReplicaSet controller", () => {
  it("leaves a pod alone that it has just released", () => {
    makeSet("web", 3);
    kubelet.run(5);
    const { name } = activePods()[0]!.metadata;
    const labels = { app: "astray" };
    world.api.change("pods", "default", name, (pod) => ({ ...pod, metadata: { ...pod.metadata, labels } }));
    scale(0);
    kubelet.run(5);
    expect(activePods().map((pod) => pod.metadata.name)).toEqual([name]);
    scale(2);
    kubelet.run(5);
    expect(activePods()).toHaveLength(3);
  });

  it("creates the desired pods with upstream's names and owner references", () => {
    makeSet("web", 3);
    kubelet.run(5);
    expect(activePods()).toHaveLength(3);
    for (const pod of activePods()) {
      expect(pod.metadata.name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
      expect(pod.metadata.ownerReferences).toEqual([
        {
          apiVersion: "apps/v1",
          kind: "ReplicaSet",
          name: "web",
          uid: set().metadata.uid,
          controller: true,
          blockOwnerDeletion: true,
        },
      ]);
      expect(pod.metadata.labels).toEqual({ app: "web" });
    }
    expect(set().status).toMatchObject({
      replicas: 3,
      fullyLabeledReplicas: 3,
      readyReplicas: 3,
      availableReplicas: 3,
      observedGeneration: 1,
    });
    expect(messages()).toEqual(Array(3).fill("Normal SuccessfulCreate Created pod: "));
    expect(decision()).toMatchObject({
      key: "default/web",
      want: ["have", 3, "pod"],
      have: ["have", 3, "pod"],
      action: "nothing",
    });
  });

  it("replaces a pod as soon as it is being deleted", () => {
    makeSet("web", 3);
    kubelet.run(5);
    kubelet.reap = false;
    world.api.delete("pods", "default", activePods()[0]!.metadata.name);
    world.run(1);
    expect(all()).toHaveLength(4);
    expect(activePods()).toHaveLength(3);
  });

  it("replaces failed pods without deleting them", () => {
    makeSet("web", 2);
    kubelet.run(5);
    const { name } = activePods()[0]!.metadata;
    world.api.change("pods", "default", name, (p) => ({ ...p, status: { phase: "Failed" } }));
    kubelet.run(5);
    expect(all()).toHaveLength(3);
    expect(set().status.replicas).toBe(2);
  });

  it("deletes excess pods, unready ones first", () => {
    makeSet("web", 4);
    kubelet.run(5);
    const victim = activePods()[2]!;
    kubelet.setReady(victim, false);
    scale(3);
    kubelet.run(3);
    expect(activePods()).toHaveLength(3);
    expect(activePods().map((p) => p.metadata.name)).not.toContain(victim.metadata.name);
    expect(messages().at(-1)).toBe("Normal SuccessfulDelete Deleted pod: ");
  });

  it("never creates excess pods, even with a stale cache", () => {
    makeSet("web", 5);
    world.kernel.network.setFault(world.master, world.node, { delay: 800_000 });
    for (let i = 0; i < 40; i++) {
      kubelet.run(1);
      expect(activePods().length).toBeLessThanOrEqual(5);
    }
    expect(activePods()).toHaveLength(5);
  });

  it("adopts pods without owner, and releases those whose labels change", () => {
    world.api.create(pods, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "stray", namespace: "default", labels: { app: "web" } },
      spec: template.spec,
    });
    makeSet("web", 2);
    kubelet.run(5);
    expect(activePods()).toHaveLength(2);
    const stray = () => world.api.get<Pod>("pods", "default", "stray")!;
    expect(stray().metadata.ownerReferences?.[0]?.name).toBe("web");
    expect(set().status.replicas).toBe(2);
    world.api.change("pods", "default", "stray", (p) => ({
      ...p,
      metadata: { ...p.metadata, labels: { app: "debug" } },
    }));
    kubelet.run(5);
    expect(stray().metadata.ownerReferences ?? []).toEqual([]);
    expect(activePods()).toHaveLength(3);
    expect(set().status.replicas).toBe(2);
  });

  it("counts pods as available only after minReadySeconds", () => {
    makeSet("web", 2, { minReadySeconds: 10 });
    kubelet.run(6);
    expect(set().status).toMatchObject({ readyReplicas: 2 });
    expect(set().status.availableReplicas ?? 0).toBe(0);
    kubelet.run(12);
    expect(set().status.availableReplicas).toBe(2);
  });

  it("uses slow start, reports creation failures, and recovers", () => {
    let posts = 0;
    world.api.refuse = (request, path) => {
      if (request.method !== "POST" || path.resource !== "pods") return undefined;
      posts++;
      return forbidden({ group: "", resource: "pods" }, "web-1", "exceeded quota");
    };
    makeSet("web", 100);
    world.run(0.004);
    expect(posts).toBeLessThan(4);
    world.run(10);
    expect(posts).toBeLessThan(15);
    expect(set().status.conditions).toMatchObject([
      { type: "ReplicaFailure", status: "True", reason: "FailedCreate" },
    ]);
    expect(messages()[0]).toMatch(/^Warning FailedCreate Error creating: pods "$/);
    world.api.refuse = () => undefined;
    kubelet.run(30);
    expect(activePods()).toHaveLength(100);
    expect(set().status.conditions ?? []).toEqual([]);
  });

  it("logs every failed sync", () => {
    const log: string[] = [];
    const manager = world.node.processes.get("kcm")!;
    manager.output = (line) => void log.push(typeof line === "string" ? line : line());
    let refused = 0;
    world.api.refuse = ({ method, path }) => {
      if (method === "GET" || !path.endsWith("/status")) return undefined;
      refused++;
      return internalError("boom");
    };
    makeSet("web", 1);
    world.run(60);
    const errors = log.filter((line) => line.startsWith("E"));
    expect(errors[0]).toMatch(/^E0101 .* replica_set\.go:\d+\] "Unhandled Error" err="sync /);
    expect(errors[0]).toMatch(/ \\"default\/web\\" failed with .*boom" logger="UnhandledError"$/);
    // A sync tries twice to write the status.
    expect(errors).toHaveLength(refused / 2);
  });

  it("recovers from an API server outage", () => {
    makeSet("web", 2);
    kubelet.run(5);
    world.stopServer();
    world.run(5);
    scale(4);
    world.startServer();
    kubelet.run(60);
    expect(activePods()).toHaveLength(4);
  });

  it("drops expectations when a ReplicaSet is recreated with the same name", () => {
    const busy = () => tooManyRequests("busy");
    world.api.refuse = (r) => (r.method === "GET" && r.path.endsWith("/pods") ? busy() : undefined);
    world.api.endWatches();
    world.run(2);
    makeSet("web", 3);
    world.run(3);
    expect(activePods()).toHaveLength(3);
    world.api.refuse = busy;
    world.api.endWatches();
    for (const { metadata } of all()) world.api.remove("pods", "default", metadata.name);
    world.api.remove("replicasets", "default", "web");
    makeSet("web", 2);
    world.api.oldest = world.api.revision;
    world.api.refuse = () => undefined;
    world.run(60);
    expect(activePods()).toHaveLength(2);
  });

  it("also reconciles ReplicationControllers", () => {
    world.api.create(replicationControllers, {
      apiVersion: "v1",
      kind: "ReplicationController",
      metadata: { name: "old", namespace: "default" },
      spec: { replicas: 2, selector: { app: "web" }, template },
    });
    kubelet.run(5);
    expect(activePods().map((p) => p.metadata.ownerReferences?.[0]?.kind)).toEqual([
      "ReplicationController",
      "ReplicationController",
    ]);
    expect(world.api.get("replicationcontrollers", "default", "old").status.readyReplicas).toBe(2);
  });
});

it("scales to 1000 pods", () => {
  makeSet("web", 1000);
  kubelet.run(20);
  expect(activePods()).toHaveLength(1000);
  expect(set().status.readyReplicas).toBe(1000);
});
