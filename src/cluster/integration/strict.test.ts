import { expect, it } from "vitest";
import { resources } from "../../kubernetes/api/registry";
import type { ApiList, ApiObject } from "../../kubernetes/api/types";
import { decodeObject } from "../../kubernetes/api/schema/decode";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

it("every stored object passes strict validation", () => {
  const world = new ClusterHarness({ workers: 2, masters: 1 });
  world.run(90 * SECOND);
  const kinds = new Set<string>();
  const problems: string[] = [];
  for (const { group, version, resource, verbs, apiVersion, kind } of resources) {
    if (!verbs.includes("list")) continue;
    const root = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
    const { items } = world.get(`${root}/${resource}`).body as ApiList<ApiObject>;
    for (const item of items) {
      const { problem, unknown } = decodeObject(apiVersion, kind, item);
      kinds.add(kind);
      if (problem !== undefined) problems.push(`${kind} ${item.metadata.name}: ${problem.text}`);
      problems.push(...unknown.map((field) => `${kind} ${item.metadata.name}: ${field}`));
    }
  }
  expect(problems).toEqual([]);
  expect([...kinds]).toEqual(
    expect.arrayContaining([
      "Pod",
      "Node",
      "Deployment",
      "ReplicaSet",
      "Lease",
      "EndpointSlice",
      "Event",
      "Service",
    ]),
  );
});
