import { expect, it } from "vitest";
import { resources } from "../../kubernetes/api/registry";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SceneBuilder } from "../scene-builder";
import { sourceOf } from "../source";

const DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

it("does not mistake a custom resource for a known kind with the same name", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 });
  const builder = new SceneBuilder(world.cluster);
  const post = (path: string, body: object) =>
    world.request({ method: "POST", path, headers: { "content-type": "application/json" }, body }).status;
  const kinds = new Map(resources.map(({ resource, kind }) => [resource, kind]));
  kinds.set("gateways", "Gateway");
  const schema = { openAPIV3Schema: { type: "object" } };
  const versions = [{ name: "v1", served: true, storage: true, schema }];
  for (const [plural, kind] of kinds) {
    const spec = { group: "other.example", scope: "Namespaced", names: { plural, kind }, versions };
    expect(post(DEFINITIONS, { metadata: { name: `${plural}.other.example` }, spec })).toBe(201);
  }
  world.run(10 * SECOND);
  const told = () => builder.snapshot().captions.map(({ key }) => key);
  const before = told();
  for (const [plural, kind] of kinds) {
    const path = `/apis/other.example/v1/namespaces/default/${plural}`;
    expect(post(path, { apiVersion: "other.example/v1", kind, metadata: { name: "web" } })).toBe(201);
    expect(world.request({ method: "DELETE", path: `${path}/web` }).status).toBe(200);
  }
  const added = told().filter((key) => !before.includes(key) && !key.startsWith("you-"));
  expect([...new Set(added)]).toEqual(["objects-written"]);
  const past = sourceOf(world.cluster, world.cluster.kernel.now);
  expect(past?.get("deployments/default/web")).toMatchObject({ apiVersion: "apps/v1" });
});
