/** Validation of kinds that are usually written by installers and controllers. */
import { describe, expect, it } from "vitest";
import { createErrors, draft, statusErrors, updateErrors } from "../../../testing/harness/kinds";
import { refuses } from "../../../testing/harness/refusals";
import type { ApiObject } from "../types";

const storage = (kind: string, body: object): ApiObject => draft("storage.k8s.io/v1", kind, body);
const slice = (addressType: string, endpoint: object, more: object = {}): ApiObject =>
  draft("discovery.k8s.io/v1", "EndpointSlice", { addressType, endpoints: [endpoint], ...more });
const subset = (more: object): ApiObject => draft("v1", "Endpoints", { subsets: [more] });
const rule = { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] };
const policy = (spec: object): ApiObject =>
  draft("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", {
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: "true" }], ...spec },
  });

it.each<[string, ApiObject]>([
  ["an FQDN", slice("FQDN", { addresses: ["db.example.com"] })],
  ["an IPv6 address", slice("IPv6", { addresses: ["2001:db8::1"], hints: { forZones: [{ name: "a" }] } })],
  ["endpoints", subset({ addresses: [{ ip: "10.0.0.1", hostname: "db-0" }], ports: [{ port: 80 }] })],
  ["a driver", storage("CSIDriver", { spec: { tokenRequests: [{ audience: "a" }] } })],
  ["a policy", policy({ variables: [{ name: "a", expression: "1" }] })],
])("accepts %s", (_what, object) => expect(createErrors(object)).toEqual([]));

const E = "endpoints[0]";
refuses([
  [
    "wrong-family and invalid addresses",
    slice("IPv4", { addresses: ["2001:db8::1", "127.0.0.1", "010.0.0.1"], nodeName: "A", hostname: "a.b" }),
    `${E}.addresses: Invalid value: "2001:db8::1": must be an IPv4 address`,
    `${E}.addresses[1]: Invalid value: "127.0.0.1": may not be in the loopback range`,
    `${E}.addresses[2]: Invalid value: "010.0.0.1": must not have leading 0s`,
    `${E}.nodeName: Invalid value: "A": a lowercase RFC 1123 subdomain`,
    `${E}.hostname: Invalid value: "a.b": must not contain dots`,
  ],
  [
    "an unqualified name, and duplicate ports and hints",
    slice(
      "FQDN",
      { addresses: ["db"], hints: { forZones: [{ name: "a" }, { name: "a" }] } },
      { ports: [{ port: 1 }, { port: 2, appProtocol: "a b" }] },
    ),
    'ports[1].name: Duplicate value: ""',
    'ports[1].appProtocol: Invalid value: "a b": name part must consist of',
    `${E}.addresses[0]: Invalid value: "db": should be a domain with at least two segments separated by dots`,
    `${E}.hints.forZones[1].name: Duplicate value: "a"`,
  ],
  [
    "invalid endpoint IPs and ports",
    subset({
      addresses: [{ ip: "169.254.0.1" }],
      ports: [{ port: 0 }, { name: "a", port: 1, protocol: "X" }],
    }),
    'subsets[0].addresses[0].ip: Invalid value: "169.254.0.1": may not be in the link-local range',
    "subsets[0].ports[0].name: Required value",
    "subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive",
    'subsets[0].ports[1].protocol: Unsupported value: "X": supported values: "SCTP", "TCP", "UDP"',
  ],
  [
    "invalid CSIDriver periods and token requests",
    storage("CSIDriver", {
      spec: {
        nodeAllocatableUpdatePeriodSeconds: 5,
        tokenRequests: [{ audience: "a", expirationSeconds: 60 }, { audience: "a" }],
      },
    }),
    "spec.tokenRequests[0].expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes",
    'spec.tokenRequests[1].audience: Duplicate value: "a"',
    "spec.nodeAllocatableUpdatePeriodSeconds: Invalid value: 5: must be greater than or equal to 10 seconds",
  ],
  [
    "duplicate CSINode drivers",
    storage("CSINode", {
      spec: {
        drivers: [
          { name: "a", nodeID: "n", topologyKeys: ["zone", "zone"] },
          { name: "a", nodeID: "", allocatable: { count: -1 } },
        ],
      },
    }),
    'spec.drivers[0]: Duplicate value: "zone"',
    "spec.drivers[1].nodeID: Required value",
    "spec.drivers[1].allocatable.count: Invalid value: -1: must be greater than or equal to 0",
    'spec.drivers[1].name: Duplicate value: "a"',
  ],
  [
    "invalid allowedTopologies",
    storage("StorageClass", {
      provisioner: "a",
      allowedTopologies: [
        { matchLabelExpressions: [{ key: "zone", values: ["a", "a"] }, { key: "zone" }] },
        { matchLabelExpressions: [{ key: "zone", values: ["b"] }] },
        { matchLabelExpressions: [{ key: "zone", values: ["b"] }] },
      ],
    }),
    'allowedTopologies[0].matchLabelExpressions[0].values[1]: Duplicate value: "a"',
    "allowedTopologies[0].matchLabelExpressions[1].values: Required value",
    'allowedTopologies[0].matchLabelExpressions[1].key: Duplicate value: "zone"',
    'allowedTopologies[2].matchLabelExpressions: Duplicate value: ""',
  ],
  [
    "a malformed admission policy",
    policy({
      paramKind: { apiVersion: "a/b/c", kind: "A b" },
      matchConstraints: {
        resourceRules: [{ ...rule, resourceNames: ["a", "a"] }],
        excludeResourceRules: [{}],
      },
      variables: [{ name: "in", expression: "1" }],
      validations: [{ expression: "true", message: "a\nb", reason: "Because" }],
      auditAnnotations: [{ key: "a" }],
    }),
    'spec.paramKind.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c',
    'spec.paramKind.kind: Invalid value: "A b": may have mixed case, but should otherwise match: a DNS-1035 label',
    'spec.matchConstraints.resourceRules[0].resourceNames[1]: Duplicate value: "a"',
    "spec.matchConstraints.excludeResourceRules[0].operations: Required value",
    "spec.matchConstraints.excludeResourceRules[0].apiGroups: Required value",
    "spec.matchConstraints.excludeResourceRules[0].apiVersions: Required value",
    "spec.matchConstraints.excludeResourceRules[0].resources: Required value",
    'spec.variables[0].name: Invalid value: "in": must be a valid CEL identifier',
    'spec.validations[0].message: Invalid value: "a\\nb": must not contain line breaks',
    'spec.validations[0].reason: Unsupported value: "Because": supported values: "Forbidden", "Invalid"',
    "spec.auditAnnotations[0].valueExpression: Required value: valueExpression is not specified",
  ],
  [
    "empty volumeClaimTemplates",
    draft("apps/v1", "StatefulSet", {
      spec: {
        selector: { matchLabels: { a: "b" } },
        template: {
          metadata: { labels: { a: "b" } },
          spec: { hostname: "No Name", containers: [{ name: "c", image: "c" }] },
        },
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: {} }],
      },
    }),
    "spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required",
    "spec.volumeClaimTemplates[0].spec.resources[storage]: Required value",
  ],
]);

describe("update validation", () => {
  const budget = draft("policy/v1", "PodDisruptionBudget", { spec: { minAvailable: 1 } });

  it("rejects changes to immutable CSIDriver and CSIStorageCapacity fields", () => {
    const driver = storage("CSIDriver", { spec: {} });
    const change = (spec: object) => (stored: ApiObject & { spec?: object }) => ({
      ...stored,
      spec: { ...stored.spec, ...spec },
    });
    expect(updateErrors(driver, change({ attachRequired: false }))).toEqual([
      "spec.attachedRequired: Invalid value: false: field is immutable",
    ]);
    const capacity = storage("CSIStorageCapacity", { storageClassName: "a" });
    expect(updateErrors(capacity, (stored) => ({ ...stored, storageClassName: "b" }))).toEqual([
      'storageClassName: Invalid value: "b": field is immutable',
    ]);
  });

  it("rejects changes to a CSINode driver's identity", () => {
    const known = { name: "a", nodeID: "n", topologyKeys: ["zone"], allocatable: { count: 5 } };
    const more = { ...known, allocatable: { count: 9 } };
    const errors = (...drivers: object[]): string[] =>
      updateErrors(storage("CSINode", { spec: { drivers: [known] } }), (stored) => ({
        ...stored,
        spec: { drivers },
      }));
    expect(errors(more, { name: "b", nodeID: "m" })).toEqual([]);
    expect(errors({ name: "a", nodeID: "m" })).toEqual([
      'CSINodeDriver: Invalid value: {"Name":"a","NodeID":"m","TopologyKeys":null,"Allocatable":null}: ' +
        "field is immutable",
    ]);
  });

  it("requires a reason and a transition time on conditions", () => {
    const status = { conditions: [{ type: "A", status: "Yes" }], expectedPods: -1 };
    expect(statusErrors(budget, status)).toEqual([
      'status.conditions[0].status: Unsupported value: "Yes": supported values: "False", "True", "Unknown"',
      "status.conditions[0].lastTransitionTime: Required value: must be set",
      "status.conditions[0].reason: Required value: must be set",
      "status.expectedPods: Invalid value: -1: must be greater than or equal to 0",
    ]);
  });
});
