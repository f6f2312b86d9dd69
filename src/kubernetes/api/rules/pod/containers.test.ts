import { describe, expect, it } from "vitest";
import {
  container,
  create,
  createErrors,
  draft,
  pod,
  updateErrors,
  withContainer,
} from "../../../../testing/harness/kinds";
import { refuses } from "../../../../testing/harness/refusals";
import type { ApiObject } from "../../types";

const C = "spec.containers[0]";
const I = "spec.initContainers[0]";
const withInit = (extra: object): ApiObject =>
  pod({ initContainers: [{ name: "i", image: "busybox", ...extra }] });
const onCode = (action = "Restart"): object => ({ action, exitCodes: { operator: "In", values: [42] } });
const withFile = (more: object, spec: object = { volumes: [{ name: "v", emptyDir: {} }] }): ApiObject => {
  const fileKeyRef = { volumeName: "v", path: "env", key: "A", ...more };
  return pod({ ...spec, containers: [{ ...container, env: [{ name: "A", valueFrom: { fileKeyRef } }] }] });
};

describe("containers", () => {
  it.each<[string, ApiObject]>([
    [
      "restart on specific exit codes",
      withContainer({ restartPolicy: "Never", restartPolicyRules: [onCode()] }),
    ],
    [
      "use RestartAllContainers",
      withInit({ restartPolicy: "Always", restartPolicyRules: [onCode("RestartAllContainers")] }),
    ],
    ["use fileKeyRef", withFile({})],
    [
      "use a device",
      pod({
        resourceClaims: [{ name: "gpu", resourceClaimName: "one" }],
        containers: [
          {
            ...container,
            resources: {
              claims: [
                { name: "gpu", request: "a" },
                { name: "gpu", request: "b" },
              ],
            },
          },
        ],
      }),
    ],
    ["use huge pages", withContainer({ resources: { limits: { cpu: "1", "hugepages-2Mi": "4Mi" } } })],
    ["use pod-level resources", pod({ resources: { requests: { cpu: "1" }, limits: { memory: "1Gi" } } })],
    ["use hostnameOverride", pod({ hostnameOverride: "db.example.com" })],
  ])("may %s", (_what, object) => expect(createErrors(object)).toEqual([]));

  refuses([
    [
      "rules without a policy",
      withContainer({ restartPolicyRules: [{ action: "Stop" }] }),
      `${C}.restartPolicy: Required value: must specify restartPolicy when restart rules are used`,
      `${C}.restartPolicyRules[0].action: Unsupported value: "Stop": supported values: "Restart",`,
      `${C}.restartPolicyRules[0].exitCodes: Required value: must be specified`,
    ],
    [
      "too many rules, and too many codes",
      withContainer({
        restartPolicy: "Sometimes",
        restartPolicyRules: [
          {
            action: "Restart",
            exitCodes: { operator: "Is", values: Array.from({ length: 256 }, (_, i) => i) },
          },
          ...Array.from({ length: 20 }, () => onCode()),
        ],
      }),
      `${C}.restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "Never", "OnFailure"`,
      `${C}.restartPolicyRules: Too many: 21: must have at most 20 items`,
      `${C}.restartPolicyRules[0].exitCodes.operator: Unsupported value: "Is": supported values: "In", "NotIn"`,
      `${C}.restartPolicyRules[0].exitCodes.values: Too many: 256: must have at most 255 items`,
    ],
    [
      "a RestartContainer resize policy on an init container",
      withInit({ resizePolicy: [{ resourceName: "cpu", restartPolicy: "RestartContainer" }] }),
      `${I}.resizePolicy[0].restartPolicy: Invalid value: "RestartContainer": must not be set to 'RestartContainer'`,
    ],
    [
      "an invalid fileKeyRef",
      withFile({ path: "../env", key: "A=" }, { volumes: [{ name: "v", secret: { secretName: "s" } }] }),
      `${C}.env[0].valueFrom.fileKeyRef.key: Invalid value: "A=": a valid environment variable name`,
      `${C}.env[0].valueFrom.fileKeyRef.path: Invalid value: "../env": must not contain '..'`,
      `${C}.env[0].valueFrom.fileKeyRef.volumeName: Invalid value: "v": referenced volume must be of type emptyDir`,
    ],
    [
      "invalid resource quantities",
      withContainer({
        resources: {
          limits: { "hugepages-2Mi": "3Mi", "example.com/a": "2", storage: "1" },
          requests: { "example.com/a": "1", "requests.example.com/b": "1" },
        },
      }),
      `${C}.resources.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of`,
      `${C}.resources.limits[storage]: Invalid value: "storage": must be a standard resource for containers`,
      `${C}.resources.requests: Invalid value: "1": must be equal to example.com/a limit of 2`,
      `${C}.resources.requests[requests.example.com/b]: Invalid value: "requests.example.com/b": doesn't follow`,
      `${C}.resources.limits: Required value: Limit must be set for non overcommitable resources`,
      // A request defaults to the limit.
      `${C}.resources.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of`,
      `${C}.resources.requests[storage]: Invalid value: "storage": must be a standard resource for containers`,
      `${C}.resources: Forbidden: HugePages require cpu or memory`,
    ],
    [
      "unknown claims and claims without a source",
      pod({
        resourceClaims: [{ name: "a" }],
        containers: [{ ...container, resources: { claims: [{ name: "a" }, { name: "a" }, { name: "b" }] } }],
      }),
      "spec.resourceClaims[0]: Invalid value:",
      `${C}.resources.claims[1]: Duplicate value: "a"`,
      `${C}.resources.claims[2]: Not found: "b": must be one of the names in pod.spec.resourceClaims: a`,
    ],
    [
      "pod-level resources below container resources",
      pod({
        resources: { requests: { cpu: "1" }, limits: { cpu: "2", storage: "1" } },
        containers: [{ ...container, resources: { requests: { cpu: "1500m" }, limits: { cpu: "3" } } }],
      }),
      'spec.resources.limits[storage]: Unsupported value: "storage": supported values: "cpu", "memory"',
      'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container',
      'spec.resources.containers[0][cpu].limits: Invalid value: "3": must be less than or equal to pod limits of 2',
    ],
    [
      "host namespaces with hostUsers: false",
      pod({
        hostUsers: false,
        hostPID: true,
        volumes: [{ name: "d", persistentVolumeClaim: { claimName: "c" } }],
        containers: [{ ...container, volumeDevices: [{ name: "d", devicePath: "/dev/d" }] }],
      }),
      "spec.HostPID: Forbidden: when `hostUsers` is false",
      `${C}.volumeDevices: Forbidden: when \`hostUsers\` is false`,
    ],
    [
      "an invalid hostnameOverride",
      pod({ hostnameOverride: `${"a".repeat(65)}.`, setHostnameAsFQDN: true, runtimeClassName: "" }),
      "spec.hostnameOverride: Forbidden: may not be specified when setHostnameAsFQDN is true",
      "spec.hostnameOverride: Too long: may not be more than 64 bytes",
      `spec.hostnameOverride: Invalid value: "${"a".repeat(65)}.": a lowercase RFC 1123 subdomain`,
      'spec.runtimeClassName: Invalid value: "": a lowercase RFC 1123 subdomain',
    ],
  ]);
});

describe("a gated pod", () => {
  const term = (...values: string[]): object => ({
    matchExpressions: [{ key: "zone", operator: "In", values }],
  });
  const near = (...nodeSelectorTerms: object[]): object => ({
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
  });
  const gated = pod({ schedulingGates: [{ name: "wait" }], nodeSelector: { a: "1" }, ...near(term("a")) });
  const change = (spec: object) => (stored: ReturnType<typeof create>) => ({
    ...stored,
    spec: { ...stored.spec, ...spec },
  });
  const A = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";

  it("may only narrow its node placement", () => {
    const more = {
      matchExpressions: [
        { key: "zone", operator: "In", values: ["a"] },
        { key: "b", operator: "Exists" },
      ],
    };
    expect(updateErrors(gated, change({ nodeSelector: { a: "1", b: "2" }, ...near(more) }))).toEqual([]);
    expect(updateErrors(gated, change({ nodeSelector: { b: "2" } }))[0]).toContain(
      'spec.nodeSelector: Invalid value: {"b":"2"}: only additions to spec.nodeSelector are allowed',
    );
    expect(updateErrors(gated, change(near(term("b"))))[0]).toContain(
      `${A}[0]: Invalid value: {"MatchExpressions"`,
    );
    expect(updateErrors(gated, change(near(term("a"), term("b"))))[0]).toContain(`${A}: Invalid value: [{`);
  });
});

it("merges a spread constraint's matchLabelKeys into its selector", () => {
  const constraint = {
    maxSkew: 1,
    topologyKey: "zone",
    whenUnsatisfiable: "DoNotSchedule",
    labelSelector: {},
  };
  const spec = {
    containers: [container],
    topologySpreadConstraints: [{ ...constraint, matchLabelKeys: ["app"] }],
  };
  const made = create(
    draft("v1", "Pod", { metadata: { name: "x", namespace: "default", labels: { app: "web" } }, spec }),
  );
  expect(made.spec.topologySpreadConstraints[0].labelSelector).toEqual({
    matchExpressions: [{ key: "app", operator: "In", values: ["web"] }],
  });
});
