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

function ask(text: string, name: string, synced = true): DnsOutcome | undefined {
  const block = blockFor(blocksOf(text), name);
  return block && outcomeOf(block, name, synced ? known : undefined);
}

const found = (...addresses: string[]): DnsOutcome => ({ code: "NOERROR", addresses });
const WEB = "web.default.svc.cluster.local";
/** As lessons change it: lines before the plugin `kubernetes`. */
const withLines = (...lines: string[]): string =>
  COREFILE.replace("    kubernetes", `${lines.join("\n")}\n    kubernetes`);

describe("CoreDNS as kubeadm configures it", () => {
  it("answers for the cluster, and knows no world outside", () => {
    expect(ask(COREFILE, WEB)).toEqual(found("10.96.0.7"));
    expect(ask(COREFILE, "10-1-2-3.default.pod.cluster.local")).toEqual(found("10.1.2.3"));
    expect(ask(COREFILE, "no.default.svc.cluster.local")).toMatchObject({ code: "NXDOMAIN" });
    expect(ask(COREFILE, "nosuch.example")).toMatchObject({ code: "NXDOMAIN" });
    expect(ask(COREFILE, WEB, false)).toMatchObject({ code: "SERVFAIL" });
  });
});

describe("a name that stands for another", () => {
  const cname = (name: string, data: string) => ({
    name: `${name}.default.svc.cluster.local`,
    type: "CNAME",
    data,
  });

  it("is answered with that name, and with what it means", () => {
    expect(ask(COREFILE, "alias.default.svc.cluster.local")).toEqual({
      ...found("10.96.0.7"),
      records: [cname("alias", WEB), { name: WEB, type: "A", data: "10.96.0.7" }],
    });
    expect(ask(COREFILE, "outside.default.svc.cluster.local")).toEqual({
      ...found(),
      records: [cname("outside", "db.example.com")],
    });
    expect(ask(COREFILE, "circle.default.svc.cluster.local")).toMatchObject({ code: "SERVFAIL" });
  });
});

describe("CoreDNS as somebody has configured it", () => {
  it("knows hosts of its own, and asks on for others", () => {
    const text = withLines("hosts {", "  10.0.0.9 shop.example.com # ours", "  fallthrough", "}");
    expect(ask(text, "shop.example.com")).toEqual(found("10.0.0.9"));
    expect(ask(text, WEB)).toEqual(found("10.96.0.7"));
    const alone = withLines("hosts {", "  10.0.0.9 shop.example.com", "}");
    expect(ask(alone, WEB)).toMatchObject({ code: "NXDOMAIN" });
  });

  it("answers for one name as for another", () => {
    expect(ask(withLines(`rewrite name shop.example.com ${WEB}`), "shop.example.com")).toEqual(
      found("10.96.0.7"),
    );
    const suffix = withLines("rewrite stop name suffix .shop.internal .default.svc.cluster.local");
    expect(ask(suffix, "web.shop.internal")).toEqual(found("10.96.0.7"));
  });

  it("leaves a zone to another server", () => {
    const text = `${COREFILE}\nconsul.local:53 {\n  errors\n  cache 30\n  forward . 10.150.0.1\n}\n`;
    expect(ask(text, "db.consul.local")).toEqual({ servers: ["10.150.0.1"], name: "db.consul.local" });
    expect(ask(text, WEB)).toEqual(found("10.96.0.7"));
  });

  it.each([
    [withLines("hostz {", "}"), "Corefile:7 - Error during parsing: Unknown directive 'hostz'"],
    [COREFILE.slice(0, -3), "Corefile:22 - Error during parsing: Unexpected EOF"],
  ])("says what it does not understand", (text, error) => {
    expect(parseCorefile(text, "Corefile")).toEqual({ ok: false, error });
  });
});
