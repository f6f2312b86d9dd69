import { expect, it } from "vitest";
import type { ApiObject } from "../../kubernetes/api/types";
import { graphOf } from "./graph";

const group = "gateway.networking.k8s.io";

function entry(kind: string, key: string, spec: object): [string, ApiObject] {
  const [namespace = "", name = ""] = key.split("/");
  const isCore = kind === "Service" || kind === "Secret";
  const object = { apiVersion: isCore ? "v1" : `${group}/v1`, kind, metadata: { namespace, name }, spec };
  return [`${kind.toLowerCase()}s${isCore ? "" : `.${group}`}/${key}`, object];
}

const OTHERS = [
  ...["default/web", "shop/cart", "shop/till"].map((key) => entry("Service", key, { ports: [{ port: 80 }] })),
  entry("Secret", "shop/cart", {}),
  entry("Gateway", "shop/gate", { listeners: [{ name: "http", port: 80 }] }),
  entry("ReferenceGrant", "shop/routes", {
    from: [{ group, kind: "HTTPRoute", namespace: "default" }],
    to: [{ group: "", kind: "Service", name: "cart" }],
  }),
];

const backend = (to: object): object => ({ rules: [{ backendRefs: [{ port: 80, ...to }] }] });
const parent = (to: object): object => ({ parentRefs: [{ name: "gate", namespace: "shop", ...to }] });
const tls = (to: object): object => ({ listeners: [{ tls: { certificateRefs: [to] } }] });
const cart = { name: "cart", namespace: "shop" };

it.each([
  ["HTTPRoute", "routes Service web", backend({ name: "web", namespace: "default" })],
  ["HTTPRoute", "routes Service web no-port", backend({ name: "web", port: 81 })],
  ["HTTPRoute", "routes Service shop/web no-object", backend({ ...cart, name: "web" })],
  ["HTTPRoute", "routes Service shop/cart", backend(cart)],
  ["HTTPRoute", "routes ReferenceGrant → shop/till no-object", backend({ ...cart, name: "till" })],
  ["GRPCRoute", "routes ReferenceGrant → shop/cart no-object", backend(cart)],
  ["HTTPRoute", "attaches Gateway shop/gate", parent({ sectionName: "http", port: 80 })],
  ["HTTPRoute", "attaches Gateway gate no-object", parent({ namespace: undefined })],
  ["HTTPRoute", "attaches Gateway shop/gate no-port", parent({ port: 443 })],
  ["HTTPRoute", "attaches Listener shop/gate/https no-object", parent({ sectionName: "https" })],
  ["Gateway", "uses Secret cart no-object", tls({ name: "cart" })],
  ["Gateway", "uses ReferenceGrant → shop/cart no-object", tls(cart)],
])("draws the edges of a %s as: %s", (kind, expected, spec) => {
  const { nodes, edges } = graphOf(new Map([...OTHERS, entry(kind, "default/a", spec)]), "default");
  const drawn = edges.map(({ type, to }) => {
    const node = nodes.get(to);
    return [type, node?.kind, node?.shortName, node?.missing?.key].join(" ").trim();
  });
  expect(drawn).toEqual([expected]);
});
