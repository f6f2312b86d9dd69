import { describe, expect, it } from "vitest";
import { errorText } from "../field-error";
import { findByName } from "../registry";
import type { ApiObject } from "../types";

/** Defaults an object and returns its validation errors. */
function problems(resource: string, body: object, name = "x"): string[] {
  const def = findByName(resource)!;
  const metadata = def.namespaced ? { name, namespace: "default" } : { name };
  const object = { apiVersion: def.apiVersion, kind: def.kind, metadata, ...body } as ApiObject;
  return def.validateCreate(def.prepareForCreate(def.applyDefaults(object))).map(errorText);
}

const RULE = { operations: ["CREATE"], apiGroups: [""], apiVersions: ["v1"], resources: ["pods"] };
const WEBHOOK = {
  name: "check.example.com",
  clientConfig: { service: { namespace: "ns", name: "hook" } },
  admissionReviewVersions: ["v1"],
  sideEffects: "None",
  rules: [RULE],
};
const POLICY = {
  matchConstraints: { resourceRules: [RULE] },
  validations: [{ expression: "object.spec.replicas <= 5" }],
};

const MUTATING = {
  matchConstraints: { resourceRules: [RULE] },
  mutations: [{ patchType: "JSONPatch", jsonPatch: { expression: "[]" } }],
  reinvocationPolicy: "Never",
};
const GPU = { devices: { requests: [{ name: "gpu", exactly: { deviceClassName: "gpu.example.com" } }] } };

describe("objects created by installers", () => {
  it.each<[string, object, string?]>([
    ["validatingwebhookconfigurations", { webhooks: [WEBHOOK] }],
    ["mutatingwebhookconfigurations", { webhooks: [{ ...WEBHOOK, reinvocationPolicy: "IfNeeded" }] }],
    ["validatingwebhookconfigurations", {}],
    ["validatingadmissionpolicies", { spec: POLICY }],
    ["validatingadmissionpolicybindings", { spec: { policyName: "x", validationActions: ["Deny"] } }],
    ["mutatingadmissionpolicies", { spec: MUTATING }],
    ["mutatingadmissionpolicybindings", { spec: { policyName: "x" } }],
    ["resourceclaims", { spec: GPU }],
    ["resourceclaimtemplates", { spec: { spec: GPU } }],
    [
      "apiservices",
      {
        spec: {
          group: "a.io",
          version: "v1",
          groupPriorityMinimum: 100,
          versionPriority: 100,
          service: { namespace: "ns", name: "x" },
        },
      },
      "v1.a.io",
    ],
    ["csidrivers", { spec: {} }, "disk.example.com"],
    ["volumeattributesclasses", { driverName: "disk.example.com", parameters: { iops: "3000" } }],
  ])("are accepted: %s", (resource, body, name) => {
    expect(problems(resource, body, name)).toEqual([]);
  });

  it("are defaulted", () => {
    const def = findByName("validatingwebhookconfigurations")!;
    const made = def.applyDefaults({
      apiVersion: def.apiVersion,
      kind: def.kind,
      metadata: { name: "x" },
      webhooks: [WEBHOOK],
    } as ApiObject);
    expect(made).toMatchObject({
      webhooks: [
        {
          failurePolicy: "Fail",
          matchPolicy: "Equivalent",
          timeoutSeconds: 10,
          clientConfig: { service: { port: 443 } },
          rules: [{ scope: "*" }],
        },
      ],
    });
    expect(made).not.toHaveProperty("webhooks.0.reinvocationPolicy");
  });

  it.each<[string, object, string[]]>([
    [
      "validatingwebhookconfigurations",
      { webhooks: [{ ...WEBHOOK, name: "short", clientConfig: {}, timeoutSeconds: 31 }] },
      [
        'webhooks[0].name: Invalid value: "short": should be a domain with at least three segments separated by dots',
        "webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds",
        "webhooks[0].clientConfig: Required value: exactly one of url or service is required",
      ],
    ],
    [
      "mutatingwebhookconfigurations",
      { webhooks: [{ ...WEBHOOK, sideEffects: "Some", clientConfig: { url: "http://a.b/c" } }] },
      [
        'webhooks[0].sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"',
        "webhooks[0].clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; " +
          "desired format: https://host[/path]",
      ],
    ],
    [
      "validatingadmissionpolicies",
      { spec: { validations: [] } },
      [
        "spec.matchConstraints: Required value",
        "spec.validations: Required value: validations or auditAnnotations must contain at least one item",
        "spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item",
      ],
    ],
    [
      "mutatingadmissionpolicies",
      {
        spec: {
          matchConstraints: { resourceRules: [{ ...RULE, operations: ["DELETE"] }] },
          mutations: [{ patchType: "JSONPatch", applyConfiguration: { expression: "Object{}" } }],
        },
      },
      [
        'spec.matchConstraints.resourceRules.operations: Unsupported value: "DELETE": supported values: ' +
          '"CONNECT", "CREATE", "UPDATE"',
        'spec.mutations[0].applyConfiguration: Invalid value: "{applyConfiguration}": must not be specified when ' +
          "patchType is JSONPatch",
        "spec.mutations[0].jsonPatch: Required value: must be specified when patchType is JSONPatch",
        "spec.reinvocationPolicy: Required value",
      ],
    ],
    [
      "resourceclaims",
      { spec: { devices: { requests: [{ name: "gpu" }, { name: "gpu", exactly: { count: -1 } }] } } },
      [
        "spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is required",
        'spec.devices.requests[1].name: Duplicate value: "gpu"',
        "spec.devices.requests[1].exactly.deviceClassName: Required value",
        "spec.devices.requests[1].exactly.count: Invalid value: -1: must be greater than zero",
      ],
    ],
    [
      "apiservices",
      { spec: { group: "a.io", version: "v1", groupPriorityMinimum: 0, versionPriority: 1 } },
      [
        'metadata.name: Invalid value: "x": must be `spec.version+"."+spec.group`: "v1.a.io"',
        "spec.groupPriorityMinimum: Invalid value: 0: must be positive and less than 20000",
      ],
    ],
    [
      "horizontalpodautoscalers",
      {
        metadata: { name: "x", namespace: "default" },
        spec: { maxReplicas: 2, scaleTargetRef: { kind: "..", name: "a/b" } },
      },
      [
        "spec.scaleTargetRef.kind: Invalid value: \"..\": may not be '..'",
        "spec.scaleTargetRef.name: Invalid value: \"a/b\": may not contain '/'",
        'spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group',
      ],
    ],
    [
      "certificatesigningrequests",
      { spec: { request: "eA==", usages: ["any"], signerName: "kubernetes.io/kube-apiserver-client" } },
      ["spec.request: Invalid value: []byte{0x78}: PEM block type must be CERTIFICATE REQUEST"],
    ],
  ])("are rejected if invalid: %s", (resource, body, expected) => {
    expect(problems(resource, body)).toEqual(expected);
  });
});
