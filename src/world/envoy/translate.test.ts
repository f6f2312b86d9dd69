import { describe, expect, it } from "vitest";
import type { EndpointSlice, Namespace, Service } from "../../kubernetes/api/types";
import { filtered, redirection } from "./filters";
import { commonHost } from "./hosts";
import type { Gateway, HttpRoute, Listener, ReferenceGrant } from "../../kubernetes/api/gateway-api";
import { entryFor, targetOf } from "./table";
import { translate, type GatewayInputs } from "./translate";

const meta = (name: string, namespace = "default") => ({
  name,
  namespace,
  uid: name,
  resourceVersion: "1",
  creationTimestamp: "2026-01-01T00:00:00Z",
});

const service = (name: string, namespace: string): Service =>
  ({ metadata: meta(name, namespace), spec: { ports: [{ port: 80 }] } }) as unknown as Service;
const slice = (ip: string): EndpointSlice =>
  ({ ports: [{ port: 8080 }], endpoints: [{ addresses: [ip] }] }) as unknown as EndpointSlice;
const SERVICES: Readonly<Record<string, string>> = {
  "default/a": "10.0.0.1",
  "default/b": "10.0.0.2",
  "other/c": "10.0.0.3",
};

const http: Listener = { name: "http", port: 80, protocol: "HTTP" };

function world(
  routes: readonly HttpRoute["spec"][],
  more: Partial<GatewayInputs> = {},
  listeners = [http],
): GatewayInputs {
  const gateway = { metadata: meta("gw"), spec: { gatewayClassName: "x", listeners } } as unknown as Gateway;
  return {
    gateways: [gateway],
    routes: routes.map((spec, i) => ({
      apiVersion: "",
      kind: "HTTPRoute",
      metadata: meta(`r${i}`),
      spec: { parentRefs: [{ name: "gw" }], ...spec },
    })),
    grants: [],
    namespace: (name) => ({ metadata: { labels: { name } } }) as unknown as Namespace,
    secret: () => undefined,
    service: (key) =>
      SERVICES[key] === undefined ? undefined : service(key.split("/")[1] ?? "", key.split("/")[0] ?? ""),
    slices: (key) => [slice(SERVICES[key] ?? "")],
    ...more,
  };
}

const to = (name: string, more: object = {}) => ({ name, port: 80, ...more });
const path = (value: string, type: "Exact" | "PathPrefix" | "RegularExpression" = "PathPrefix") => ({
  path: { type, value },
});

/** Returns the address that a request is routed to. */
function ask(
  given: GatewayInputs,
  host: string,
  text: string,
  more: { method?: string; headers?: object; luck?: number } = {},
) {
  const [only = "", query = ""] = text.split("?");
  const request = {
    path: only,
    method: more.method ?? "GET",
    headers: { host, ...more.headers },
    query: Object.fromEntries(new URLSearchParams(query)) as Record<string, string>,
  };
  const [table] = translate(given).tables.get("default/gw") ?? [];
  const entry = table && entryFor(table, request);
  if (entry === undefined) return 404;
  const target = targetOf(entry, { below: () => more.luck ?? 0 });
  return target?.addresses === undefined ? 500 : target.addresses[0];
}

const verdictsOf = (given: GatewayInputs): readonly string[] =>
  translate(given).routes.flatMap(({ verdicts }) => verdicts.map(({ type, reason }) => `${type}: ${reason}`));

it.each([
  [undefined, "a.example", "a.example"],
  ["*.example", "a.example", "a.example"],
  ["a.example", "*.example", "a.example"],
  ["*.example", "example", undefined],
  ["a.example", "b.example", undefined],
  ["*.example", undefined, "*.example"],
])("intersects listener hostname %s and route hostname %s as %s", (listener, route, expected) => {
  expect(commonHost(listener, route)).toBe(expected);
});

describe("routes", () => {
  const given = world([
    {
      hostnames: ["shop.example"],
      rules: [
        { matches: [path("/")], backendRefs: [to("a")] },
        { matches: [path("/cart")], backendRefs: [to("b")] },
        { matches: [path("/cart/x", "Exact")], backendRefs: [to("a")] },
        { matches: [{ ...path("/"), headers: [{ name: "X-New", value: "yes" }] }], backendRefs: [to("b")] },
        { matches: [{ ...path("/"), queryParams: [{ name: "v", value: "2" }] }], backendRefs: [to("b")] },
        { matches: [path("/v[0-9]+/.*", "RegularExpression")], backendRefs: [to("b")] },
      ],
    },
    { hostnames: ["*.example"], rules: [{ matches: [path("/wild")], backendRefs: [to("a")] }] },
  ]);
  it.each([
    ["shop.example", "/", {}, "10.0.0.1:8080"],
    ["shop.example:8080", "/cart/1", {}, "10.0.0.2:8080"],
    ["shop.example", "/cartoon", {}, "10.0.0.1:8080"],
    ["shop.example", "/cart/x", {}, "10.0.0.1:8080"],
    ["shop.example", "/", { headers: { "x-new": "yes" } }, "10.0.0.2:8080"],
    ["shop.example", "/?v=2", {}, "10.0.0.2:8080"],
    ["shop.example", "/v1/a", {}, "10.0.0.2:8080"],
    ["a.b.example", "/wild", {}, "10.0.0.1:8080"],
    ["a.b.example", "/", {}, 404],
    ["other", "/", {}, 404],
  ])("%s%s %j → %s", (host, text, more, expected) => expect(ask(given, host, text, more)).toBe(expected));

  it("splits requests by weight", () => {
    const split = world([{ rules: [{ backendRefs: [to("a", { weight: 9 }), to("b", { weight: 1 })] }] }]);
    expect([0, 8, 9].map((luck) => ask(split, "x", "/", { luck }))).toEqual([
      "10.0.0.1:8080",
      "10.0.0.1:8080",
      "10.0.0.2:8080",
    ]);
  });
});

describe("error conditions", () => {
  const one = (
    spec: HttpRoute["spec"],
    more: Partial<GatewayInputs> = {},
    listener: Partial<Listener> = {},
  ) => verdictsOf(world([spec], more, [{ ...http, ...listener }]));
  const rules = [{ backendRefs: [to("a")] }];
  const grant = {
    metadata: meta("g", "other"),
    spec: {
      from: [{ group: "gateway.networking.k8s.io", kind: "HTTPRoute", namespace: "default" }],
      to: [{ group: "", kind: "Service" }],
    },
  } as unknown as ReferenceGrant;

  it.each([
    ["a valid route", one({ rules }), ["Accepted: Accepted", "ResolvedRefs: ResolvedRefs"]],
    [
      "a missing Service",
      one({ rules: [{ backendRefs: [to("z")] }] }),
      ["Accepted: Accepted", "ResolvedRefs: BackendNotFound"],
    ],
    [
      "a missing port",
      one({ rules: [{ backendRefs: [to("a", { port: 81 })] }] }),
      ["Accepted: Accepted", "ResolvedRefs: PortNotFound"],
    ],
    [
      "a Service in another namespace",
      one({ rules: [{ backendRefs: [to("c", { namespace: "other" })] }] }),
      ["Accepted: Accepted", "ResolvedRefs: RefNotPermitted"],
    ],
    [
      "a reference allowed by a ReferenceGrant",
      one({ rules: [{ backendRefs: [to("c", { namespace: "other" })] }] }, { grants: [grant] }),
      ["Accepted: Accepted", "ResolvedRefs: ResolvedRefs"],
    ],
    [
      "no such listener",
      one({ rules, parentRefs: [{ name: "gw", sectionName: "x" }] }),
      ["Accepted: NoMatchingParent", "ResolvedRefs: ResolvedRefs"],
    ],
    [
      "a hostname mismatch",
      one({ rules, hostnames: ["b"] }, {}, { hostname: "a" }),
      ["Accepted: NoMatchingListenerHostname", "ResolvedRefs: ResolvedRefs"],
    ],
    [
      "a listener that does not allow the route",
      one(
        { rules },
        {},
        { allowedRoutes: { namespaces: { from: "Selector", selector: { matchLabels: { a: "b" } } } } },
      ),
      ["Accepted: NotAllowedByListeners", "ResolvedRefs: ResolvedRefs"],
    ],
  ])("%s", (_, found, expected) => expect(found).toEqual(expected));

  it("reports a listener's missing certificate", () => {
    const tls = { certificateRefs: [{ name: "cert" }] };
    const [result] =
      translate(world([], {}, [{ ...http, protocol: "HTTPS", tls }])).listeners.get("default/gw") ?? [];
    expect(result?.verdicts).toContainEqual(
      expect.objectContaining({
        reason: "InvalidCertificateRef",
        message: "Secret default/cert does not exist.",
      }),
    );
  });
});

describe("filters", () => {
  const asked = { path: "/old/a", text: "/old/a?b", headers: { host: "shop.example", drop: "1" } } as never;
  const entry = (filters: object[]) =>
    ({ match: { path: { type: "PathPrefix", value: "/old" } }, filters }) as never;

  it("modifies headers and rewrites paths", () => {
    const change = { set: [{ name: "Env", value: "x" }], remove: ["drop"] };
    const rewrite = { path: { type: "ReplacePrefixMatch", replacePrefixMatch: "/" } };
    expect(filtered(entry([{ requestHeaderModifier: change }, { urlRewrite: rewrite }]), asked)).toEqual({
      text: "/a?b",
      headers: { host: "shop.example", env: "x" },
    });
  });

  it("redirects requests", () => {
    expect(
      redirection(entry([{ requestRedirect: { scheme: "https", statusCode: 301 } }]), asked, "http"),
    ).toEqual({
      status: 301,
      to: "https://shop.example/old/a?b",
    });
  });
});
