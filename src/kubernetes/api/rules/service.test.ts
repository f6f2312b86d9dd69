import { describe, expect, it } from "vitest";
import {
  create,
  createErrors,
  definitionOf,
  draft,
  service,
  updateErrors,
} from "../../../testing/harness/kinds";
import { errorText } from "../field-error";
import { lazyRules } from "../lazy-rules";
import type { ApiObject } from "../types";

const ports = [{ port: 80 }];
const balanced = { type: "LoadBalancer", ports };
const MODE = "service.kubernetes.io/topology-mode";
const HINTS = "service.kubernetes.io/topology-aware-hints";
const RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";
const BAD_CIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";
const BAD_IP = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
const ONLY_BALANCED = "Forbidden: may only be used when `type` is 'LoadBalancer'";
const ONLY_CHECKED = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
const NOT_SINGLE = `Invalid value: "PreferDualStack": must be set to 'SingleStack' when releasing the secondary`;
const BAD_NAME =
  "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an " +
  "alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is " +
  "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";

function annotated(annotations: object, spec: object = { ports }): ApiObject {
  return draft("v1", "Service", { metadata: { name: "x", namespace: "default", annotations }, spec });
}

describe("a new Service", () => {
  it.each<[string, object]>([
    ["is plain", { ports }],
    ["specifies its cluster IP", { ports, clusterIP: "10.96.0.9", clusterIPs: ["10.96.0.9"] }],
    ["is headless", { ports, clusterIP: "None", selector: { a: "b" } }],
    ["is headless without ports", { clusterIP: "None" }],
    ["is headless and dual-stack", { clusterIP: "None", ipFamilies: ["IPv4", "IPv6"] }],
    ["is single-stack IPv4", { ports, ipFamilies: ["IPv4"], ipFamilyPolicy: "SingleStack" }],
    ["prefers dual-stack", { ports, ipFamilyPolicy: "PreferDualStack" }],
    ["has type ExternalName", { type: "ExternalName", externalName: "db.example.com." }],
    ["has source ranges", { ...balanced, loadBalancerSourceRanges: ["10.0.0.0/8", " 2001:db8::/64 "] }],
    ["has a loadBalancerClass", { ...balanced, loadBalancerClass: "example.com/small" }],
    [
      "has a healthCheckNodePort",
      { ...balanced, externalTrafficPolicy: "Local", healthCheckNodePort: 31_234 },
    ],
    ["has an appProtocol", { ports: [{ port: 80, appProtocol: "kubernetes.io/h2c" }] }],
    ["keeps traffic on the node", { ports, trafficDistribution: "PreferSameNode" }],
    ["has an external IP", { ports, externalIPs: ["192.0.2.7"] }],
    [
      "uses one port for two protocols",
      {
        ports: [
          { name: "a", port: 53 },
          { name: "b", port: 53, protocol: "UDP" },
        ],
      },
    ],
  ])("is valid if it %s", (_what, spec) => expect(createErrors(service(spec))).toEqual([]));

  it("validates load balancer ingress status", () => {
    const ingressErrors = (spec: object, ...ingress: object[]): string[] => {
      const made = create(service(spec));
      const next = { ...made, status: { loadBalancer: { ingress } } };
      return definitionOf(made).validateStatusUpdate(next, made).map(errorText);
    };
    const at = "status.loadBalancer.ingress";
    expect(
      ingressErrors(balanced, { ip: "192.0.2.7", ipMode: "VIP" }, { hostname: "a.example.com" }),
    ).toEqual([]);
    expect(ingressErrors({ ports }, { ip: "192.0.2.7" })).toEqual([
      `${at}: Forbidden: may only be used when \`spec.type\` is 'LoadBalancer'`,
    ]);
    expect(ingressErrors(balanced, { hostname: "192.0.2.7", ipMode: "VIP" })).toEqual([
      `${at}[0].ipMode: Forbidden: may not be specified when \`ip\` is not set`,
      `${at}[0].hostname: Invalid value: "192.0.2.7": must be a DNS name, not an IP address`,
    ]);
  });

  it("may have a name that begins with a digit", () => {
    expect(createErrors(draft("v1", "Service", { spec: { ports } }, "1a"))).toEqual([]);
    expect(createErrors(draft("v1", "Service", { spec: { ports } }, "a.b"))).toEqual([
      'metadata.name: Invalid value: "a.b": must not contain dots',
    ]);
  });

  it.each<[object, ...string[]]>([
    [{ ports, loadBalancerSourceRanges: ["10.0.0.0/8"] }, `spec.LoadBalancerSourceRanges: ${ONLY_BALANCED}`],
    [
      {
        ...balanced,
        loadBalancerSourceRanges: ["school.example", "10.0.0.0/33", "10.0.0.5/8", "010.0.0.0/8"],
      },
      `spec.LoadBalancerSourceRanges[0]: Invalid value: "school.example": ${BAD_CIDR}`,
      `spec.LoadBalancerSourceRanges[1]: Invalid value: "10.0.0.0/33": ${BAD_CIDR}`,
      'spec.LoadBalancerSourceRanges[2]: Invalid value: "10.0.0.5/8": must not have bits set beyond the prefix length',
      'spec.LoadBalancerSourceRanges[3]: Invalid value: "010.0.0.0/8": must not have leading 0s in IP or prefix length',
    ],
    [
      { ports, ipFamilies: ["IPv5"] },
      'spec.ipFamilies[0]: Unsupported value: "IPv5": supported values: "IPv4", "IPv6"',
    ],
    [{ ports, ipFamilies: ["IPv4", "IPv4"] }, 'spec.ipFamilies[1]: Duplicate value: "IPv4"'],
    [
      { ports, clusterIP: "10.96.0.9", ipFamilies: ["IPv6"] },
      'spec.clusterIPs[0]: Invalid value: "10.96.0.9": expected an IPv6 value as indicated by `ipFamilies[0]`',
    ],
    [
      { ports, ipFamilyPolicy: "Both" },
      'spec.ipFamilyPolicy: Unsupported value: "Both": supported values: ' +
        '"PreferDualStack", "RequireDualStack", "SingleStack"',
    ],
    [{ ports, clusterIP: "10.0.0" }, `spec.clusterIPs[0]: Invalid value: "10.0.0": ${BAD_IP}`],
    [
      { ports, clusterIP: "10.96.0.09" },
      'spec.clusterIPs[0]: Invalid value: "10.96.0.09": must not have leading 0s',
    ],
    [
      { ports, clusterIPs: ["10.96.0.9"] },
      'spec.clusterIPs: Invalid value: ["10.96.0.9"]: must be empty when `clusterIP` is not specified',
    ],
    [
      { ports, clusterIP: "10.96.0.9", clusterIPs: ["10.96.0.8"] },
      'spec.clusterIPs: Invalid value: ["10.96.0.8"]: first value must match `clusterIP`',
    ],
    [
      { ports, clusterIP: "None", clusterIPs: ["None", "10.96.0.9"] },
      'spec.clusterIPs: Invalid value: ["None","10.96.0.9"]: \'None\' must be the first and only value',
    ],
    [
      { ports, clusterIP: "10.96.0.8", clusterIPs: ["10.96.0.8", "10.96.0.9"] },
      'spec.clusterIPs: Invalid value: ["10.96.0.8","10.96.0.9"]: may specify no more than one IP for each IP family',
    ],
    [
      { ports, clusterIP: "10.96.0.8", clusterIPs: ["10.96.0.8", "::1", "::2"] },
      'spec.clusterIPs: Invalid value: ["10.96.0.8","::1","::2"]: may only hold up to 2 values',
    ],
    [
      { ...balanced, externalTrafficPolicy: "Cluster", healthCheckNodePort: 31_234 },
      `spec.healthCheckNodePort: Invalid value: 31234: ${ONLY_CHECKED}`,
    ],
    [
      { ports, healthCheckNodePort: 31_234 },
      `spec.healthCheckNodePort: Invalid value: 31234: ${ONLY_CHECKED}`,
    ],
    [
      { ...balanced, externalTrafficPolicy: "Local", healthCheckNodePort: 65_536 },
      "spec.healthCheckNodePort: Invalid value: 65536: must be between 1 and 65535, inclusive",
    ],
    [
      {
        ports,
        externalIPs: ["127.0.0.1", "0.0.0.0", "169.254.1.1", "224.0.0.1", "host", "::ffff:192.0.2.1"],
      },
      'spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
      'spec.externalIPs[1]: Invalid value: "0.0.0.0": may not be unspecified (0.0.0.0)',
      'spec.externalIPs[2]: Invalid value: "169.254.1.1": ' +
        "may not be in the link-local range (169.254.0.0/16, fe80::/10)",
      'spec.externalIPs[3]: Invalid value: "224.0.0.1": ' +
        "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",
      `spec.externalIPs[4]: Invalid value: "host": ${BAD_IP}`,
      'spec.externalIPs[5]: Invalid value: "::ffff:192.0.2.1": must not be an IPv4-mapped IPv6 address',
    ],
    [{ ports, loadBalancerClass: "example.com/small" }, `spec.loadBalancerClass: ${ONLY_BALANCED}`],
    [{ ...balanced, loadBalancerClass: "a b" }, `spec.loadBalancerClass: Invalid value: "a b": ${BAD_NAME}`],
    [{ ports, allocateLoadBalancerNodePorts: true }, `spec.allocateLoadBalancerNodePorts: ${ONLY_BALANCED}`],
    [
      { ports: [{ port: 80, appProtocol: "not a name!" }] },
      `spec.ports[0].appProtocol: Invalid value: "not a name!": ${BAD_NAME}`,
    ],
    [
      { ports, trafficDistribution: "Random" },
      'spec.trafficDistribution: Unsupported value: "Random": supported values: ' +
        '"PreferClose", "PreferSameZone", "PreferSameNode"',
    ],
    [
      { type: "ExternalName", externalName: "a.example", clusterIP: "10.96.0.9", ipFamilies: ["IPv4"] },
      "spec.clusterIPs: Forbidden: may not be set for ExternalName services",
      "spec.ipFamilies: Forbidden: may not be set for ExternalName services",
    ],
    [
      { ports: [{ port: 80, nodePort: 30_080 }] },
      "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
    ],
    [
      {
        ports: [
          { name: "a", port: 80 },
          { name: "b", port: 80 },
        ],
      },
      'spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,' +
        '"TargetPort":0,"NodePort":0}',
    ],
    [
      { ports, sessionAffinity: "ClientIP", sessionAffinityConfig: { clientIP: { timeoutSeconds: 86_401 } } },
      "spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 86401: " +
        "must be greater than 0 and less than 86400",
    ],
    // In upstream's order.
    [
      { ports: [{ port: 0 }], type: "Pod", sessionAffinity: "Pod", internalTrafficPolicy: "Pod" },
      "spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive",
      "spec.ports[0].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive",
      'spec.sessionAffinity: Unsupported value: "Pod": supported values: "ClientIP", "None"',
      'spec.type: Unsupported value: "Pod": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
      'spec.internalTrafficPolicy: Unsupported value: "Pod": supported values: "Cluster", "Local"',
    ],
  ])("is rejected with %j", (spec, ...messages) => expect(createErrors(service(spec))).toEqual(messages));

  it("requires consistent annotations and fields", () => {
    expect(createErrors(annotated({ [MODE]: "Auto", [HINTS]: "Auto" }))).toEqual([]);
    expect(createErrors(annotated({ [MODE]: "Auto", [HINTS]: "Disabled" }))).toEqual([
      `metadata.annotations[${MODE}]: Invalid value: "Auto": must match annotations[${HINTS}] when both are specified`,
    ]);
    expect(createErrors(annotated({ [RANGES]: "10.0.0.0/8, 192.0.2.0/24" }, balanced))).toEqual([]);
    expect(createErrors(annotated({ [RANGES]: " " }, balanced))).toEqual([]);
    expect(createErrors(annotated({ [RANGES]: "10.0.0.0/8,foo" }))).toEqual([
      `metadata.annotations[${RANGES}]: ${ONLY_BALANCED}`,
      `metadata.annotations[${RANGES}]: Invalid value: "foo": ${BAD_CIDR}`,
    ]);
  });
});

describe("Service updates", () => {
  const existing = { ports, clusterIP: "10.96.0.9", clusterIPs: ["10.96.0.9"], ipFamilies: ["IPv4"] };
  const both = {
    ports,
    clusterIP: "10.96.0.9",
    clusterIPs: ["10.96.0.9", "2001:db8::7"],
    ipFamilies: ["IPv4", "IPv6"],
    ipFamilyPolicy: "PreferDualStack",
  };
  const checked = { ...balanced, externalTrafficPolicy: "Local", healthCheckNodePort: 31_234 };

  it.each<[string, object, object, ...string[]]>([
    [
      "reject changing the cluster IP",
      existing,
      { clusterIP: "10.96.0.8" },
      'spec.clusterIPs[0]: Invalid value: ["10.96.0.8"]: may not change once set',
    ],
    [
      "reject becoming headless",
      existing,
      { clusterIP: "None" },
      'spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set',
    ],
    ["allow upgrading to dual-stack", existing, { ipFamilyPolicy: "RequireDualStack" }],
    [
      "reject changing the primary IP family",
      existing,
      { clusterIPs: existing.clusterIPs, ipFamilies: ["IPv6", "IPv4"] },
      'spec.clusterIPs[0]: Invalid value: "10.96.0.9": expected an IPv6 value as indicated by `ipFamilies[0]`',
    ],
    ["allow downgrading to single-stack", both, { ...existing, ipFamilyPolicy: "SingleStack" }],
    [
      "require SingleStack to release the secondary IP",
      both,
      existing,
      `spec.ipFamilyPolicy: ${NOT_SINGLE} clusterIP`,
      `spec.ipFamilyPolicy: ${NOT_SINGLE} ipFamily`,
    ],
    [
      "reject changing loadBalancerClass",
      { ...balanced, loadBalancerClass: "a" },
      { loadBalancerClass: "b" },
      'spec.loadBalancerClass: Invalid value: "b": may not change once set',
    ],
    [
      "reject changing healthCheckNodePort",
      checked,
      { healthCheckNodePort: 31_235 },
      "spec.healthCheckNodePort: Forbidden: field is immutable",
    ],
    ["allow changing externalTrafficPolicy", checked, { externalTrafficPolicy: "Cluster" }],
    [
      "allow changing from LoadBalancer to ClusterIP",
      { ...checked, loadBalancerClass: "a" },
      { type: "ClusterIP" },
    ],
    [
      "allow only existing legacy IPs",
      { ...balanced, externalIPs: ["192.0.2.07"], loadBalancerSourceRanges: ["10.0.0.1/8"] },
      { externalIPs: ["192.0.2.07", "192.0.2.08"] },
      'spec.externalIPs[1]: Invalid value: "192.0.2.08": must not have leading 0s',
    ],
    ["allow changing to ExternalName", existing, { type: "ExternalName", externalName: "a.example" }],
    ["allow removing external IPs", { ports, externalIPs: ["192.0.2.7"] }, { externalIPs: undefined }],
  ])("%s", (_what, before, change, ...messages) => {
    const next = (stored: any): object => ({ ...stored, spec: { ...stored.spec, ...change } });
    expect(updateErrors(service(before), next)).toEqual(messages);
  });
});

it.each<[object, ...string[]]>([
  [{ type: "ExternalName", externalName: "a.example" }],
  [{ clusterIP: "None", ipFamilies: ["IPv4", "IPv6"] }],
  [
    { ports, ipFamilies: ["IPv6"] },
    'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster',
  ],
  [
    { ports, ipFamilies: ["IPv4", "IPv6"] },
    "spec.ipFamilyPolicy: Invalid value: \"SingleStack\": must be 'RequireDualStack' or 'PreferDualStack' when " +
      "multiple IP families are specified",
  ],
  [
    { ports, ipFamilyPolicy: "RequireDualStack" },
    'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
  ],
  [
    { ports, clusterIP: "2001:db8::7" },
    'spec.clusterIPs[0]: Invalid value: ["2001:db8::7"]: IPv6 is not configured on this cluster',
  ],
])("checks whether the cluster can allocate an IP for %j", (spec, ...messages) => {
  expect(
    lazyRules
      .get()
      .service.validateSupport(create(service(spec)))
      .map(errorText),
  ).toEqual(messages);
});

it.each<[object, ...string[]]>([
  [{ ports }],
  [{ ports, clusterIP: "None" }],
  [
    { ports, externalIPs: ["192.0.2.7"] },
    "spec.externalIPs is deprecated and may no longer be implemented in some clusters",
  ],
  [
    { ports, clusterIP: "None", sessionAffinity: "ClientIP", externalIPs: ["192.0.2.7"] },
    "spec.externalIPs is ignored for headless services",
    "spec.SessionAffinity is ignored for headless services",
  ],
  [{ ports, externalName: "a.example" }, 'spec.externalName is ignored when spec.type is not "ExternalName"'],
])("returns the expected warnings for %j", (spec, ...texts) => {
  const object = service(spec);
  expect(definitionOf(object).warnings(create(object), undefined)).toEqual(texts);
});
