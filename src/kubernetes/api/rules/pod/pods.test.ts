import { describe, expect, it } from "vitest";
import type { ApiObject } from "../../types";
import {
  container,
  create,
  createErrors,
  deployment,
  pod,
  template,
  updateErrors,
  withContainer,
} from "../../../../testing/harness/kinds";
import { refuses } from "../../../../testing/harness/refusals";

const SUBDOMAIN = "a lowercase RFC 1123 subdomain must consist of";
const QUALIFIED = "name part must consist of";
const C = "spec.containers[0]";

const annotated = (annotations: object, spec: object = {}): ApiObject => {
  const made = pod(spec);
  return { ...made, metadata: { ...made.metadata, annotations } } as ApiObject; // Only the annotations matter here.
};

describe("DNS and hostnames", () => {
  const dns = (dnsConfig: object): ApiObject => pod({ dnsConfig });
  const D = "spec.dnsConfig";

  it("accepts valid settings", () => {
    const searches = ["_tcp.example.com", "example.com.", "."];
    const whole = { nameservers: ["10.0.0.1", "::1"], searches, options: [{ name: "ndots", value: "2" }] };
    expect(
      createErrors(pod({ dnsConfig: whole, hostAliases: [{ ip: "10.0.0.1", hostnames: ["a.b"] }] })),
    ).toEqual([]);
  });

  refuses([
    [
      "a nameserver that is not an IP",
      dns({ nameservers: ["dns"] }),
      `${D}.nameservers[0]: Invalid value: "dns": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)`,
    ],
    [
      "four nameservers",
      dns({ nameservers: ["1.1.1.1", "2.2.2.2", "3.3.3.3", "4.4.4.4"] }),
      `${D}.nameservers: Invalid value: ["1.1.1.1","2.2.2.2","3.3.3.3","4.4.4.4"]: must not have more than 3`,
    ],
    [
      "33 search paths",
      dns({ searches: Array.from({ length: 33 }, () => "a") }),
      `${D}.searches: Invalid value: ${JSON.stringify(Array.from({ length: 33 }, () => "a"))}: must not have more ` +
        "than 32 search paths",
    ],
    [
      "long search paths",
      dns({ searches: Array.from({ length: 9 }, () => "a".repeat(240)) }),
      `${D}.searches: Invalid value: ["aaa`,
    ],
    [
      "an invalid search path",
      dns({ searches: ["A b"] }),
      `${D}.searches[0]: Invalid value: "A b": a lowercase RFC 1123 subdomain must consist of lower case ` +
        "alphanumeric characters, '_', '-' or '.',",
    ],
    [
      "an option without a name",
      dns({ options: [{ value: "1" }] }),
      `${D}.options[0]: Required value: must not be`,
    ],
    [
      "an invalid host alias",
      pod({ hostAliases: [{ ip: "999.999.999.999", hostnames: ["A"] }] }),
      'spec.hostAliases[0].ip: Invalid value: "999.999.999.999": must be a valid IP address, (e.g. 10.9.8.7 or',
      `spec.hostAliases[0].hostnames[0]: Invalid value: "A": ${SUBDOMAIN}`,
    ],
  ]);
});

describe("environment variables and probes", () => {
  const env = (valueFrom: object): ApiObject => withContainer({ env: [{ name: "A", valueFrom }] });
  const E = `${C}.env[0].valueFrom`;

  it.each([
    ["an annotation", env({ fieldRef: { fieldPath: "metadata.annotations['A.b/c']" } })],
    ["huge pages", env({ resourceFieldRef: { resource: "limits.hugepages-2Mi", divisor: "1Mi" } })],
    [
      "a header without a value",
      withContainer({ readinessProbe: { httpGet: { port: 1, httpHeaders: [{ name: "X-A" }] } } }),
    ],
  ])("accepts %s", (_what, object) => expect(createErrors(object)).toEqual([]));

  refuses([
    [
      "an invalid secretKeyRef",
      env({ secretKeyRef: { name: "S", key: "a/b" } }),
      `${E}.secretKeyRef.name: Invalid value: "S": ${SUBDOMAIN}`,
      `${E}.secretKeyRef.key: Invalid value: "a/b": a valid config key must consist of`,
    ],
    [
      "an unknown fieldPath",
      env({ fieldRef: { fieldPath: "metadata.whoops" } }),
      `${E}.fieldRef.fieldPath: Invalid value: "metadata.whoops": error converting fieldPath: field label not ` +
        "supported: metadata.whoops",
    ],
    [
      "a subscript on metadata.name",
      env({ fieldRef: { fieldPath: "metadata.name['a']" } }),
      `${E}.fieldRef.fieldPath: Invalid value: "metadata.name['a']": error converting fieldPath: field label does ` +
        "not support subscript: metadata.name['a']",
    ],
    [
      "an invalid label key",
      env({ fieldRef: { fieldPath: "metadata.labels['a b']" } }),
      `${E}.fieldRef: Invalid value: "a b": ${QUALIFIED}`,
    ],
    [
      "all labels",
      env({ fieldRef: { fieldPath: "metadata.labels" } }),
      `${E}.fieldRef.fieldPath: Unsupported value: "metadata.labels": supported values: "metadata.name"`,
    ],
    [
      "an invalid divisor",
      env({ resourceFieldRef: { resource: "limits.cpu", divisor: "1Mi" } }),
      `${E}.resourceFieldRef.divisor: Invalid value: "limits.cpu": only divisor's values 1m and 1 are supported with ` +
        "the cpu resource",
    ],
    [
      "an invalid envFrom source",
      withContainer({ envFrom: [{ prefix: "=", configMapRef: { name: "A" } }] }),
      `${C}.envFrom[0].prefix: Invalid value: "=": a valid environment variable name`,
      `${C}.envFrom[0].configMapRef.name: Invalid value: "A": ${SUBDOMAIN}`,
    ],
    [
      "an invalid header name",
      withContainer({
        livenessProbe: { httpGet: { port: 1, httpHeaders: [{ name: "X_A" }, { name: "a b" }] } },
      }),
      `${C}.livenessProbe.httpGet.httpHeaders: Invalid value: "X_A": a valid HTTP header must consist of ` +
        "alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
      `${C}.livenessProbe.httpGet.httpHeaders: Invalid value: "a b": a valid HTTP header`,
    ],
    [
      "a sleep longer than the grace period",
      withContainer({ lifecycle: { preStop: { sleep: { seconds: 31 } } } }),
      `${C}.lifecycle.preStop.sleep: Invalid value: 31: must be non-negative and less than ` +
        "terminationGracePeriodSeconds (30)",
    ],
    [
      "an invalid readiness gate",
      pod({ readinessGates: [{ conditionType: "a b" }] }),
      `spec.readinessGates[0].conditionType: Invalid value: "a b": ${QUALIFIED}`,
    ],
  ]);
});

describe("affinity", () => {
  const beside = (term: object, kind = "podAffinity"): ApiObject => {
    const rules = { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: "zone", ...term }] };
    const made = pod({ affinity: { [kind]: rules } });
    return { ...made, metadata: { ...made.metadata, labels: { app: "web", tier: "a" } } };
  };
  const T = "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]";
  const labelSelector = { matchLabels: { app: "web" } };

  it("merges matchLabelKeys and mismatchLabelKeys into the selector", () => {
    const made = create(
      beside({ labelSelector, matchLabelKeys: ["tier"], mismatchLabelKeys: ["app", "no"] }),
    );
    const [term] = made.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution;
    expect(term.labelSelector.matchExpressions).toEqual([
      { key: "tier", operator: "In", values: ["a"] },
      { key: "app", operator: "NotIn", values: ["web"] },
    ]);
  });

  it("accepts label keys that the pod does not have", () => {
    expect(createErrors(beside({ labelSelector: {}, matchLabelKeys: ["no"], namespaces: ["a"] }))).toEqual(
      [],
    );
  });

  const node = (values: string[]): object => ({ matchExpressions: [{ key: "a", operator: "In", values }] });
  it("accepts any label value in preferred node affinity", () => {
    const soft = [{ weight: 1, preference: node(["-1"]) }];
    const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: soft } };
    expect(createErrors(pod({ affinity }))).toEqual([]);
  });

  refuses([
    [
      "keys without a selector",
      beside({ matchLabelKeys: ["a"], mismatchLabelKeys: ["b"] }),
      `${T}.matchLabelKeys: Forbidden: must not be specified when labelSelector is not set`,
      `${T}.mismatchLabelKeys: Forbidden: must not be specified when labelSelector is not set`,
    ],
    [
      "an invalid key",
      beside({ labelSelector, matchLabelKeys: ["/simple"] }),
      `${T}.matchLabelKeys[0]: Invalid value: "/simple": prefix part must be non-empty`,
    ],
    [
      "a key that is in the selector",
      beside({ labelSelector, matchLabelKeys: ["tier", "app"] }),
      `${T}[1]: Invalid value: "app": exists in both matchLabelKeys and labelSelector`,
    ],
    [
      "a key in both lists",
      beside({ labelSelector: {}, matchLabelKeys: ["a"], mismatchLabelKeys: ["a"] }),
      `${T}.matchLabelKeys[0]: Invalid value: "a": exists in both matchLabelKeys and mismatchLabelKeys`,
    ],
    [
      "an invalid namespace",
      beside({ namespaces: ["A"] }),
      `${T}.namespace: Invalid value: "A": a lowercase RFC 1123 label must consist of`,
    ],
    [
      "an invalid node label value",
      pod({
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [node(["-1"])] },
          },
        },
      }),
      "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]." +
        'matchExpressions[0].values[0]: Invalid value: "-1": a valid label must be an empty string or',
    ],
  ]);
});

describe("security", () => {
  const SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
  const SECCOMP_C = "container.seccomp.security.alpha.kubernetes.io/c";
  const APPARMOR = "container.apparmor.security.beta.kubernetes.io/c";
  const S = "spec.securityContext";
  const armor = (appArmorProfile: object): object => ({ securityContext: { appArmorProfile } });
  const comp = (seccompProfile: object): object => ({ securityContext: { seccompProfile } });

  it.each([
    [
      "of type Localhost",
      annotated({ [APPARMOR]: "localhost/a" }, armor({ type: "Localhost", localhostProfile: "a" })),
    ],
    [
      "in legacy annotations",
      annotated(
        { [SECCOMP]: "docker/default", [SECCOMP_C]: "localhost/a.json" },
        comp({ type: "RuntimeDefault" }),
      ),
    ],
    ["of type Unconfined", annotated({ [APPARMOR]: "unconfined" }, armor({ type: "Unconfined" }))],
  ])("accepts profiles %s", (_what, object) => expect(createErrors(object)).toEqual([]));

  refuses([
    [
      "an unknown AppArmor type",
      pod(armor({ type: "test" })),
      `${S}.appArmorProfile.type: Unsupported value: "test": supported values: "Localhost", "RuntimeDefault", "Unconf`,
    ],
    [
      "an AppArmor profile without a type",
      pod(armor({ localhostProfile: "a" })),
      `${S}.appArmorProfile.type: Required value: type is required when appArmorProfile is set`,
    ],
    [
      "an AppArmor profile without a name",
      pod(armor({ type: "Localhost" })),
      `${S}.appArmorProfile.localhostProfile: Required value: must be set when AppArmor type is Localhost`,
    ],
    [
      "a padded AppArmor profile name",
      pod(armor({ type: "Localhost", localhostProfile: " a" })),
      `${S}.appArmorProfile.localhostProfile: Invalid value: " a": must not be padded with whitespace`,
    ],
    [
      "an overlong AppArmor profile name",
      pod(armor({ type: "Localhost", localhostProfile: "a".repeat(4096) })),
      `${S}.appArmorProfile.localhostProfile: Too long: may not be more than 4095 bytes`,
    ],
    [
      "an AppArmor localhostProfile with RuntimeDefault",
      pod(armor({ type: "RuntimeDefault", localhostProfile: "a" })),
      `${S}.appArmorProfile.localhostProfile: Invalid value: "a": can only be set when AppArmor type is Localhost`,
    ],
    [
      "an AppArmor annotation with an unknown container and profile",
      annotated({ [`${APPARMOR}x`]: "bad" }),
      `metadata.annotations[${APPARMOR}x]: Invalid value: "cx": container not found`,
      `metadata.annotations[${APPARMOR}x]: Invalid value: "bad": invalid AppArmor profile name: "bad"`,
    ],
    [
      "mismatched AppArmor types",
      annotated({ [APPARMOR]: "runtime/default" }, armor({ type: "Unconfined" })),
      `${C}.securityContext.appArmorProfile.type: Forbidden: apparmor type in annotation and field must match`,
    ],
    [
      "mismatched AppArmor profiles",
      annotated({ [APPARMOR]: "localhost/b" }, armor({ type: "Localhost", localhostProfile: "a" })),
      `${C}.securityContext.appArmorProfile.localhostProfile: Forbidden: apparmor profile in annotation and field must`,
    ],
    [
      "invalid seccomp annotations",
      annotated({ [SECCOMP]: "foo", [SECCOMP_C]: "localhost//a/../b" }),
      `metadata.annotations.${SECCOMP}: Invalid value: "foo": must be a valid seccomp profile`,
      `metadata.annotations.${SECCOMP_C}: Invalid value: "/a/../b": must be a relative path`,
      `metadata.annotations.${SECCOMP_C}: Invalid value: "/a/../b": must not contain '..'`,
    ],
    [
      "mismatched seccomp types",
      annotated({ [SECCOMP]: "unconfined" }, comp({ type: "RuntimeDefault" })),
      `${S}.seccompProfile.type: Forbidden: seccomp type in annotation and field must match`,
    ],
    [
      "a seccomp localhostProfile with RuntimeDefault",
      pod(comp({ type: "RuntimeDefault", localhostProfile: "a" })),
      `${S}.seccompProfile.localhostProfile: Invalid value: {"Type":"RuntimeDefault","LocalhostProfile":"a"}: can only`,
    ],
    [
      "a non-numeric deletion cost",
      annotated({ "controller.kubernetes.io/pod-deletion-cost": "text" }),
      'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "text": must be a 32bit',
    ],
    [
      "a deletion cost with a plus sign",
      annotated({ "controller.kubernetes.io/pod-deletion-cost": "+10" }),
      'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "+10": must be a 32bit integer',
    ],
    [
      "a mirror pod without nodeName",
      annotated({ "kubernetes.io/config.mirror": "" }),
      'metadata.annotations[kubernetes.io/config.mirror]: Invalid value: "": must set spec.nodeName if mirror pod',
    ],
    [
      "shareProcessNamespace with hostPID",
      pod({ hostPID: true, shareProcessNamespace: true }),
      `${S}.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled`,
    ],
    [
      "network sysctls with hostNetwork",
      pod({
        hostNetwork: true,
        securityContext: { sysctls: [{ name: "net.core.somaxconn", value: "1" }, { name: "A" }] },
      }),
      `${S}.sysctls[0].name: Invalid value: "net.core.somaxconn": may not be specified when 'hostNetwork' is true`,
      `${S}.sysctls[1].name: Invalid value: "A": must have at most 253 characters and match regex ^([a-z0-9]`,
    ],
  ]);

  it("allows changing a negative grace period to 1", () => {
    const soon = { terminationGracePeriodSeconds: 1 };
    const change = (stored: any): object => ({ ...stored, spec: { ...stored.spec, ...soon } });
    expect(updateErrors(pod({ terminationGracePeriodSeconds: -1 }), change)).toEqual([]);
    expect(updateErrors(pod({}), change)).toHaveLength(1);
  });

  it("rejects changes to immutable annotations", () => {
    const change = (annotations: object) => (stored: ApiObject) => ({
      ...stored,
      metadata: { ...stored.metadata, annotations },
    });
    const before = annotated({ [APPARMOR]: "unconfined", a: "1" });
    expect(updateErrors(before, change({ [APPARMOR]: "unconfined", a: "2" }))).toEqual([]);
    expect(updateErrors(before, change({}))).toEqual([
      `metadata.annotations[${APPARMOR}]: Forbidden: may not remove or update AppArmor annotations`,
    ]);
    expect(updateErrors(pod({ nodeName: "n" }), change({ "kubernetes.io/config.mirror": "x" }))).toEqual([
      "metadata.annotations[kubernetes.io/config.mirror]: Forbidden: may not add mirror pod annotation",
    ]);
  });
});

describe("templates", () => {
  const of = (metadata: object, spec: object = {}): ApiObject =>
    deployment({
      template: {
        metadata: { ...template.metadata, ...metadata },
        spec: { ...template.spec, ...spec },
      },
    });

  it("may omit fields that are defaulted on the pod", () => {
    const ports = [{ containerPort: 80 }];
    expect(createErrors(of({}, { hostNetwork: true, containers: [{ ...container, ports }] }))).toEqual([]);
  });

  refuses([
    [
      "invalid labels",
      of({ labels: { app: "web", x: "a b" } }),
      'spec.template.labels: Invalid value: "a b": a valid label must be',
    ],
    [
      "a non-numeric deletion cost",
      of({ annotations: { "controller.kubernetes.io/pod-deletion-cost": "x" } }),
      'spec.template.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "x": must be a 32bit',
    ],
    [
      "an invalid host alias",
      of({}, { hostAliases: [{ ip: "x" }] }),
      'spec.template.spec.hostAliases[0].ip: Invalid value: "x": must be a valid IP address',
    ],
  ]);
});

it("lists errors in upstream's order", () => {
  const wrong = pod({
    volumes: [{ name: "V", emptyDir: {} }],
    containers: [{ ...container, volumeMounts: [{ name: "V", mountPath: "/d" }], livenessProbe: {} }],
    restartPolicy: "No",
    nodeSelector: { "a b": "c" },
    securityContext: { runAsUser: -1 },
    dnsConfig: { nameservers: ["x"] },
    nodeName: "N",
    hostname: "H",
    tolerations: [{ key: "k", effect: "No" }],
    hostAliases: [{ ip: "x" }],
  });
  expect(createErrors(wrong).map((error) => error.split(":", 1)[0])).toEqual([
    "spec.volumes[0].name",
    `${C}.volumeMounts[0].name`,
    `${C}.livenessProbe`,
    "spec.restartPolicy",
    "spec.nodeSelector",
    "spec.securityContext.runAsUser",
    "spec.dnsConfig.nameservers[0]",
    "spec.nodeName",
    "spec.hostname",
    "spec.tolerations[0].effect",
    "spec.hostAliases[0].ip",
  ]);
});
