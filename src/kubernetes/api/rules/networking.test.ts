import { expect, it } from "vitest";
import { createErrors, draft, updateErrors } from "../../../testing/harness/kinds";
import { refuses } from "../../../testing/harness/refusals";
import type { ApiObject } from "../types";

const GROUP = "networking.k8s.io/v1";
const ingressClass = (parameters: object): ApiObject =>
  draft(GROUP, "IngressClass", { spec: { controller: "a.example/b", parameters } });
const range = (...cidrs: string[]): ApiObject => draft(GROUP, "ServiceCIDR", { spec: { cidrs } });
const address = (
  name: string,
  parentRef: object | undefined = { resource: "services", name: "a" },
): ApiObject => draft(GROUP, "IPAddress", { spec: { parentRef } }, name);
const backend = { service: { name: "a", port: { number: 80 } } };
const ingress = (host: string, path: string, secretName = "a"): ApiObject => {
  const rule = { host, http: { paths: [{ path, pathType: "Exact", backend }] } };
  return draft(GROUP, "Ingress", { spec: { rules: [rule], tls: [{ secretName }] } });
};
const MAP = { kind: "ConfigMap", name: "a" };
const P = "spec.parameters";

it.each<[string, ApiObject]>([
  ["a class with parameters", ingressClass(MAP)],
  ["a class with parameters in a namespace", ingressClass({ ...MAP, scope: "Namespace", namespace: "b" })],
  ["ranges of both families", range("10.0.0.0/24", "2001:db8::/64")],
  ["an address", address("10.0.0.1")],
  ...["2001:db8::7", "::", "::1", "1::", "2001:db8:0:1::2", "1:0:2:3:4:5:6:7"].map(
    (ip): [string, ApiObject] => [ip, address(ip)],
  ),
])("accepts %s", (_what, object) => expect(createErrors(object)).toEqual([]));

refuses([
  [
    "an invalid parameters reference",
    ingressClass({ apiGroup: "A", kind: "a/b", name: "..", namespace: "b" }),
    `${P}.apiGroup: Invalid value: "A": a lowercase RFC 1123 subdomain must`,
    `${P}.kind: Invalid value: "a/b": may not contain '/'`,
    `${P}.name: Invalid value: "..": may not be '..'`,
    `${P}.namespace: Forbidden: \`parameters.scope\` is set to 'Cluster'`,
  ],
  [
    "namespaced parameters without a namespace",
    ingressClass({ ...MAP, scope: "Namespace" }),
    `${P}.namespace: Required value: \`parameters.scope\` is set to 'Namespace'`,
  ],
  [
    "parameters with an invalid namespace",
    ingressClass({ ...MAP, scope: "Namespace", namespace: "a_b" }),
    `${P}.namespace: Invalid value: "a_b": a lowercase RFC 1123 label must`,
  ],
  ["no range", range(), "spec.cidrs: Required value: at least one CIDR required"],
  [
    "three ranges",
    range("10.0.0.0/24", "10.1.0.0/24", "2001:db8::/64"),
    'spec.cidrs: Invalid value: {"cidrs":["10.0.0.0/24","10.1.0.0/24","2001:db8::/64"]}: may only hold up to 2 values',
  ],
  [
    "two ranges of one family",
    range("10.0.0.0/24", "10.1.0.0/24"),
    'spec.cidrs: Invalid value: ["10.0.0.0/24","10.1.0.0/24"]: may specify no more than one IP for each IP family',
  ],
  [
    "invalid and non-canonical CIDRs",
    range("10.0.0.1", "2001:DB8::/64"),
    'spec.cidrs[0]: Invalid value: "10.0.0.1": must be a valid CIDR value',
    'spec.cidrs[1]: Invalid value: "2001:DB8::/64": must be in canonical form ("2001:db8::/64")',
  ],
  [
    "a non-canonical address",
    address("2001:db8:0::7"),
    'metadata.name: Invalid value: "2001:db8:0::7": must be in canonical form ("2001:db8::7")',
  ],
  [
    "an invalid parentRef",
    address("10.0.0.1", { group: "A", name: "a%" }),
    'spec.parentRef.group: Invalid value: "A": a lowercase RFC 1123 subdomain must',
    "spec.parentRef.resource: Required value",
    "spec.parentRef.name: Invalid value: \"a%\": may not contain '%'",
  ],
]);

it("allows adding the other IP family to a ServiceCIDR", () => {
  const change =
    (...cidrs: string[]) =>
    (stored: ApiObject) => ({ ...stored, spec: { cidrs } });
  expect(updateErrors(range("10.0.0.0/24"), change("10.0.0.0/24", "2001:db8::/64"))).toEqual([]);
  expect(updateErrors(range("10.0.0.0/24"), change("10.1.0.0/24"))).toEqual([
    'spec.cidrs[0]: Invalid value: "10.1.0.0/24": field is immutable',
  ]);
});

it("allows a NetworkPolicy to keep a legacy invalid CIDR", () => {
  const policy = (...cidrs: string[]): ApiObject =>
    draft(GROUP, "NetworkPolicy", {
      spec: { ingress: [{ from: cidrs.map((cidr) => ({ ipBlock: { cidr } })) }] },
    });
  expect(updateErrors(policy("10.0.0.1/8"), () => policy("192.0.2.0/24", "10.0.0.1/8"))).toEqual([]);
  expect(updateErrors(policy("10.0.0.1/8"), () => policy("10.0.0.2/8"))).toEqual([
    'spec.ingress[0].from[0].ipBlock.cidr: Invalid value: "10.0.0.2/8": ' +
      "must not have bits set beyond the prefix length",
  ]);
});

it("allows an Ingress to keep legacy invalid values", () => {
  const refused = (from: ApiObject, to: ApiObject): number => updateErrors(from, () => to).length;
  const whole = ingress("*.a.example", "/a");
  expect(refused(whole, ingress("*.a.example", "a"))).toBe(1);
  expect(refused(whole, ingress("*.a.example", "/a", "a b"))).toBe(1);
  expect(refused(ingress("*.a.example", "b", "b c"), ingress("*.a.example", "a", "a b"))).toBe(0);
  expect(refused(ingress("*.a.example", "b"), ingress("b.a.example", "a"))).toBe(1);
});
