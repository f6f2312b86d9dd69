import { describe, expect, it } from "vitest";
import type { Ingress } from "../../kubernetes/api/types";
import { choose } from "./routing";
import { upstreamName } from "./controller";
import { serversOf } from "./servers";

type Path = readonly [path: string, service: string, type?: "Exact" | "Prefix" | "ImplementationSpecific"];

interface Given {
  readonly annotations?: Readonly<Record<string, string>>;
  readonly tls?: readonly string[];
  readonly fallback?: string;
}

let made = 0;
const to = (service: string) => ({ service: { name: service, port: { number: 80 } } });

function ingress(
  host: string,
  paths: readonly Path[],
  { annotations = {}, tls, fallback }: Given = {},
): Ingress {
  const prefixed = Object.entries(annotations).map(([k, v]) => [`nginx.ingress.kubernetes.io/${k}`, v]);
  const rule = {
    ...(host === "" ? {} : { host }),
    http: {
      paths: paths.map(([path, service, pathType = "Prefix"]) => ({ path, pathType, backend: to(service) })),
    },
  };
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: {
      name: `i-${++made}`,
      namespace: "default",
      creationTimestamp: `2026-01-01T00:${String(made % 60).padStart(2, "0")}:00Z`,
      annotations: Object.fromEntries(prefixed) as Record<string, string>,
    },
    spec: {
      ...(paths.length === 0 ? {} : { rules: [rule] }),
      ...(tls === undefined ? {} : { tls: [{ hosts: [...tls], secretName: "cert" }] }),
      ...(fallback === undefined ? {} : { defaultBackend: to(fallback) }),
    },
    status: {},
  } as unknown as Ingress;
}

/** Returns `service path`, a redirect or `404`. `randomValue` is the canary draw out of 100. */
function routeRequest(
  ingresses: readonly Ingress[],
  url: string,
  headers: Readonly<Record<string, string>> = {},
  randomValue = 0,
): string {
  const [, scheme = "http", host = "", text = "/"] = /^(?:(https?):\/\/)?([^/]*)(\/.*)?$/.exec(url) ?? [];
  const path = text.replace(/\?.*/, "");
  const asked = { path, text, headers: { host, ...headers } };
  const choice = choose(serversOf(ingresses), asked, scheme as "http", { below: () => randomValue });
  if (choice.kind === "nobody") return "404";
  if (choice.kind === "redirect") return `${choice.status} ${choice.to}`;
  return `${upstreamName(choice.backend).replace(/^default-(.*)-80$/, "$1")} ${choice.path}`;
}

describe("precedence of an Exact path over an identical Prefix path", () => {
  const exact: Path = ["/foo", "exact", "Exact"];
  const prefix: Path = ["/foo", "prefix"];
  it.each([
    ["listed after the prefix", [ingress("a", [prefix, exact])]],
    ["listed before the prefix", [ingress("a", [exact, prefix])]],
    ["in a newer Ingress", [ingress("a", [prefix]), ingress("a", [exact])]],
  ])("%s", (_where, rules) => {
    expect(["a/foo", "a/foo/", "a/foo/bar"].map((url) => routeRequest(rules, url))).toEqual([
      "exact /foo",
      "prefix /foo/",
      "prefix /foo/bar",
    ]);
  });
});

describe("hosts", () => {
  const rules = [
    ingress("a.example", [["/", "a"]]),
    ingress("*.b.example", [["/", "wild"]]),
    ingress("", [["/any", "any"]]),
  ];
  it.each([
    ["a.example/x", "a /x"],
    ["A.Example:8080/x", "a /x"],
    ["www.b.example/", "wild /"],
    ["b.example/", "404"],
    ["x.y.b.example/", "404"],
    ["10.0.0.1/any", "any /any"],
    ["other/", "404"],
    ["a.example/any", "a /any"],
  ])("%s → %s", (url, expected) => expect(routeRequest(rules, url)).toBe(expected));
});

describe("paths", () => {
  const rules = [
    ingress("s", [
      ["/", "root"],
      ["/foo", "foo"],
      ["/foo/bar", "bar"],
      ["/one", "one", "Exact"],
      ["/v", "literal", "ImplementationSpecific"],
    ]),
    ingress("t", [["/foo", "foo"]]),
  ];
  it.each([
    ["s/", "root /"],
    ["s/foo", "foo /foo"],
    ["s/foo/", "foo /foo/"],
    ["s/foo/x?a=b", "foo /foo/x?a=b"],
    ["s/foobar", "root /foobar"],
    ["s/foo/bar/1", "bar /foo/bar/1"],
    ["s/one", "one /one"],
    ["s/one/", "root /one/"],
    ["s/version", "literal /version"],
    ["t/", "404"],
    ["t/foobar", "404"],
  ])("%s → %s", (url, expected) => expect(routeRequest(rules, url)).toBe(expected));
});

describe("annotations", () => {
  it.each([
    ["/", "/testpath", "s/testpath/x", "web /"],
    ["/$2", "/something(/|$)(.*)", "s/something", "web /"],
    ["/$2", "/something(/|$)(.*)", "s/something/new?a=1", "web /new?a=1"],
    ["/$2", "/something(/|$)(.*)", "s/other", "404"],
    ["/$1", "/api/(v[", "s/api/v1", "404"],
  ])("rewrite-target %s of %s: %s → %s", (target, path, url, expected) => {
    const rules = [
      ingress("s", [[path, "web", "ImplementationSpecific"]], { annotations: { "rewrite-target": target } }),
    ];
    expect(routeRequest(rules, url)).toBe(expected);
  });

  it("redirects TLS hosts to HTTPS unless disabled", () => {
    const rules = (annotations: Given["annotations"] = {}) => [
      ingress("s", [["/", "web"]], { annotations, tls: ["s"] }),
    ];
    expect(routeRequest(rules(), "s/x?y")).toBe("308 https://s/x?y");
    expect(routeRequest(rules(), "https://s/x")).toBe("web /x");
    expect(routeRequest(rules({ "ssl-redirect": "false" }), "s/x")).toBe("web /x");
    const forced = [ingress("s", [["/", "web"]], { annotations: { "force-ssl-redirect": "true" } })];
    expect(routeRequest(forced, "s/")).toBe("308 https://s/");
  });

  it("routes to canaries by weight, header or cookie", () => {
    const canary = (annotations: Given["annotations"]) => [
      ingress("s", [["/", "old"]]),
      ingress("s", [["/", "new"]], { annotations: { canary: "true", ...annotations } }),
    ];
    const weighed = canary({ "canary-weight": "30" });
    expect([routeRequest(weighed, "s", {}, 29), routeRequest(weighed, "s", {}, 30)]).toEqual([
      "new /",
      "old /",
    ]);
    const header = canary({ "canary-by-header": "X-New" });
    const answers = ["always", "never", "yes"].map((value) => routeRequest(header, "s", { "x-new": value }));
    expect(answers).toEqual(["new /", "old /", "old /"]);
    const valued = canary({ "canary-by-header": "X-New", "canary-by-header-value": "yes" });
    expect(routeRequest(valued, "s", { "x-new": "yes" })).toBe("new /");
    expect(routeRequest(canary({ "canary-by-cookie": "new" }), "s", { cookie: "a=b; new=always" })).toBe(
      "new /",
    );
    expect(routeRequest([canary({})[1] as Ingress], "s")).toBe("404");
  });
});

describe("unmatched requests", () => {
  it("uses the Ingress's default backend", () => {
    expect(routeRequest([ingress("", [], { fallback: "all" })], "x/y")).toBe("all /y");
    const rules = [ingress("s", [["/a", "a"]], { fallback: "rest" })];
    expect([routeRequest(rules, "s/a"), routeRequest(rules, "s/b"), routeRequest(rules, "t/b")]).toEqual([
      "a /a",
      "rest /b",
      "404",
    ]);
  });

  it("prefers the older of two Ingresses with the same host and path", () => {
    expect(routeRequest([ingress("s", [["/", "first"]]), ingress("s", [["/", "second"]])], "s")).toBe(
      "first /",
    );
  });
});
