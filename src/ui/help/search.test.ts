import { expect, it } from "vitest";
import { searchProducts } from "./search";

it.each([
  [" NODETOOL ", "Cassandra"],
  ["weave-net", "Weave Net"],
  ["kubebench", "kube-bench"],
  ["redis", "Redis"],
  ["(.*", undefined],
])("finds for %j first %s", (query, name) => {
  expect(searchProducts(query, "en")[0]?.name).toBe(name);
});
