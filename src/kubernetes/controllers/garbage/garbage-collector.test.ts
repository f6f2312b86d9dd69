import { beforeEach, describe, expect, it } from "vitest";
import { configMaps } from "../../api/kinds/config-map";
import { deployments } from "../../api/kinds/deployment";
import { pods } from "../../api/kinds/pod";
import { replicaSets } from "../../api/kinds/replica-set";
import { controllerRef } from "../../api/objects/meta";
import { nodes } from "../../api/kinds/node";
import { leases } from "../../api/kinds/lease";
import type { ResourceDefinition } from "../../api/resource";
import { internalError } from "../../api/requests/status";
import type { Event } from "../../api/types";
import { forever } from "../../../machine/kernel/test-network";
import { fakeWorld } from "../../../testing/harness/fake-world";
import { runControllers } from "../../../testing/harness/run-controllers";
import { garbageCollector } from "./garbage-collector";
import { OwnerGraph } from "./owner-graph";

let world: ReturnType<typeof fakeWorld>;

beforeEach(() => {
  world = fakeWorld();
});

function startCollector(): void {
  runControllers(world, [garbageCollector]);
  world.run(10);
}

function make(def: ResourceDefinition<any>, name: string, owners: any[] = [], namespace = "default"): any {
  const ownerReferences = owners.map((o) => ("uid" in o ? o : controllerRef(o)));
  const metadata = def.namespaced ? { name, namespace, ownerReferences } : { name, ownerReferences };
  const { apiVersion, kind } = def;
  return world.api.create(def, { apiVersion, kind, metadata, spec: { containers: [], template: {} } });
}

function remove(resource: string, name: string, propagationPolicy?: string): void {
  world.api.delete(resource, "default", name, propagationPolicy === undefined ? {} : { propagationPolicy });
}

function finalizedBy(resource: string, name: string, finalizer: string): void {
  world.api.change(resource, "default", name, (old) => {
    return { ...old, metadata: { ...old.metadata, finalizers: [finalizer] } };
  });
}

const left = (): string[] =>
  [...world.api.objects.keys()]
    .filter((k) => !k.startsWith("events/"))
    .map((k) => k.replace("/default/", " "));

describe("garbage collector", () => {
  const family = () => {
    const d = make(deployments, "web");
    const rs = make(replicaSets, "web-1", [d]);
    return { d, rs, pod: make(pods, "web-1-a", [rs]) };
  };

  it("cascades background deletion through the ownership chain", () => {
    family();
    make(pods, "bystander");
    startCollector();
    expect(left()).toHaveLength(4);
    remove("deployments", "web");
    world.run(10);
    expect(left()).toEqual(["pods bystander"]);
  });

  it("deletes dependents before the owner in the foreground", () => {
    family();
    startCollector();
    const order: string[] = [];
    world.start("watcher", function* (_p, client) {
      for (const def of [deployments, replicaSets, pods]) {
        const opened = yield* client.watch(def as ResourceDefinition<any>, "default", {
          resourceVersion: "101",
        });
        if (!opened.ok) continue;
        world.node.start(`watch-${def.kind}`, function* () {
          for (;;) {
            const event = yield* opened.value.next();
            if (event?.type === "DELETED") order.push((event.object as any).kind);
          }
        });
      }
      yield* forever();
    });
    world.run(1);
    remove("deployments", "web", "Foreground");
    world.run(20);
    expect(left()).toEqual([]);
    expect(order).toEqual(["Pod", "ReplicaSet", "Deployment"]);
  });

  it("collects a dependent that is replaced during the owner lookup", () => {
    startCollector();
    for (let time = 0; time < 0.002; time += 0.0001) {
      const owner = { apiVersion: "v1", kind: "Node", name: "gone", uid: `gone-${time}` };
      make(pods, "first", [owner]);
      world.run(time);
      world.api.remove("pods", "default", "first");
      make(pods, `second-${time}`, [owner]);
      world.run(5);
    }
    expect(left()).toEqual([]);
  });

  it("keeps dependents with the Orphan policy", () => {
    family();
    startCollector();
    remove("deployments", "web", "Orphan");
    world.run(10);
    expect(left()).toEqual(["replicasets web-1", "pods web-1-a"]);
    expect(world.api.get("replicasets", "default", "web-1").metadata.ownerReferences).toEqual([]);
  });

  it("releases an owner when foreground deletion changes to Orphan", () => {
    const { rs } = family();
    make(pods, "held", [rs]);
    finalizedBy("pods", "held", "example.com/hold");
    startCollector();
    remove("replicasets", "web-1", "Foreground");
    world.run(10);
    expect(left()).toContain("replicasets web-1");
    finalizedBy("replicasets", "web-1", "orphan");
    world.run(10);
    expect(left()).not.toContain("replicasets web-1");
  });

  it("collects dependents whose owner was deleted before startup", () => {
    const { d } = family();
    world.api.remove("deployments", "default", d.metadata.name);
    startCollector();
    expect(left()).toEqual([]);
  });

  it("treats an owner with a different UID as absent", () => {
    make(replicaSets, "web-1");
    const ref = { apiVersion: "apps/v1", kind: "ReplicaSet", name: "web-1", uid: "somebody-else" };
    make(pods, "web-1-a", [ref]);
    startCollector();
    expect(left()).toEqual(["replicasets web-1"]);
  });

  it("keeps an object with a remaining owner, and removes the dangling reference", () => {
    const [a, b] = [make(configMaps, "a"), make(configMaps, "b")];
    const ref = (o: any) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      name: o.metadata.name,
      uid: o.metadata.uid,
    });
    make(pods, "p", [ref(a), ref(b)]);
    startCollector();
    remove("configmaps", "a");
    world.run(10);
    expect(world.api.get("pods", "default", "p").metadata.ownerReferences).toEqual([ref(b)]);
    remove("configmaps", "b");
    world.run(10);
    expect(left()).toEqual([]);
  });

  it("allows cluster-scoped owners but not cross-namespace owners", () => {
    const node = make(nodes, "worker-1");
    make(leases, "worker-1", [node], "kube-node-lease");
    const stranger = make(configMaps, "a", [], "other");
    make(pods, "p", [stranger]);
    startCollector();
    expect(left()).toEqual(["nodes//worker-1", "leases/kube-node-lease/worker-1", "configmaps/other/a"]);
    const warnings = world.api.all<Event>("events");
    expect(warnings.map((e) => e.reason)).toContain("OwnerRefInvalidNamespace");
    expect(warnings).toHaveLength(1);
    world.api.remove("nodes", "", "worker-1");
    world.run(10);
    expect(left()).toEqual(["configmaps/other/a"]);
  });

  it("ignores status updates", () => {
    const { pod } = family();
    startCollector();
    world.api.requests.length = 0;
    for (let i = 0; i < 20; i++) {
      world.api.change("pods", "default", pod.metadata.name, (p) => ({ ...p, status: { phase: `P${i}` } }));
    }
    world.run(10);
    expect(world.api.requests).toEqual([]);
  });
});

describe.each([
  ["namespace", {}, "other"],
  ["name", { name: "wrong" }, "default"],
  ["kind", { kind: "Secret" }, "default"],
])("an owner reference with the right uid and the wrong %s", (_field, override, namespace) => {
  it.each(["before", "after"])("deletes only the referring object when seen %s the owner", (order) => {
    if (order === "after") startCollector();
    const [owner, second] = [make(configMaps, "owner"), make(configMaps, "second")];
    world.run(1);
    make(pods, "a-stray", [{ ...controllerRef(owner), ...override }], namespace);
    make(pods, "kept", [owner, second]);
    if (order === "before") {
      world.api.refuse = (_request, path) =>
        path.resource === "configmaps" ? internalError("down") : undefined;
      startCollector();
      world.api.refuse = () => undefined;
    }
    world.run(60);
    remove("configmaps", "second");
    world.run(10);
    expect(left()).toEqual(["configmaps owner", "pods kept"]);
    remove("configmaps", "owner", "Foreground");
    world.run(10);
    expect(left()).toEqual([]);
  });
});

it("keeps valid dependents linked when a lookup by a wrong reference fails before the owner is observed", () => {
  const owner = make(configMaps, "owner");
  const graph = new OwnerGraph({ attemptToDelete() {}, attemptToOrphan() {}, invalidNamespace() {} });
  graph.upsert(make(pods, "stray", [owner], "other"));
  graph.upsert(make(pods, "kept", [owner]));
  graph.removeVirtual({ ...controllerRef(owner), namespace: "other" });
  graph.upsert(owner);
  expect([...(graph.get(owner.metadata.uid)?.dependents ?? [])].map(({ name }) => name)).toEqual(["kept"]);
});
