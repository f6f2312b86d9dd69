/** Common omissions and small mistakes in manifests. The expected responses are those of a real API server. */
import { describe, expect, it } from "vitest";
import {
  container,
  create,
  createErrors,
  definitionOf,
  deployment,
  draft,
  pod,
  service,
  template,
  updateErrors,
  withContainer,
} from "../../../testing/harness/kinds";
import { refuses } from "../../../testing/harness/refusals";
import { decodeObject } from "../schema/decode";
import type { ApiObject } from "../types";

const selector = { matchLabels: { app: "web" } };
const set = (spec: object, name = "x") =>
  draft("apps/v1", "StatefulSet", { spec: { selector, template, ...spec } }, name);
const claimSpec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
const claim = (spec: object) => draft("v1", "PersistentVolumeClaim", { spec: { ...claimSpec, ...spec } });
const volume = (spec: object) =>
  draft("v1", "PersistentVolume", {
    spec: { accessModes: ["ReadWriteOnce"], capacity: { storage: "1Gi" }, hostPath: { path: "/a" }, ...spec },
  });
const annotated = (object: ApiObject, annotations: object) =>
  ({ ...object, metadata: { ...object.metadata, annotations } }) as ApiObject;

describe("defaults", () => {
  it("set the path and scheme of an httpGet hook", () => {
    const hook = { httpGet: { port: 80 } };
    const hooked = withContainer({ lifecycle: { postStart: hook, preStop: hook } });
    const whole = { httpGet: { port: 80, path: "/", scheme: "HTTP" } };
    expect(createErrors(hooked)).toEqual([]);
    expect(create(hooked).spec.containers[0].lifecycle).toEqual({ postStart: whole, preStop: whole });
  });

  it("set hostPort for a hostNetwork pod, but not for a template", () => {
    const spec = { hostNetwork: true, containers: [{ ...container, ports: [{ containerPort: 80 }] }] };
    const made = create(deployment({ template: { ...template, spec } })).spec.template.spec;
    expect(made.containers[0].ports[0].hostPort).toBeUndefined();
    expect(create(pod(made)).spec.containers[0].ports[0].hostPort).toBe(80);
  });

  it.each([
    ["gcr.io/$PROJECT/web", "IfNotPresent"],
    ["Nginx", "IfNotPresent"],
    [`nginx:latest@sha256:${"a".repeat(64)}`, "Always"],
  ])("set the pull policy of %s to %s", (image, policy) => {
    expect(create(withContainer({ image })).spec.containers[0].imagePullPolicy).toBe(policy);
  });

  it("apply to an ephemeral volume's claim template", () => {
    const volumes = [{ name: "v", ephemeral: { volumeClaimTemplate: { spec: claimSpec } } }];
    const made = create(pod({ volumes })).spec.volumes[0].ephemeral.volumeClaimTemplate;
    expect(made).toEqual({ metadata: {}, spec: { ...claimSpec, volumeMode: "Filesystem" } });
  });

  it("set no partition if a StatefulSet specifies its strategy type", () => {
    const updateStrategy = { type: "RollingUpdate" };
    expect(create(set({ updateStrategy })).spec.updateStrategy).toEqual(updateStrategy);
    expect(create(set({})).spec.updateStrategy.rollingUpdate).toEqual({ partition: 0 });
  });

  it("sync dataSource and dataSourceRef, and drop an unsupported dataSource", () => {
    const source = { kind: "PersistentVolumeClaim", name: "a" };
    for (const field of ["dataSource", "dataSourceRef"]) {
      expect(create(claim({ [field]: source })).spec).toMatchObject({
        dataSource: source,
        dataSourceRef: source,
      });
      expect(updateErrors(claim({ [field]: source }), () => claim({ [field]: source }))).toEqual([]);
    }
    expect(create(claim({ dataSource: { kind: "Secret", name: "a" } })).spec.dataSource).toBeUndefined();
  });
});

refuses([
  [
    "a Deployment without a template",
    deployment({ template: undefined }),
    "spec.template.metadata.labels: Invalid value: null: `selector` does not match",
    "spec.template.spec.containers: Required value",
  ],
  [
    "a Job without a template",
    draft("batch/v1", "Job", { metadata: { name: "x", namespace: "default", uid: "u" }, spec: {} }),
    "spec.template.spec.containers: Required value",
    'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
  ],
  [
    "a CronJob without a Job",
    draft("batch/v1", "CronJob", { spec: { schedule: "* * * * *" } }),
    "spec.jobTemplate.spec.template.spec.containers: Required value",
    'spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
  ],
  [
    "a selector with an unexpanded variable",
    deployment({ selector: { matchLabels: { app: "$APP" } } }),
    'spec.selector.matchLabels: Invalid value: "$APP": a valid label must be',
    'spec.selector: Invalid value: {"matchLabels":{"app":"$APP"}}: invalid label selector',
  ],
  [
    "a StatefulSet with a dot in its name",
    set({}, "a.b"),
    'metadata.name: Invalid value: "a.b": must not contain dots',
  ],
  [
    "a port without its number",
    service({ ports: [{ targetPort: 80 }] }),
    "spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive",
  ],
  [
    "a binding without a roleRef or subject kind",
    draft("rbac.authorization.k8s.io/v1", "RoleBinding", { subjects: [{ name: "a" }] }),
    'roleRef.kind: Unsupported value: "": supported values: "Role", "ClusterRole"',
    "roleRef.name: Required value",
    'subjects[0].kind: Unsupported value: ""',
  ],
  [
    "an aggregation rule without selectors",
    draft("rbac.authorization.k8s.io/v1", "ClusterRole", { aggregationRule: {} }),
    "aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required",
  ],
]);

it("includes only immutable fields in the diff of a rejected pod update", () => {
  const before = withContainer({ command: ["sleep", "1"], resources: { requests: { cpu: "1" } } });
  const more = { image: "other", command: ["sleep", "2"], livenessProbe: { tcpSocket: { port: 80 } } };
  const [error = ""] = updateErrors(before, (stored) => ({
    ...stored,
    spec: { ...stored.spec, containers: [{ ...stored.spec.containers[0], ...more, resources: {} }] },
  }));
  expect(error).toContain(
    'negative)\n {\n  "Containers": [\n   {\n    "Name": "c"\n    "Command": [\n-    "1"\n+    "2"\n    ]\n',
  );
  expect(error).toContain('    "Resources": {\n-    "Requests": {\n-     "cpu": "1"\n-    }\n    }\n');
  expect(error).toContain('+   "LivenessProbe": {\n+    "TCPSocket": {\n+     "Port": 80\n');
  expect(error).not.toContain("Image");
});

it("rejects removing a PersistentVolume's node affinity", () => {
  const matchExpressions = [{ key: "a", operator: "Exists" }];
  const placed = volume({ nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } });
  const errors = updateErrors(placed, () => volume({ nodeAffinity: { required: {} } }));
  expect(errors.join()).toContain("spec.nodeAffinity.required.nodeSelectorTerms: Required value");
});

it.each([
  ["admin", 4],
  ["secret123", 8],
  ["my-word", 2],
  ["YQ=", 3],
  ["YQ==YQ==", 4],
  ["Y===", 1],
])("reports the offset of invalid base64 in %s", (password, at) => {
  const { problem } = decodeObject("v1", "Secret", draft("v1", "Secret", { data: { password } }));
  expect(problem?.text).toBe(`illegal base64 data at input byte ${at}`);
});

const port = (containerPort: number) => ({ ports: [{ name: "http", containerPort }] });
const OLD_CLASS = "volume.beta.kubernetes.io/storage-class";
const APPARMOR = "container.apparmor.security.beta.kubernetes.io/c";

it.each<[ApiObject, string]>([
  [
    pod({ nodeSelector: { "node-role.kubernetes.io/master": "" } }),
    'spec.nodeSelector[node-role.kubernetes.io/master]: use "node-role.kubernetes.io/control-plane" instead',
  ],
  [
    annotated(pod({}), { [APPARMOR]: "unconfined" }),
    `metadata.annotations[${APPARMOR}]: deprecated since v1.30; use the "appArmorProfile" field instead`,
  ],
  [
    pod({
      containers: [
        { ...container, ...port(1) },
        { ...container, name: "d", ...port(2) },
      ],
    }),
    'spec.containers[1].ports[0]: duplicate port name "http" with spec.containers[0].ports[0], services and probes ' +
      "that select ports by name will use spec.containers[0].ports[0]",
  ],
  [
    annotated(claim({}), { [OLD_CLASS]: "a" }),
    `metadata.annotations[${OLD_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`,
  ],
  [
    volume({ persistentVolumeReclaimPolicy: "Recycle" }),
    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended " +
      "approach is to use dynamic provisioning.",
  ],
  [
    draft("v1", "Secret", { type: "kubernetes.io/tls", data: { "tls.crt": "", "tls.key": "" } }),
    "tls: failed to find any PEM data in certificate input",
  ],
])("warns about deprecated or suspicious values, %#", (object, text) => {
  expect(definitionOf(object).warnings(create(object), undefined)).toEqual([text]);
});
