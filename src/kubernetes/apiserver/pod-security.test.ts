/** Pods and the Pod Security Standards of their namespaces. */
import { beforeAll, describe, expect, it } from "vitest";
import type { ObjectMeta, PodSpec, Status } from "../api/types";
import { SECOND } from "../../machine/kernel/time";
import { ApiWorld } from "../../testing/harness/api-world";
import { podSecurityViolations } from "./admission/pod-security/standards";
import type { Level } from "./admission/pod-security/levels";

const LABEL = "pod-security.kubernetes.io/";
const plain = { name: "web", image: "nginx" };
const strict = {
  ...plain,
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    runAsNonRoot: true,
    seccompProfile: { type: "RuntimeDefault" },
  },
};

function textsOf(level: Level, spec: object, version = Infinity, meta: ObjectMeta = {}): string[] {
  const whole = { containers: [strict], ...spec } as PodSpec;
  return podSecurityViolations({ level, version }, whole, meta).map(
    ({ reason, detail }) => `${reason} (${detail})`,
  );
}

describe("Pod Security Standards", () => {
  it("allow compliant pods", () => {
    expect(textsOf("restricted", {})).toEqual([]);
    expect(textsOf("baseline", { containers: [plain] })).toEqual([]);
    expect(textsOf("privileged", { hostNetwork: true })).toEqual([]);
  });

  it("report a default pod's violations of the restricted level", () => {
    expect(textsOf("restricted", { containers: [plain, { ...plain, name: "b" }] })).toEqual([
      'allowPrivilegeEscalation != false (containers "web", "b" must set ' +
        "securityContext.allowPrivilegeEscalation=false)",
      'unrestricted capabilities (containers "web", "b" must set securityContext.capabilities.drop=["ALL"])',
      'runAsNonRoot != true (pod or containers "web", "b" must set securityContext.runAsNonRoot=true)',
      'seccompProfile (pod or containers "web", "b" must set securityContext.seccompProfile.type to ' +
        '"RuntimeDefault" or "Localhost")',
    ]);
  });

  const withContext = (securityContext: object): object => ({ containers: [{ ...plain, securityContext }] });

  it.each<[object, string]>([
    [{ hostNetwork: true, hostPID: true }, "host namespaces (hostNetwork=true, hostPID=true)"],
    [{ volumes: [{ name: "v", hostPath: { path: "/" } }] }, 'hostPath volumes (volume "v")'],
    [
      { containers: [{ ...plain, ports: [{ containerPort: 80, hostPort: 8080 }] }] },
      'hostPort (container "web" uses hostPort 8080)',
    ],
    [
      withContext({ privileged: true }),
      'privileged (container "web" must not set securityContext.privileged=true)',
    ],
    [
      withContext({ capabilities: { add: ["SYS_ADMIN", "CHOWN", "NET_ADMIN"] } }),
      'non-default capabilities (container "web" must not include "NET_ADMIN", "SYS_ADMIN" in ' +
        "securityContext.capabilities.add)",
    ],
    [
      withContext({ procMount: "Unmasked" }),
      'procMount (container "web" must not set securityContext.procMount to "Unmasked")',
    ],
    [
      { securityContext: { seccompProfile: { type: "Unconfined" } } },
      'seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")',
    ],
    [
      { securityContext: { seLinuxOptions: { type: "spc_t", user: "root" } } },
      'seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set)',
    ],
    [
      { securityContext: { sysctls: [{ name: "net.core.somaxconn", value: "1" }] } },
      "forbidden sysctls (net.core.somaxconn)",
    ],
    [
      { securityContext: { appArmorProfile: { type: "Unconfined" } } },
      'forbidden AppArmor profile (pod must not set AppArmor profile type to "Unconfined")',
    ],
    [
      { containers: [{ ...plain, livenessProbe: { httpGet: { host: "10.0.0.1", port: 80 } } }] },
      'hostProbesOrHostLifecycle (container "web" uses hostProbeOrHostLifecycle "10.0.0.1")',
    ],
  ])("baseline: %#", (spec, text) => {
    expect(textsOf("baseline", spec)).toEqual([text]);
  });

  it("omit a violation that a stricter check also reports", () => {
    const volumes = [
      { name: "v", hostPath: { path: "/" } },
      { name: "w", nfs: {} },
    ];
    expect(textsOf("restricted", { volumes })).toEqual([
      'restricted volume types (volumes "v", "w" use restricted volume types "hostPath", "nfs")',
    ]);
  });

  it("allow an unmasked /proc in a user namespace only at the level baseline", () => {
    const spec = { ...withContext({ procMount: "Unmasked" }), hostUsers: false };
    const text = 'procMount (container "web" must not set securityContext.procMount to "Unmasked")';
    const aboutProc = (texts: readonly string[]): readonly string[] =>
      texts.filter((one) => one.startsWith("procMount"));
    expect(textsOf("baseline", spec)).toEqual([]);
    expect(textsOf("baseline", spec, 34)).toEqual([text]);
    for (const version of [34, 35]) expect(aboutProc(textsOf("restricted", spec, version))).toEqual([text]);
    expect(aboutProc(textsOf("restricted", { ...spec, hostUsers: true }))).toEqual([text]);
  });

  it("use the requested policy version", () => {
    const root = { securityContext: { runAsUser: 0 } };
    expect(textsOf("restricted", root)).toEqual(["runAsUser=0 (pod must not set runAsUser=0)"]);
    expect(textsOf("restricted", root, 22)).toEqual([]);
    expect(textsOf("restricted", { ...root, hostUsers: false })).toEqual([]);
  });
});

describe("a namespace with labels", () => {
  const world = new ApiWorld();
  const namespace = (name: string, labels: object) => ({ metadata: { name, labels } });
  const pod = (name: string, spec: object = {}) => ({
    metadata: { name },
    spec: { containers: [plain], ...spec },
  });
  const messageOf = (response: { body: unknown }) => (response.body as Status).message;

  beforeAll(() => {
    world.run(10 * SECOND);
    const account = (ns: string) =>
      world.create(`/api/v1/namespaces/${ns}/serviceaccounts`, { metadata: { name: "default" } });
    world.create("/api/v1/namespaces", namespace("strict", { [`${LABEL}enforce`]: "restricted" }));
    world.create("/api/v1/namespaces", namespace("warned", { [`${LABEL}warn`]: "baseline" }));
    for (const ns of ["strict", "warned"]) account(ns);
  });

  it("rejects pods with upstream's message", () => {
    const response = world.create("/api/v1/namespaces/strict/pods", pod("web"));
    expect(response.status).toBe(403);
    expect(messageOf(response)).toBe(
      'pods "web" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false ' +
        '(container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities ' +
        '(container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or ' +
        'container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must ' +
        'set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
    );
  });

  it("warns about pods and pod templates", () => {
    const bad = { hostPID: true };
    const text = 'would violate PodSecurity \\"baseline:latest\\": host namespaces (hostPID=true)';
    const made = world.create("/api/v1/namespaces/warned/pods", pod("a", bad));
    expect(made.status).toBe(201);
    expect(made.headers["warning"]?.split(", ")).toContain(`299 - "${text}"`);
    const template = { ...pod("", bad), metadata: { labels: { app: "a" } } };
    const spec = { selector: { matchLabels: { app: "a" } }, template };
    const workload = world.create("/apis/apps/v1/namespaces/warned/deployments", {
      metadata: { name: "d" },
      spec,
    });
    expect(workload.headers["warning"]?.split(", ")).toContain(`299 - "${text}"`);
  });

  it("warns about existing pods that violate a new level", () => {
    world.create("/api/v1/namespaces/warned/pods", pod("b", { hostPID: true }));
    const patch = { metadata: { labels: { [`${LABEL}enforce`]: "baseline" } } };
    const headers = { "content-type": "application/merge-patch+json" };
    const response = world.request("PATCH", "/api/v1/namespaces/warned", { body: patch, headers });
    expect(response.headers["warning"]).toBe(
      '299 - "existing pods in namespace \\"warned\\" violate the new PodSecurity enforce level ' +
        '\\"baseline:latest\\"", 299 - "a (and 1 other pod): host namespaces"',
    );
  });

  it("rejects invalid label values", () => {
    const response = world.create(
      "/api/v1/namespaces",
      namespace("odd", { [`${LABEL}enforce`]: "high", [`${LABEL}warn-version`]: "1.30" }),
    );
    expect(response.status).toBe(422);
    expect(messageOf(response)).toBe(
      `Namespace "odd" is invalid: [metadata.labels[${LABEL}enforce]: Invalid value: "high": must be one of ` +
        `privileged, baseline, restricted, metadata.labels[${LABEL}warn-version]: Invalid value: "1.30": ` +
        'must be "latest" or "v1.x"]',
    );
  });
});
