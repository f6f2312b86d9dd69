/** Mutating plugins run before validation, validating plugins after. */
import { expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import { ApiWorld } from "../../../testing/harness/api-world";

const HOME = "/api/v1/namespaces/default";
const world = new ApiWorld(1);
world.create(`${HOME}/serviceaccounts`, { metadata: { name: "default" } });
world.create(`${HOME}/limitranges`, {
  metadata: { name: "small" },
  spec: { limits: [{ type: "Container", max: { cpu: "1" } }] },
});
world.run(1 * SECOND);

const container = { name: "web", image: "nginx" };
const withResources = (resources: object): object => ({ containers: [{ ...container, resources }] });
const unranked = { containers: [container], priorityClassName: "none" };

it.each([
  [{ name: "a" }, {}, 'Pod "a" is invalid: spec.containers: Required value'],
  [{ name: "a" }, withResources({ requests: { cpu: "2" } }), "must be less than or equal to cpu limit of 1"],
  [{ name: "a" }, withResources({ limits: { cpu: "2" } }), 'pods "a" is forbidden: maximum cpu usage'],
  [{ generateName: "a-" }, unranked, 'pods "a-" is forbidden: no PriorityClass'],
  [{}, unranked, 'pods "Unknown" is forbidden: no PriorityClass'],
])("rejects the pod %j with %j", (metadata, spec, text) =>
  expect(world.create(`${HOME}/pods`, { metadata, spec }).body).toMatchObject({
    message: expect.stringContaining(text),
  }),
);

it("reports expanding an unbound PVC as Invalid", () => {
  const sized = (storage: string): object => ({
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
  });
  world.create(`${HOME}/persistentvolumeclaims`, { metadata: { name: "data" }, ...sized("1Gi") });
  const grown = world.request("PATCH", `${HOME}/persistentvolumeclaims/data`, {
    headers: { "content-type": "application/merge-patch+json" },
    body: sized("2Gi"),
  });
  expect(grown.body).toMatchObject({ code: 422, message: expect.stringContaining("spec is immutable") });
});
