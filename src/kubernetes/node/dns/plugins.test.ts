import { describe, expect, it } from "vitest";
import type { Service } from "../../api/types";
import { COREFILE, parseCorefile, type ServerBlock } from "./corefile";
import { blockFor, outcomeOf, type DnsOutcome } from "./plugins";
import type { ServiceLookup } from "./records";

const alias = (externalName: string): Service =>
  ({ spec: { type: "ExternalName", externalName } }) as Service;
const SERVICES: Readonly<Record<string, Service | undefined>> = {
  web: { spec: { clusterIP: "10.96.0.7" } } as Service,
  alias: alias("web.default.svc.cluster.local."),
  outside: alias("db.example.com"),
  circle: alias("circle.default.svc.cluster.local"),
};
const known: ServiceLookup = {
  service: (namespace, name) => (namespace === "default" ? SERVICES[name] : undefined),
  slices: () => [],
  hasNamespace: (name) => name === "default",
  allServices: () => [],
};

function blocksOf(text: string): readonly ServerBlock[] {
  const parsed = parseCorefile(text, "Corefile");
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

function query(text: string, name: string, synced = true): DnsOutcome | undefined {
  const block = blockFor(blocksOf(text), name);
  return block && outcomeOf(block, name, synced ? known : undefined);
}

const found = (...addresses: string[]): DnsOutcome => ({ code: "NOERROR", addresses });
const WEB = "web.default.svc.cluster.local";
/** Inserts lines before the `kubernetes` plugin. */
const withLines = (...lines: string[]): string =>
  COREFILE.replace("    kubernetes", `${lines.join("\n")}\n    kubernetes`);

describe("the default Corefile", () => {
  it("resolves cluster names, and returns NXDOMAIN for unknown ones", () => {
    expect(query(COREFILE, WEB)).toEqual(found("10.96.0.7"));
    expect(query(COREFILE, "10-1-2-3.default.pod.cluster.local")).toEqual(found("10.1.2.3"));
    expect(query(COREFILE, "no.default.svc.cluster.local")).toMatchObject({ code: "NXDOMAIN" });
    expect(query(COREFILE, "nosuch.example")).toMatchObject({ code: "NXDOMAIN" });
    expect(query(COREFILE, WEB, false)).toMatchObject({ code: "SERVFAIL" });
  });
});

describe("an ExternalName Service", () => {
  const cname = (name: string, data: string) => ({
    name: `${name}.default.svc.cluster.local`,
    type: "CNAME",
    data,
  });

  it("resolves to a CNAME and the target's records", () => {
    expect(query(COREFILE, "alias.default.svc.cluster.local")).toEqual({
      ...found("10.96.0.7"),
      records: [cname("alias", WEB), { name: WEB, type: "A", data: "10.96.0.7" }],
    });
    expect(query(COREFILE, "outside.default.svc.cluster.local")).toEqual({
      ...found(),
      records: [cname("outside", "db.example.com")],
    });
    expect(query(COREFILE, "circle.default.svc.cluster.local")).toMatchObject({ code: "SERVFAIL" });
  });
});

describe("a custom Corefile", () => {
  it("serves hosts entries, and falls through for other names", () => {
    const text = withLines("hosts {", "  10.0.0.9 shop.example.com # ours", "  fallthrough", "}");
    expect(query(text, "shop.example.com")).toEqual(found("10.0.0.9"));
    expect(query(text, WEB)).toEqual(found("10.96.0.7"));
    const alone = withLines("hosts {", "  10.0.0.9 shop.example.com", "}");
    expect(query(alone, WEB)).toMatchObject({ code: "NXDOMAIN" });
  });

  it("rewrites names", () => {
    expect(query(withLines(`rewrite name shop.example.com ${WEB}`), "shop.example.com")).toEqual(
      found("10.96.0.7"),
    );
    const suffix = withLines("rewrite stop name suffix .shop.internal .default.svc.cluster.local");
    expect(query(suffix, "web.shop.internal")).toEqual(found("10.96.0.7"));
  });

  it("forwards a stub zone", () => {
    const text = `${COREFILE}\nconsul.local:53 {\n  errors\n  cache 30\n  forward . 10.150.0.1\n}\n`;
    expect(query(text, "db.consul.local")).toEqual({ servers: ["10.150.0.1"], name: "db.consul.local" });
    expect(query(text, WEB)).toEqual(found("10.96.0.7"));
  });

  it.each([
    [withLines("hostz {", "}"), "Corefile:7 - Error during parsing: Unknown directive 'hostz'"],
    [COREFILE.slice(0, -3), "Corefile:22 - Error during parsing: Unexpected EOF"],
  ])("reports syntax errors", (text, error) => {
    expect(parseCorefile(text, "Corefile")).toEqual({ ok: false, error });
  });
});
