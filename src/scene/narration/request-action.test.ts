import { expect, it } from "vitest";
import type { UserAction } from "./user-actions";
import type { HttpRequestSpec } from "../../cluster/commands";
import { requestAction } from "./request-action";

const WEB = "/apis/apps/v1/namespaces/default/deployments/web";
const IMAGE = { spec: { template: { spec: { containers: [{ image: "a:2" }] } } } };

it.each<[HttpRequestSpec["method"], string, unknown, UserAction["key"], readonly unknown[]]>([
  ["PATCH", `${WEB}/scale`, { spec: { replicas: 5 } }, "scale", ["web", 5]],
  ["PATCH", `${WEB}?fieldManager=kubectl`, IMAGE, "image", ["web", "a:2"]],
  ["PATCH", "/api/v1/nodes/worker-1", { spec: { unschedulable: true } }, "cordon", ["worker-1"]],
  ["PATCH", "/api/v1/nodes/worker-1", { spec: { unschedulable: false } }, "uncordon", ["worker-1"]],
  ["PUT", WEB, { metadata: {} }, "change", ["deployments/web"]],
  ["DELETE", "/api/v1/namespaces/default/pods/web-1", undefined, "delete", ["pods/web-1"]],
  ["POST", "/api/v1/namespaces/default/pods/web-1/eviction", {}, "evict", ["web-1"]],
  ["POST", "/api/v1/namespaces/default/configmaps", { metadata: { name: "a" } }, "create", ["configmaps/a"]],
  ["POST", "/api/v1/namespaces", "no object", "create", ["namespaces"]],
  ["DELETE", "/nothing", undefined, "sent", ["DELETE", "/nothing"]],
])("maps %s %s to a user action", (method, path, body, key, values) => {
  const deed = requestAction({ method, path, body });
  expect([deed.key, Object.values(deed.values)]).toEqual([key, values]);
});
