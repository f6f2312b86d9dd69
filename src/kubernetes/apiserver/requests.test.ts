/** List formats and non-resource paths. */
import { beforeAll, describe, expect, it } from "vitest";
import type { ApiList, Status } from "../api/types";
import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import { PODS, pod } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

let world: ApiWorld;
beforeAll(() => {
  world = new ApiWorld();
  world.create("/api/v1/namespaces/default/serviceaccounts", { metadata: { name: "default" } });
});

describe("list", () => {
  it("paginates over a consistent snapshot", () => {
    const path = "/api/v1/namespaces/kube-public/configmaps";
    for (const name of ["a", "b", "c"]) world.create(path, { metadata: { name } });
    const first = world.get(path, { limit: "2" }).body as ApiList;
    expect(first.items.map((i) => i.metadata.name)).toEqual(["a", "b"]);
    expect(first.metadata.remainingItemCount).toBe(1);
    world.create(path, { metadata: { name: "d" } });
    const second = world.get(path, { limit: "2", continue: first.metadata.continue ?? "" }).body as ApiList;
    expect(second.items.map((i) => i.metadata.name)).toEqual(["c"]);
    expect(second.metadata.continue).toBeUndefined();
  });

  it.each<[Record<string, string>, number, string]>([
    [{ fieldSelector: "spec.color=red" }, 400, "field label not supported: spec.color"],
    [{ labelSelector: "a=(" }, 400, "found '(', expected: ',' or 'end of string'"],
    [{ resourceVersion: "x" }, 400, "invalid syntax"],
    [{ continue: "%%%" }, 400, "continue key is not valid"],
    [{ resourceVersion: "99999999" }, 504, "Too large resource version: 99999999, current:"],
  ])("rejects %j", (query, status, message) => {
    const response = world.get(PODS, query);
    expect(response.status).toBe(status);
    expect((response.body as Status).message).toContain(message);
  });

  it("returns a Table when requested", () => {
    world.create(PODS, pod({ name: "shown" }));
    const headers = { accept: "application/json;as=Table;v=v1;g=meta.k8s.io,application/json" };
    const { body } = world.request("GET", `${PODS}/shown`, { headers });
    expect(body).toMatchObject({
      kind: "Table",
      rows: [{ cells: expect.arrayContaining(["shown", "0/1", "Pending"]) }],
    });
  });

  it("serves the same Events through the core and events.k8s.io APIs", () => {
    const involvedObject = { kind: "Pod", namespace: "default", name: "x" };
    const event = {
      metadata: { name: "e" },
      involvedObject,
      reason: "Tested",
      message: "why",
      type: "Normal",
    };
    expect(world.create("/api/v1/namespaces/default/events", event).status).toBe(201);
    const other = world.get("/apis/events.k8s.io/v1/namespaces/default/events/e").body;
    expect(other).toMatchObject({ apiVersion: "events.k8s.io/v1", regarding: involvedObject, note: "why" });
  });
});

it("restricts access to the objects in resourceNames", () => {
  const maps = "/api/v1/namespaces/default/configmaps";
  const rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";
  const verbs = ["get", "watch", "delete", "deletecollection"];
  const rules = [{ apiGroups: [""], resources: ["configmaps"], resourceNames: ["bb"], verbs }];
  const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: "of-bb" };
  const subjects = [{ apiGroup: "rbac.authorization.k8s.io", kind: "User", name: "jane" }];
  world.create(`${rbac}/roles`, { metadata: { name: "of-bb" }, rules });
  world.create(`${rbac}/rolebindings`, { metadata: { name: "of-bb" }, roleRef, subjects });
  world.create(maps, { metadata: { name: "bb" } });
  world.run(1_000_000);
  const as = { commonName: "jane", organizations: [] };
  const one = { fieldSelector: "metadata.name=bb" };
  expect(world.request("GET", `${maps}/bb`, { as, query: { watch: "1" } }).body).toMatchObject({
    kind: "ConfigMap",
  });
  expect(world.watch(maps, one, { as }).events).toHaveLength(1);
  expect(world.watch("/api/v1/watch/namespaces/default/configmaps/bb", {}, { as }).events).toHaveLength(1);
  expect(world.watch(maps, {}, { as }).status).toBe(403);
  expect(world.request("DELETE", maps, { as, query: one }).body).toMatchObject({
    message: expect.stringContaining('User "jane" cannot deletecollection resource "configmaps"'),
  });
  expect(world.request("DELETE", `${maps}/bb`, { as }).status).toBe(200);
});

describe("non-resource paths", () => {
  it.each([
    ["/readyz", 200, "ok"],
    ["/livez", 200, "ok"],
    ["/healthz", 200, "ok"],
  ])("%s", (path, status, body) => {
    expect(world.request("GET", path, { anonymous: true })).toMatchObject({ status, body });
  });

  it("serves version and discovery", () => {
    expect(world.get("/version").body).toMatchObject({ gitVersion: KUBERNETES_VERSION });
    expect(world.get("/apis").body).toMatchObject({
      groups: expect.arrayContaining([expect.objectContaining({ name: "apps" })]),
    });
    const { resources } = world.get("/api/v1").body as any;
    expect(resources.find((r: any) => r.name === "pods/eviction")).toMatchObject({
      kind: "Eviction",
      group: "policy",
      version: "v1",
    });
    expect(world.get("/nothing").status).toBe(404);
  });
});
