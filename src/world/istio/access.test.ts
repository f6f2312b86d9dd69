import { describe, expect, it } from "vitest";
import { denial, modeOf, normalPath, type Attempt } from "./access";
import { read, type Config, type Kind, type Spec } from "./kinds";

type Authentication = Config<"PeerAuthentication">;
type Rules = Spec<"AuthorizationPolicy">;

describe("modeOf", () => {
  const pod = { namespace: "shop", labels: { app: "web" } };
  const of = (namespace: string, mode: string, more = {}): Authentication => ({
    name: "a",
    namespace,
    spec: { mtls: { mode }, ...more },
  });
  const web = { selector: { matchLabels: { app: "web" } } };
  it.each<[string, Authentication[], string]>([
    ["the default", [], "PERMISSIVE"],
    ["the mesh", [of("istio-system", "STRICT")], "STRICT"],
    ["another namespace", [of("other", "STRICT")], "PERMISSIVE"],
    ["its namespace first", [of("istio-system", "STRICT"), of("shop", "DISABLE")], "DISABLE"],
    ["its labels first", [of("shop", "STRICT"), of("shop", "PERMISSIVE", web)], "PERMISSIVE"],
    ["an inherited policy", [of("shop", "STRICT"), of("shop", "UNSET", web)], "STRICT"],
    [
      "its port first",
      [of("shop", "STRICT", { ...web, portLevelMtls: { 80: { mode: "DISABLE" } } })],
      "DISABLE",
    ],
  ])("resolves the mode from %s", (_, all, mode) => expect(modeOf(all, pod, 80)).toBe(mode));
});

describe("denial", () => {
  const request = { method: "GET", path: "/admin/users", headers: { host: "web", team: "red" } } as const;
  const asks: Attempt = { principal: "cluster.local/ns/shop/sa/page", ip: "10.244.1.7", port: 80, request };
  const get = { rules: [{ to: [{ operation: { methods: ["GET"] } }] }] };
  const shop = { rules: [{ from: [{ source: { namespaces: ["shop"] } }] }] };
  const DENIED = "ns[shop]-policy[p]-rule[0]";
  it.each<[string, Rules[], Partial<Attempt>, string | undefined]>([
    ["no policy", [], {}, undefined],
    ["a policy without rules", [{}], {}, "none"],
    ["an empty rule", [{ rules: [{}] }], {}, undefined],
    ["a namespace", [shop], {}, undefined],
    ["a namespace rule for an unauthenticated client", [shop], { principal: "" }, "none"],
    ["a ServiceAccount", [{ rules: [{ from: [{ source: { serviceAccounts: ["page"] } }] }] }], {}, undefined],
    ["addresses", [{ rules: [{ from: [{ source: { notIpBlocks: ["10.244.0.0/16"] } }] }] }], {}, "none"],
    ["a header", [{ rules: [{ when: [{ key: "request.headers[Team]", values: ["red"] }] }] }], {}, undefined],
    [
      "DENY first",
      [get, { action: "DENY", rules: [{ to: [{ operation: { paths: ["/admin*"] } }] }] }],
      {},
      DENIED,
    ],
    ["ALLOW of a method without HTTP", [get], { request: undefined }, "none"],
    ["DENY of a method without HTTP", [{ ...get, action: "DENY" }], { request: undefined }, DENIED],
  ])("evaluates %s", (_, specs, more, said) => {
    const policies = specs.map((spec) => ({ name: "p", namespace: "shop", spec }));
    expect(denial(policies, { ...asks, ...more })).toBe(said);
  });
});

it.each([
  ["VirtualService", { hosts: "web" }, "spec.hosts must be a list"],
  ["VirtualService", { http: [null] }, "spec.http[0] must be an object"],
  ["VirtualService", { http: [{ match: [{ withoutHeaders: {} }] }] }, "withoutHeaders is unknown"],
  ["PeerAuthentication", { mtls: { mode: "strict" } }, "UNSET, DISABLE, PERMISSIVE, STRICT"],
  ["AuthorizationPolicy", { rules: [{ when: [{ key: "request.auth.claims[iss]" }] }] }, "not simulated"],
] as const)("rejects a %s with %j", (kind, spec, problem) => {
  const object = { apiVersion: "v1", kind, metadata: { name: "a" }, spec };
  expect(read(kind, object).problems.join()).toContain(problem);
});

it.each([
  ["/a/../%61dmin", "/admin"],
  ["/../a/./b/%2e%2E", "/a/"],
  ["//a%2Fb/", "//a%2Fb/"],
])("normalizes the path %s to %s", (path, normal) => expect(normalPath(path)).toBe(normal));

it.each<[Kind, object, string]>([
  ["AuthorizationPolicy", { rules: [{ to: [{ operation: { notPaths: ["/a/{*}"] } }] }] }, "not simulated"],
  [
    "AuthorizationPolicy",
    { rules: [{ from: [{ source: { ipBlocks: ["10.0.0/8"] } }] }] },
    "block of addresses",
  ],
  ["VirtualService", { http: [{ match: [{ uri: { regex: "*" } }] }] }, "regular expression"],
  ["VirtualService", { http: [{ route: [{ weight: -5 }] }] }, "whole number"],
  ["VirtualService", { http: [{ route: [{}, {}] }] }, "total destination weight = 0"],
])("rejects a %s with %j", (kind, spec, why) => {
  const object = { apiVersion: "v1", kind, metadata: { name: "a" }, spec };
  expect(read(kind, object).problems.join()).toContain(why);
});
