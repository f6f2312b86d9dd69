import { expect, it } from "vitest";
import type { DnsType } from "../../../machine/wire/dns";
import type { EndpointSlice, Service } from "../../api/types";
import { ownersOf } from "./rare-records";
import { lookUp, type ServiceLookup } from "./records";

const specs: Readonly<Record<string, Partial<Service["spec"]>>> = {
  "default/web": { clusterIP: "10.96.0.7", ports: [{ name: "http", protocol: "TCP", port: 80 }] },
  "default/db": { clusterIP: "None" },
  "default/alias": { type: "ExternalName", externalName: "web.default.svc.cluster.local." },
  "default/outside": { type: "ExternalName", externalName: "example.com" },
  "default/circle": { type: "ExternalName", externalName: "circle.default.svc.cluster.local" },
};
const endpoints = [
  { addresses: ["10.244.1.2"], hostname: "db-0", conditions: { ready: true } },
  { addresses: ["10.244.1.3"], hostname: "db-1", conditions: { ready: false } },
  { addresses: ["10.244.1.4"] },
];
const known: ServiceLookup = {
  service: (namespace, name) => {
    const spec = specs[`${namespace}/${name}`];
    return spec && ({ spec } as Service);
  },
  slices: (_namespace, service) =>
    service === "db" || service === "web"
      ? [{ endpoints, ports: [{ name: "sql", protocol: "TCP", port: 5432 }] } as unknown as EndpointSlice]
      : [],
  hasNamespace: (name) => name === "default",
  allServices: () =>
    Object.entries(specs).map(([key, spec]) => {
      const [namespace, name] = key.split("/");
      return { metadata: { namespace, name }, spec } as Service;
    }),
};

it.each([
  ["web.default.svc", ["10.96.0.7"]],
  ["x.web.default.svc", undefined],
  ["db-0.web.default.svc", ["10.244.1.2"]],
  ["db-1.web.default.svc", undefined],
  ["10-244-1-4.web.default.svc", ["10.244.1.4"]],
  ["web.other.svc", undefined],
  ["db.default.svc", ["10.244.1.2", "10.244.1.4"]],
  ["db-0.db.default.svc", ["10.244.1.2"]],
  ["db-1.db.default.svc", undefined],
  ["10-244-1-4.db.default.svc", ["10.244.1.4"]],
  ["10-244-9-9.default.pod", ["10.244.9.9"]],
  ["10-244-9-9.other.pod", undefined],
  ["web-1.default.pod", undefined],
  ["default", undefined],
  ["default.svc", []],
  ["other.svc", undefined],
  ["_http._tcp.web.default.svc", ["10.96.0.7"]],
  ["_https._tcp.web.default.svc", undefined],
])("%s is %j", (name, addresses) => {
  const answer = lookUp(`${name}.cluster.local`, "cluster.local", known);
  expect(answer.code === "NOERROR" ? answer.addresses : undefined).toEqual(addresses);
});

it.each<[DnsType, string, string[]]>([
  ["CNAME", "outside.default.svc", ["CNAME example.com"]],
  ["SRV", "_http._tcp.web.default.svc", ["SRV 0 100 80 web.default.svc", "A 10.96.0.7"]],
  [
    "SRV",
    "db.default.svc",
    [
      "SRV 0 50 5432 db-0.db.default.svc",
      "SRV 0 50 5432 10-244-1-4.db.default.svc",
      "A 10.244.1.2",
      "A 10.244.1.4",
    ],
  ],
  ["AAAA", "web.default.svc", []],
])("%s of %s is %j", (type, name, expected) => {
  const { records = [] } = lookUp(`${name}.cluster.local`, "cluster.local", known, type);
  expect(records.map((r) => `${r.type} ${r.data.replace(".cluster.local", "")}`)).toEqual(expected);
});

it.each([
  ["7.0.96.10", "web.default.svc.cluster.local"],
  ["2.1.244.10", "db-0.db.default.svc.cluster.local"],
  ["9.9.9.9", undefined],
])("reverse-resolves %s to %s", (address, name) => {
  expect(ownersOf(`${address}.in-addr.arpa`, "cluster.local", known).records?.[0]?.data).toBe(name);
});
