import { expect, it } from "vitest";
import { matches, searchProducts } from "./search";

it.each([
  [" NODETOOL ", "Cassandra"],
  ["weave-net", "Weave Net"],
  ["kubebench", "kube-bench"],
  ["redis", "Redis"],
  ["(.*", undefined],
])("query %j ranks %s first", (query, name) => {
  expect(searchProducts(query, "en")[0]?.name).toBe(name);
});

it.each([
  ["HPA", "HorizontalPodAutoscaler", true],
  ["pvcs", "a PersistentVolumeClaim", true],
  ["pvc", "a PersistentVolume", false],
  ["autoscaling", "HorizontalPodAutoscaler", true],
  ["network policy", "NetworkPolicies", true],
  ["redis", "redirects", false],
])("query %j matches %j: %s", (query, text, found) => expect(matches(text, query)).toBe(found));
