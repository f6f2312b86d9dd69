import { expect, it } from "vitest";
import { matches, searchProducts } from "./search";

it.each([
  [" NODETOOL ", "Cassandra"],
  ["weave-net", "Weave Net"],
  ["kubebench", "kube-bench"],
  ["redis", "Redis"],
  ["(.*", undefined],
])("finds for %j first %s", (query, name) => {
  expect(searchProducts(query, "en")[0]?.name).toBe(name);
});

it.each([
  ["HPA", "HorizontalPodAutoscaler", true],
  ["pvcs", "a PersistentVolumeClaim", true],
  ["pvc", "a PersistentVolume", false],
  ["autoscaling", "HorizontalPodAutoscaler", true],
  ["network policy", "NetworkPolicies", true],
  ["redis", "redirects", false],
])("looks for %j in %j: %s", (query, text, found) => expect(matches(text, query)).toBe(found));
