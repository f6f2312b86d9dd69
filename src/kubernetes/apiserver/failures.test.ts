import { describe, expect, it } from "vitest";
import type { ApiList, ApiObject } from "../api/types";
import type { EtcdView } from "../etcd/view";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { MERGE } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";
import type { ObjectFact } from "./storage/stored-value";

const CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

function names(world: ApiWorld, server: number, query: Readonly<Record<string, string>> = {}): string[] {
  const response = world.request("GET", CONFIG_MAPS, { server, query });
  return (response.body as ApiList).items.map((i) => i.metadata.name ?? "");
}

describe("three API servers", () => {
  it("serve each other's writes immediately in consistent reads", () => {
    const world = new ApiWorld(3);
    for (const server of [1, 2, 3]) {
      world.create(CONFIG_MAPS, { metadata: { name: `by-${server}` } }, { server });
      for (const other of [1, 2, 3]) expect(names(world, other)).toContain(`by-${server}`);
    }
  });

  it("accept exactly one of three concurrent creates with the same name", () => {
    const world = new ApiWorld(3);
    const statuses: number[] = [];
    for (const server of [1, 2, 3]) {
      world.send("POST", CONFIG_MAPS, { server, body: { metadata: { name: "same" } } }, (r) =>
        statuses.push(r.status),
      );
    }
    world.until(() => statuses.length === 3);
    expect(statuses.sort((a, b) => a - b)).toEqual([201, 409, 409]);
  });

  it("allocate distinct cluster IPs to Services created concurrently", () => {
    const world = new ApiWorld(3);
    const ips: string[] = [];
    for (let i = 0; i < 30; i++) {
      const body = { metadata: { name: `s${i}` }, spec: { ports: [{ port: 80 }] } };
      world.send("POST", "/api/v1/namespaces/default/services", { server: 1 + (i % 3), body }, (r) =>
        ips.push((r.body as any).spec.clusterIP),
      );
    }
    world.until(() => ips.length === 30);
    expect(new Set(ips).size).toBe(30);
  });

  it("are all endpoints of the kubernetes Service, until one fails", () => {
    const world = new ApiWorld(3);
    world.run(25 * SECOND);
    const ips = () =>
      (world.get("/api/v1/namespaces/default/endpoints/kubernetes").body as any).subsets[0].addresses;
    expect(ips().map((a: any) => a.ip)).toEqual(["10.0.0.11", "10.0.0.12", "10.0.0.13"]);
    world.masters[2]?.powerOff();
    world.run(40 * SECOND);
    expect(ips().map((a: any) => a.ip)).toEqual(["10.0.0.11", "10.0.0.12"]);
  });

  it("record each write once, whichever server observes it first", () => {
    const world = new ApiWorld(3);
    const before = world.kernel.trace.lastFact;
    for (const server of [1, 2, 3])
      world.create(CONFIG_MAPS, { metadata: { name: `f${server}` } }, { server });
    world.run(1 * SECOND);
    const facts = world.kernel.trace.factsAfter(before).filter((f) => f.subject.startsWith("configmaps/"));
    expect(facts.map((f) => [f.subject, f.host])).toEqual([
      ["configmaps/default/f1", "master-1"],
      ["configmaps/default/f2", "master-2"],
      ["configmaps/default/f3", "master-3"],
    ]);
  });
});

it("records an unacknowledged write before its effects", () => {
  const world = new ApiWorld();
  const before = world.kernel.trace.lastFact;
  const { processes } = world.masters[0]!;
  const etcd = processes.get("etcd")?.view as EtcdView;
  world.send("POST", CONFIG_MAPS, { body: { metadata: { name: "lost" } } }, () => {});
  while ([...etcd.list("/registry/configmaps/default/lost")].length === 0) world.run(10);
  processes.get("kube-apiserver")?.kill();
  expect(world.kernel.trace.factsAfter(before).filter(({ kind }) => kind === "object")).toEqual([]);
  world.run(10 * SECOND);
  world.request("PATCH", `${CONFIG_MAPS}/lost`, { headers: MERGE, body: { data: { a: "1" } } });
  const facts = world.kernel.trace.factsAfter(before).filter((f) => f.subject.startsWith("configmaps/"));
  expect(facts.map(({ data }) => (data as ObjectFact).type)).toEqual(["create", "update"]);
});

describe("without a quorum", () => {
  function broken(): ApiWorld {
    const world = new ApiWorld(3);
    world.create(CONFIG_MAPS, { metadata: { name: "old" } });
    world.masters[1]?.powerOff();
    world.masters[2]?.powerOff();
    world.run(10 * SECOND);
    return world;
  }

  it.each([
    ["POST", "", {}, 34, "requested timeout - context deadline exceeded"],
    ["DELETE", "/old", {}, 34, "requested timeout - context deadline exceeded"],
    ["GET", "/old", {}, 60, "the allotted timeout"],
    ["GET", "", {}, 60, "the allotted timeout"],
    ["GET", "/old", { timeout: "3s" }, 3, "the allotted timeout"],
  ] as const)("%s %s %o fails after %i s", (method, path, query, seconds, words) => {
    const world = broken();
    const responses: unknown[] = [];
    const body = method === "POST" ? { metadata: { name: "new" } } : undefined;
    world.send(method, CONFIG_MAPS + path, { query, body }, (response) => responses.push(response.body));
    world.run((seconds - 1) * SECOND);
    expect(responses).toEqual([]);
    world.run(2 * SECOND);
    expect(responses).toMatchObject([
      { code: 504, message: `Timeout: request did not complete within ${words}` },
    ]);
  });

  it("a pending write succeeds when quorum is restored", () => {
    const world = broken();
    const statuses: number[] = [];
    world.send("POST", CONFIG_MAPS, { body: { metadata: { name: "new" } } }, (r) => statuses.push(r.status));
    world.run(10 * SECOND);
    world.masters[1]?.powerOn();
    world.run(20 * SECOND);
    expect(statuses).toEqual([201]);
  });

  it("etcd health checks fail", () => {
    const world = broken();
    expect(world.get("/readyz").status).toBe(500);
    expect(world.get("/livez")).toMatchObject({
      status: 500,
      body: expect.stringContaining("[-]etcd failed"),
    });
    expect(world.get("/livez", { exclude: "etcd" }).status).toBe(200);
    expect(world.get("/readyz/etcd-readiness").status).toBe(500);
    expect(world.get("/readyz/shutdown").body).toBe("ok");
  });

  it("the cache and its watches last for 35 s", () => {
    const world = broken();
    expect(names(world, 1, { resourceVersion: "0" })).toEqual(["old"]);
    const watching = world.watch(CONFIG_MAPS, { resourceVersion: "0" });
    expect(watching.events.map((e) => e.type)).toEqual(["ADDED"]);
    world.run(22 * SECOND);
    expect(watching.ended).toBe(false);
    world.run(4 * SECOND);
    expect(watching.ended).toBe(true);
    for (const query of [{ resourceVersion: "0" }, { labelSelector: "a", limit: "500" }, { watch: "true" }])
      expect(world.get(CONFIG_MAPS, query).body).toMatchObject({
        code: 429,
        message: "storage is (re)initializing",
      });
  });

  it("the server recovers when quorum is restored", () => {
    const world = broken();
    const watching = world.watch(CONFIG_MAPS, { resourceVersion: "0" });
    world.masters[1]?.powerOn();
    world.until(() => world.get("/readyz").status === 200, 60 * SECOND);
    expect(world.create(CONFIG_MAPS, { metadata: { name: "new" } }).status).toBe(201);
    world.run(1 * SECOND);
    expect(watching.events.map((e) => e.object.metadata.name)).toEqual(["old", "new"]);
  });
});

describe("when etcd's process dies", () => {
  it("the watch resumes transparently to clients", () => {
    const world = new ApiWorld(3);
    const watching = world.watch(CONFIG_MAPS);
    world.create(CONFIG_MAPS, { metadata: { name: "before" } });
    world.kernel.external(() => world.masters[0]?.processes.get("etcd")?.kill());
    const during = world.create(CONFIG_MAPS, { metadata: { name: "during" } }, { server: 2 });
    world.run(20 * SECOND);
    const after = world.create(CONFIG_MAPS, { metadata: { name: "after" } }, { server: 2 });
    world.run(2 * SECOND);
    const wanted = [
      "before",
      ...(during.status === 201 ? ["during"] : []),
      ...(after.status === 201 ? ["after"] : []),
    ];
    expect(after.status).toBe(201);
    expect(watching.events.map((e) => e.object.metadata.name)).toEqual(wanted);
    expect(watching.ended).toBe(false);
  });

  it("an API server relists after a long disconnection", () => {
    const world = new ApiWorld(3);
    const path = `${CONFIG_MAPS}/changed`;
    world.create(CONFIG_MAPS, { metadata: { name: "changed" }, data: { n: "0" } }, { server: 2 });
    world.create(CONFIG_MAPS, { metadata: { name: "removed" } }, { server: 2 });
    const watching = world.watch(CONFIG_MAPS, {}, { server: 1 });
    const [first, ...others] = world.masters as [any, any, any];
    world.kernel.external(() => {
      for (const other of others) {
        world.kernel.network.setFault(first, other, { cut: true });
        world.kernel.network.setFault(other, first, { cut: true });
      }
    });
    world.run(10 * SECOND);
    const headers = MERGE;
    world.request("PATCH", path, { server: 2, headers, body: { data: { n: "1" } } });
    world.request("DELETE", `${CONFIG_MAPS}/removed`, { server: 2 });
    world.run(16 * MINUTE);
    world.kernel.external(() => {
      for (const other of others) {
        world.kernel.network.setFault(first, other, { cut: false });
        world.kernel.network.setFault(other, first, { cut: false });
      }
    });
    world.run(15 * SECOND);
    expect(watching.ended).toBe(true);
    expect(names(world, 1, { resourceVersion: "0" })).toEqual(["changed"]);
    expect(
      (world.request("GET", path, { query: { resourceVersion: "0" } }).body as ApiObject as any).data,
    ).toEqual({ n: "1" });
  });
});

it("a restarted API server reloads its state from etcd", () => {
  const world = new ApiWorld();
  world.create(CONFIG_MAPS, { metadata: { name: "kept" } });
  world.kernel.external(() => world.masters[0]?.processes.get("kube-apiserver")?.kill());
  world.run(5 * SECOND);
  world.until(() => world.view()?.started === true);
  expect(names(world, 1)).toEqual(["kept"]);
});

it("is deterministic for a seed", () => {
  const hash = () => {
    const world = new ApiWorld(3, {}, 5);
    world.create(CONFIG_MAPS, { metadata: { generateName: "x-" } });
    world.run(10 * SECOND);
    return world.kernel.hash;
  };
  expect(hash()).toBe(hash());
});
