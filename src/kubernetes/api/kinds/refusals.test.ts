import { expect, it } from "vitest";
import { createErrors, draft } from "../../../testing/harness/kinds";
import { refuses } from "../../../testing/harness/refusals";
import type { ApiObject } from "../types";

const quota = (spec: object): ApiObject => draft("v1", "ResourceQuota", { spec });
const limits = (...list: object[]): ApiObject => draft("v1", "LimitRange", { spec: { limits: list } });
const secret = (type: string, data: object): ApiObject =>
  draft("v1", "Secret", { type: `kubernetes.io/${type}`, data });
const text = (value: string): string => btoa(value);
const S = "spec.scopeSelector.matchExpressions";
const L = "spec.limits[0]";

it.each<[string, ApiObject]>([
  [
    "a VolumeAttributesClass quota",
    quota({ hard: { "requests.storage": "1Gi" }, scopes: ["VolumeAttributesClass"] }),
  ],
  [
    "a PriorityClass quota",
    quota({
      hard: { pods: "1" },
      scopeSelector: { matchExpressions: [{ scopeName: "PriorityClass", operator: "In", values: ["a"] }] },
    }),
  ],
  ["a maximum-size Secret", draft("v1", "Secret", { data: { a: text("a".repeat(1024 * 1024)) } })],
  ["a Docker config Secret", secret("dockerconfigjson", { ".dockerconfigjson": text('{"auths":{}}') })],
  ["dual-stack pod CIDRs", draft("v1", "Node", { spec: { podCIDRs: ["10.0.0.0/24", "2001:db8::/64"] } })],
])("accepts %s", (_what, object) => expect(createErrors(object)).toEqual([]));

refuses([
  [
    "fractional integer resources",
    draft("v1", "Node", {
      status: { allocatable: { cpu: "1500m", "a.example/gpu": "2500m", pods: "1500m" } },
    }),
    'status.allocatable.a.example/gpu: Invalid value: "2500m": must be an integer',
    'status.allocatable.pods: Invalid value: "1500m": must be an integer',
  ],
  [
    "invalid declared features and swap capacity",
    draft("v1", "Node", {
      status: {
        declaredFeatures: ["B/c", "B/c", "A", "b", "C".repeat(254)],
        nodeInfo: { swap: { capacity: 0 } },
      },
    }),
    'status.declaredFeatures[1]: Duplicate value: "B/c"',
    'status.declaredFeatures[2]: Invalid value: "A": list must be sorted alphabetically',
    'status.declaredFeatures[3]: Invalid value: "b": invalid feature name "b": must start with an UpperCamelCase',
    `status.declaredFeatures[4]: Invalid value: "${"C".repeat(254)}": list must be sorted alphabetically`,
    `status.declaredFeatures[4]: Invalid value: "${"C".repeat(254)}": invalid feature name`,
    "metadata.nodeSwapStatus.capacity: Invalid value: 0: must be greater than zero",
  ],
  [
    "an invalid namespace",
    { ...secret("tls", {}), type: "Opaque", metadata: { name: "x", namespace: "A" } } as ApiObject,
    'metadata.namespace: Invalid value: "A": a lowercase RFC 1123 label must consist of',
  ],
  [
    "conflicting and inapplicable scopes",
    quota({
      hard: { "requests.ephemeral-storage": "1Gi", cpu: "1" },
      scopes: ["BestEffort", "NotBestEffort"],
    }),
    'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: unsupported scope applied to resource',
    'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: unsupported scope applied to resource',
    'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: unsupported scope applied to resource',
    'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: conflicting scopes',
  ],
  [
    "invalid scope selectors",
    quota({
      hard: { pods: "1" },
      scopeSelector: {
        matchExpressions: [
          { scopeName: "Terminating", operator: "In", values: ["a"] },
          { scopeName: "PriorityClass", operator: "Is" },
          { scopeName: "Nobody", operator: "Exists" },
        ],
      },
    }),
    `${S}.operator: Invalid value: "In": must be 'Exists' when scope is any of`,
    `${S}.operator: Invalid value: "Is": not a valid selector operator`,
    `${S}.scopeName: Invalid value: "Nobody": unsupported scope`,
  ],
  [
    "an unknown limit type",
    limits({ type: "Thing", max: { cpu: "1" } }),
    `${L}.type: Invalid value: "Thing": must be a standard limit type or fully qualified`,
  ],
  [
    "a ratio above max/min",
    limits({ type: "Container", min: { cpu: "1" }, max: { cpu: "2" }, maxLimitRequestRatio: { cpu: "3" } }),
    `${L}.maxLimitRequestRatio[cpu]: Invalid value: "3": ratio 3 is greater than max/min = 2.000000`,
  ],
  [
    "unequal defaults for an extended resource",
    limits({
      type: "Container",
      default: { "example.com/a": "2" },
      defaultRequest: { "example.com/a": "1" },
    }),
    `${L}.defaultRequest[example.com/a]: Invalid value: "1": default value 2 must equal to defaultRequest value 1 in`,
  ],
  [
    "an oversized ConfigMap",
    draft("v1", "ConfigMap", { data: { a: "ü".repeat(524_289) } }),
    "[]: Too long: may not be more than 1048576 bytes",
  ],
  [
    "an invalid Docker config",
    secret("dockerconfigjson", { ".dockerconfigjson": text("[]") }),
    'data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": json: cannot unmarshal array into Go',
  ],
  ["an empty key", secret("ssh-auth", { "ssh-privatekey": "" }), "data[ssh-privatekey]: Required value"],
  [
    "two pod CIDRs of one IP family",
    draft("v1", "Node", { spec: { podCIDRs: ["10.0.0.0/24", "10.0.1.0/8"] } }),
    'spec.podCIDRs[1]: Invalid value: "10.0.1.0/8": must not have bits set beyond the prefix length',
    'spec.podCIDRs: Invalid value: ["10.0.0.0/24","10.0.1.0/8"]: may specify no more than one CIDR for each IP',
  ],
]);
