import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { World } from "../../testing/harness/loops/world";

it("labels an updated workload's records with tags, or with image names if the tags are ambiguous", () => {
  const world = new World();
  const versions = (): Set<string> =>
    new Set(
      world
        .look()
        .records.flatMap(({ kind, imageVersion }) => (imageVersion ? `${kind} ${imageVersion}` : [])),
    );
  expect(versions()).toEqual(new Set());
  world.setImage("kubarium/web:2.0");
  world.run(SECOND);
  expect(versions()).toEqual(
    new Set(["Deployment 2.0", "ReplicaSet 1.0", "ReplicaSet 2.0", "Pod 1.0", "Pod 2.0"]),
  );
  world.setImage("example.com:5000/shop:2.0");
  world.run(SECOND);
  expect([...versions()]).toEqual(expect.arrayContaining(["Deployment shop:2.0", "ReplicaSet web:1.0"]));
});
