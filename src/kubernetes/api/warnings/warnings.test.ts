import { describe, expect, it } from "vitest";
import { deployments } from "../kinds/deployment";
import { endpoints } from "../kinds/endpoints";
import { ingresses } from "../kinds/ingress";
import { pods } from "../kinds/pod";
import { services } from "../kinds/service";
import type { Deployment, Ingress, Pod, PodSpec, Service } from "../types";
import { podWarnings } from "./pod-spec";
import { ignoredFieldWarnings } from "./ignored-fields";

const spec = (more: object = {}): PodSpec =>
  ({ containers: [{ name: "c", image: "i" }], ...more }) as PodSpec;
const container = (more: object): PodSpec => spec({ containers: [{ name: "c", image: "i", ...more }] });
const annotated = (...names: string[]) => ({
  annotations: Object.fromEntries(names.map((name) => [name, ""])),
});
const HIDES = 'hides previous definition of "A", which may be dropped when using apply';
const NO_SELECTOR = "a null labelSelector results in matching no pod";

describe("podWarnings", () => {
  it("returns no warnings for a valid spec", () => {
    const ports = [{ containerPort: 80 }, { containerPort: 80, protocol: "UDP" }];
    const env = [{ name: "A", value: "x" }, { name: "A", value: "$(A)y" }, { name: "B" }];
    expect(podWarnings(container({ ports, env, resources: { limits: { memory: "1Gi" } } }), {})).toEqual([]);
  });

  it.each<[string, PodSpec, string[]]>([
    [
      "deprecated node labels",
      spec({ nodeSelector: { "beta.kubernetes.io/os": "linux", x: "y" } }),
      ['spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead'],
    ],
    [
      "deprecated node labels in affinity",
      spec({
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [
                { matchExpressions: [{ key: "beta.kubernetes.io/arch", operator: "Exists" }] },
              ],
            },
          },
        },
      }),
      [
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]." +
          "matchExpressions[0].key: beta.kubernetes.io/arch is deprecated since v1.14; " +
          'use "kubernetes.io/arch" instead',
      ],
    ],
    [
      "a deprecated topology key and a null selector",
      spec({ topologySpreadConstraints: [{ topologyKey: "failure-domain.beta.kubernetes.io/zone" }] }),
      [
        "spec.topologySpreadConstraints[0].topologyKey: failure-domain.beta.kubernetes.io/zone is " +
          'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
        `spec.topologySpreadConstraints[0].labelSelector: ${NO_SELECTOR}`,
      ],
    ],
    [
      "deprecated volume plugins",
      spec({ volumes: [{ name: "a" }, { name: "b", gitRepo: {} }, { name: "c", storageos: {} }] }),
      [
        "spec.volumes[1].gitRepo: deprecated in v1.11, and disabled by default in v1.33+",
        "spec.volumes[2].storageOS: deprecated in v1.22, non-functional in v1.25+",
      ],
    ],
    [
      "duplicate host aliases and empty pull secrets",
      spec({ hostAliases: [{ ip: "1.1.1.1" }, { ip: "1.1.1.1" }], imagePullSecrets: [{ name: "" }] }),
      [
        'spec.hostAliases[1].ip: duplicate ip "1.1.1.1"',
        'spec.imagePullSecrets[0].name: invalid empty name ""',
      ],
    ],
    [
      "fractional bytes",
      container({ resources: { limits: { memory: "100m" }, requests: { cpu: "100m" } } }),
      [
        'spec.containers[0].resources.limits[memory]: fractional byte value "100m" is invalid, must be an integer',
      ],
    ],
    [
      "shadowed environment variables",
      container({
        env: [
          { name: "A", value: "1" },
          { name: "A", value: "2" },
          { name: "A", value: "$(A)" },
        ],
      }),
      [`spec.containers[0].env[1]: ${HIDES}`, `spec.containers[0].env[2]: ${HIDES}`],
    ],
    [
      "conflicting ports",
      container({
        ports: [{ containerPort: 80 }, { containerPort: 80 }, { containerPort: 80, hostPort: 8080 }],
      }),
      [
        "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]",
        "spec.containers[0].ports[2]: overlapping port definition with spec.containers[0].ports[0]",
        "spec.containers[0].ports[2]: overlapping port definition with spec.containers[0].ports[1]",
      ],
    ],
    [
      "hostIP without hostPort",
      container({ ports: [{ containerPort: 80, hostIP: "1.2.3.4" }] }),
      [
        "spec.containers[0].ports[0]: hostIP set without hostPort: " +
          "{Name: HostPort:0 ContainerPort:80 Protocol:TCP HostIP:1.2.3.4}",
      ],
    ],
    [
      "affinity with a null selector",
      spec({
        affinity: {
          podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: "z" }] },
        },
      }),
      [
        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector: " +
          NO_SELECTOR,
      ],
    ],
    [
      "a negative grace period",
      spec({ terminationGracePeriodSeconds: -1 }),
      [
        "spec.terminationGracePeriodSeconds: must be >= 0; " +
          "negative values are invalid and will be treated as 1",
      ],
    ],
  ])("warns about %s", (_what, input, texts) => {
    expect(podWarnings(input, {})).toEqual(texts);
  });

  it.each<[string, string]>([
    [
      "scheduler.alpha.kubernetes.io/critical-pod",
      'non-functional in v1.16+; use the "priorityClassName" field',
    ],
    ["seccomp.security.alpha.kubernetes.io/pod", 'non-functional in v1.27+; use the "seccompProfile" field'],
    [
      "container.seccomp.security.alpha.kubernetes.io/c",
      'non-functional in v1.27+; use the "seccompProfile"',
    ],
  ])("warns about the annotation %s", (name, text) => {
    const [warning] = podWarnings(spec(), annotated(name));
    expect(warning).toContain(`metadata.annotations[${name}]: ${text}`);
  });

  it("prefixes paths with the template's path", () => {
    const twice = container({ ports: [{ containerPort: 80 }, { containerPort: 80 }] });
    expect(podWarnings(twice, {}, "spec.template")).toEqual([
      "spec.template.spec.containers[0].ports[1]: duplicate port definition with " +
        "spec.template.spec.containers[0].ports[0]",
    ]);
  });
});

describe("warnings by kind", () => {
  const bad = spec({ terminationGracePeriodSeconds: -1 });

  it("are returned for created and updated pods", () => {
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "a.b" }, spec: bad, status: {} } as Pod;
    expect(pods.warnings(pod, undefined)).toEqual([
      expect.stringContaining("metadata.name: this is used in the Pod's hostname, which can result in"),
      expect.stringContaining("spec.terminationGracePeriodSeconds: must be >= 0"),
    ]);
    expect(pods.warnings(pod, pod)).toEqual([]);
    expect(pods.warnings(pod, { ...pod, spec: spec() })).toHaveLength(1);
  });

  it("are returned for templates", () => {
    const made = { metadata: { name: "d" }, spec: { template: { spec: bad } } } as unknown as Deployment;
    expect(deployments.warnings(made, undefined)).toEqual([
      expect.stringContaining("spec.template.spec.terminationGracePeriodSeconds: must be >= 0"),
    ]);
    expect(deployments.warnings(made, { ...made })).toEqual([]);
  });

  it("leave out healthCheckNodePort, which kube-proxy serves", () => {
    const warningsFor = (fields: Service["spec"]): readonly string[] =>
      // The warning depends only on the kind and the spec.
      ignoredFieldWarnings({ apiVersion: "v1", kind: "Service", spec: fields } as Service, undefined);
    expect(warningsFor({ healthCheckNodePort: 30_999 })).toEqual([]);
    expect(warningsFor({ trafficDistribution: "PreferClose" })).toHaveLength(1);
  });

  it("list unsimulated fields once per object", () => {
    const made = (of: object, podOf: object = {}): Deployment => {
      const containers = [{ name: "a" }, { name: "b", ...of }, { name: "c", ...of }];
      const template = { spec: { containers, ...podOf } };
      return { apiVersion: "apps/v1", kind: "Deployment", spec: { template } } as unknown as Deployment;
    };
    const livenessProbe = { grpc: { port: 80, service: "one" } };
    const drops = { securityContext: { capabilities: { drop: ["NET_RAW"] } } };
    const at = "spec.template.spec";
    const probe = `${at}.containers[1].livenessProbe.grpc.service`;
    const text = `nothing in the simulation acts on ${probe}, ${at}.containers[1].securityContext.capabilities.drop`;
    const odd = made({ livenessProbe, ...drops });
    expect(ignoredFieldWarnings(odd, undefined)).toEqual([text]);
    expect(ignoredFieldWarnings(odd, odd)).toEqual([]);
    expect(
      ignoredFieldWarnings(made({ securityContext: { capabilities: { drop: [] } } }), undefined),
    ).toEqual([]);
    expect(ignoredFieldWarnings(made(drops), undefined)).toHaveLength(1);
    expect(ignoredFieldWarnings(made(drops, { securityContext: { runAsNonRoot: true } }), undefined)).toEqual(
      [],
    );
  });

  it("are returned for a Service and an Ingress", () => {
    const headless = {
      metadata: {},
      spec: { type: "ClusterIP", clusterIP: "None", sessionAffinity: "ClientIP" },
    } as unknown as Service;
    expect(services.warnings(headless, undefined)).toEqual([
      "spec.SessionAffinity is ignored for headless services",
    ]);
    const ingress = { metadata: annotated("kubernetes.io/ingress.class"), spec: {} } as unknown as Ingress;
    expect(ingresses.warnings(ingress, undefined)).toEqual([
      "annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead",
    ]);
    expect(ingresses.warnings(ingress, ingress)).toEqual([]);
  });

  it("mark Endpoints as deprecated", () => {
    expect(endpoints.deprecation).toBe(
      "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
    );
  });
});
