import { beforeEach, describe, expect, it } from "vitest";
import type { ApiList, ApiObject, Status } from "../api/types";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { MERGE, PODS } from "../../testing/harness/api-samples";
import { ApiWorld, type Watching } from "../../testing/harness/api-world";

const CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

let world: ApiWorld;
beforeEach(() => {
  world = new ApiWorld();
});

function put(name: string, labels: object = {}): ApiObject {
  return world.create(CONFIG_MAPS, { metadata: { name, labels } }).body as ApiObject;
}

function relabel(name: string, labels: object): ApiObject {
  return world.request("PATCH", `${CONFIG_MAPS}/${name}`, { headers: MERGE, body: { metadata: { labels } } })
    .body as ApiObject;
}

function received({ events }: Watching): string[] {
  return events.map((e) => `${e.type} ${e.object.metadata?.name ?? ""}`);
}

describe("a watch", () => {
  it("sends existing objects, then changes", () => {
    put("a");
    const watching = world.watch(CONFIG_MAPS);
    put("b");
    relabel("a", { x: "1" });
    world.request("DELETE", `${CONFIG_MAPS}/b`);
    world.run(1 * SECOND);
    expect(received(watching)).toEqual(["ADDED a", "ADDED b", "MODIFIED a", "DELETED b"]);
    const revisions = watching.events.map((e) => Number(e.object.metadata.resourceVersion));
    expect(revisions).toEqual([...revisions].sort((a, b) => a - b));
    expect(new Set(revisions).size).toBe(4);
  });

  it("from a revision sends only later events", () => {
    const first = put("a");
    put("b");
    relabel("a", { x: "1" });
    const watching = world.watch(CONFIG_MAPS, { resourceVersion: first.metadata.resourceVersion ?? "" });
    expect(received(watching)).toEqual(["ADDED b", "MODIFIED a"]);
  });

  it("after a list has no gaps or duplicates", () => {
    put("a");
    const list = world.get(CONFIG_MAPS).body as ApiList;
    put("b");
    const watching = world.watch(CONFIG_MAPS, { resourceVersion: list.metadata.resourceVersion ?? "" });
    put("c");
    world.run(1 * SECOND);
    expect(received(watching)).toEqual(["ADDED b", "ADDED c"]);
  });

  it("fails if the resourceVersion is too old", () => {
    const first = put("a");
    for (let i = 0; i < 110; i++) relabel("a", { x: String(i) });
    world.run(2 * MINUTE);
    put("late");
    const oldVersion = first.metadata.resourceVersion ?? "";
    const watching = world.watch(CONFIG_MAPS, { resourceVersion: oldVersion });
    expect(watching.status).toBe(200);
    expect(watching.ended).toBe(true);
    const status = watching.events[0]?.object as unknown as Status;
    expect(watching.events).toHaveLength(1);
    expect(status).toMatchObject({ code: 410, reason: "Expired" });
    expect(status.message).toMatch(new RegExp(`^too old resource version: ${oldVersion} \\(\\d+\\)$`));
  });

  it("sends ADDED and DELETED when objects enter and leave a label selector", () => {
    put("in", { app: "web" });
    put("out", { app: "db" });
    const watching = world.watch(CONFIG_MAPS, { labelSelector: "app=web" });
    relabel("out", { app: "web" });
    const left = relabel("in", { app: "db" });
    relabel("in", { app: "cache" });
    world.request("DELETE", `${CONFIG_MAPS}/out`);
    world.run(1 * SECOND);
    expect(received(watching)).toEqual(["ADDED in", "ADDED out", "DELETED in", "DELETED out"]);
    const deleted = watching.events[2]?.object;
    expect(deleted?.metadata.labels).toEqual({ app: "web" });
    expect(deleted?.metadata.resourceVersion).toBe(left.metadata.resourceVersion);
  });

  it("on spec.nodeName receives a pod when it is bound", () => {
    world.create("/api/v1/namespaces/default/serviceaccounts", { metadata: { name: "default" } });
    const here = world.watch("/api/v1/pods", { fieldSelector: "spec.nodeName=n1" });
    const there = world.watch("/api/v1/pods", { fieldSelector: "spec.nodeName=n2" });
    const nowhere = world.watch("/api/v1/pods", { fieldSelector: "spec.nodeName=" });
    world.create(PODS, { metadata: { name: "p" }, spec: { containers: [{ name: "c", image: "i" }] } });
    world.create(`${PODS}/p/binding`, { target: { name: "n1" } });
    world.request("DELETE", `${PODS}/p`, { body: { gracePeriodSeconds: 0 } });
    world.run(1 * SECOND);
    expect(received(here)).toEqual(["ADDED p", "MODIFIED p", "DELETED p"]);
    expect(received(there)).toEqual([]);
    expect(received(nowhere)).toEqual(["ADDED p", "DELETED p"]);
  });

  it("on one name and namespace ignores other objects", () => {
    const watching = world.watch(CONFIG_MAPS, { fieldSelector: "metadata.name=a" });
    put("a");
    put("b");
    world.create("/api/v1/namespaces/kube-public/configmaps", { metadata: { name: "a" } });
    world.run(1 * SECOND);
    expect(received(watching)).toEqual(["ADDED a"]);
    expect(watching.events[0]?.object.metadata.namespace).toBe("default");
  });

  it("sends bookmarks about once a minute if requested", () => {
    const watching = world.watch(CONFIG_MAPS, { allowWatchBookmarks: "true" });
    const plain = world.watch(CONFIG_MAPS);
    world.run(3 * MINUTE + 5 * SECOND);
    expect(received(watching)).toEqual(["BOOKMARK ", "BOOKMARK ", "BOOKMARK "]);
    expect(Number(watching.events[2]?.object.metadata.resourceVersion)).toBe(world.view()?.revision);
    expect(plain.events).toEqual([]);
  });

  it("sends a final bookmark two seconds before its timeout", () => {
    const watching = world.watch(CONFIG_MAPS, { allowWatchBookmarks: "true", timeoutSeconds: "10" });
    world.run(7 * SECOND);
    expect(received(watching)).toEqual([]);
    world.run(2 * SECOND);
    expect([received(watching), watching.ended]).toEqual([["BOOKMARK "], false]);
    world.run(2 * SECOND);
    expect([received(watching), watching.ended]).toEqual([["BOOKMARK "], true]);
  });

  it("marks the end of the initial events if requested", () => {
    put("a");
    const watching = world.watch(CONFIG_MAPS, {
      sendInitialEvents: "true",
      resourceVersionMatch: "NotOlderThan",
      allowWatchBookmarks: "true",
    });
    expect(received(watching)).toEqual(["ADDED a", "BOOKMARK "]);
    expect(watching.events[1]?.object.metadata.annotations).toEqual({ "k8s.io/initial-events-end": "true" });
    const wrong = world.get(CONFIG_MAPS, { watch: "true", sendInitialEvents: "true" });
    expect(wrong.status).toBe(422);
  });

  it("closes after timeoutSeconds", () => {
    const watching = world.watch(CONFIG_MAPS, { timeoutSeconds: "5" });
    world.run(4 * SECOND);
    expect(watching.ended).toBe(false);
    world.run(2 * SECOND);
    expect(watching.ended).toBe(true);
    expect(world.view()?.watches).toBe(0);
  });

  it("is removed when its client disconnects", () => {
    const watching = world.watch(CONFIG_MAPS);
    expect(world.view()?.watches).toBe(1);
    watching.stop();
    world.run(1 * SECOND);
    expect(world.view()?.watches).toBe(0);
  });
});

it("deletes Events when their lease expires", () => {
  const path = "/api/v1/namespaces/default/events";
  const involvedObject = { kind: "Pod", namespace: "default", name: "x" };
  const watching = world.watch(path, { timeoutSeconds: "7200" });
  world.create(path, { metadata: { name: "e" }, involvedObject, reason: "R", message: "m", type: "Normal" });
  world.run(59 * MINUTE);
  expect(world.get(`${path}/e`).status).toBe(200);
  world.run(3 * MINUTE);
  expect(world.get(`${path}/e`).status).toBe(404);
  expect(received(watching)[1]).toBe("DELETED e");
});
