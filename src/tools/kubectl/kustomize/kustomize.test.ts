import { describe, expect, it } from "vitest";
import { TestTerminal } from "../../terminal/test-terminal";

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-nginx
spec:
  replicas: 2
  selector:
    matchLabels:
      run: my-nginx
  template:
    metadata:
      labels:
        run: my-nginx
    spec:
      containers:
      - name: my-nginx
        image: nginx
        envFrom:
        - configMapRef:
            name: settings
`;
const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: my-nginx
spec:
  ports:
  - port: 80
  selector:
    run: my-nginx
`;

/** Writes the files and runs `kubectl kustomize` on `folder`. */
function build(files: Readonly<Record<string, string>>, folder = "app"): TestTerminal {
  const terminal = new TestTerminal();
  for (const [name, text] of Object.entries(files)) terminal.write(`/root/${name}`, text);
  terminal.run(`kubectl kustomize ${folder}`);
  return terminal;
}

describe("generators", () => {
  // The expected hashes come from real kubectl.
  it.each([
    [
      "configMapGenerator:\n- name: example-configmap-1\n  files:\n  - application.properties\n",
      "apiVersion: v1\ndata:\n  application.properties: |\n    FOO=Bar\n" +
        "kind: ConfigMap\nmetadata:\n  name: example-configmap-1-g4hk9g2ff8\n",
    ],
    [
      "configMapGenerator:\n- name: example-configmap-2\n  literals:\n  - FOO=Bar\n",
      "apiVersion: v1\ndata:\n  FOO: Bar\nkind: ConfigMap\nmetadata:\n  name: example-configmap-2-42cfbf598f\n",
    ],
    [
      "secretGenerator:\n- name: example-secret-1\n  files:\n  - password.txt\n",
      "apiVersion: v1\ndata:\n  password.txt: dXNlcm5hbWU9YWRtaW4KcGFzc3dvcmQ9c2VjcmV0Cg==\n" +
        "kind: Secret\nmetadata:\n  name: example-secret-1-2kdd8ckcc7\n" +
        "type: Opaque\n",
    ],
    [
      "secretGenerator:\n- name: example-secret-2\n  literals:\n  - username=admin\n  - password=secret\n",
      "apiVersion: v1\ndata:\n  password: c2VjcmV0\n  username: YWRtaW4=\n" +
        "kind: Secret\nmetadata:\n  name: example-secret-2-8c5228dkb9\n" +
        "type: Opaque\n",
    ],
    [
      "configMapGenerator:\n- name: example-configmap-3\n  literals:\n" +
        "  - FOO=Bar\ngeneratorOptions:\n  disableNameSuffixHash: true\n" +
        "  labels:\n    type: generated\n  annotations:\n    note: generated\n",
      "apiVersion: v1\ndata:\n  FOO: Bar\nkind: ConfigMap\nmetadata:\n" +
        "  annotations:\n    note: generated\n  labels:\n    type: generated\n" +
        "  name: example-configmap-3\n",
    ],
  ])("%j", (kustomization, expected) => {
    const { out, err } = build({
      "app/kustomization.yaml": kustomization,
      "app/application.properties": "FOO=Bar\n",
      "app/password.txt": "username=admin\npassword=secret\n",
    });
    expect([err, out]).toEqual(["", expected]);
  });
});

describe("transformers", () => {
  const base = {
    "base/deployment.yaml": DEPLOYMENT,
    "base/service.yaml": SERVICE,
    "base/kustomization.yaml":
      "resources:\n- deployment.yaml\n- service.yaml\nconfigMapGenerator:\n" +
      "- name: settings\n  literals:\n  - colour=blue\n",
  };

  it("updates name references in overlays and sorts dependencies first", () => {
    const { out, err } = build({
      ...base,
      "app/kustomization.yaml": `resources:
- ../base
namePrefix: dev-
namespace: test
labels:
- pairs:
    team: a
  includeSelectors: true
commonAnnotations:
  note: hi
images:
- name: nginx
  newName: my.registry/nginx
  newTag: 1.4.0
replicas:
- name: my-nginx
  count: 5
configMapGenerator:
- name: settings
  behavior: merge
  literals:
  - size=large
`,
    });
    expect(err).toBe("");
    const kinds = [...out.matchAll(/^kind: (.*)$/gm)].map(([, kind]) => kind);
    expect(kinds).toEqual(["ConfigMap", "Service", "Deployment"]);
    const [, name = ""] = /^ {2}name: (dev-settings-\w{10})$/m.exec(out) ?? [];
    expect(out).toContain(`- configMapRef:\n            name: ${name}\n`);
    expect(out).toContain("  colour: blue\n  size: large\n");
    expect(out).toContain("image: my.registry/nginx:1.4.0");
    expect(out).toContain("  name: dev-my-nginx\n  namespace: test\nspec:\n  replicas: 5\n");
    expect(out).toContain("  selector:\n    matchLabels:\n      run: my-nginx\n      team: a\n");
    expect(out).toContain("  selector:\n    run: my-nginx\n    team: a\n");
  });

  it("applies strategic merge, JSON and delete patches", () => {
    const { out, err } = build({
      ...base,
      "app/memory.yaml":
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: my-nginx\n" +
        "spec:\n  template:\n    spec:\n      containers:\n      - name: sidecar\n" +
        "        image: busybox\n      - name: my-nginx\n        resources:\n" +
        "          limits:\n            memory: 512Mi\n",
      "app/kustomization.yaml": `resources:
- ../base
patches:
- path: memory.yaml
- target:
    kind: Deployment
    name: my-.*
  patch: |-
    - op: replace
      path: /spec/replicas
      value: 3
- patch: |-
    $patch: delete
    apiVersion: v1
    kind: Service
    metadata:
      name: my-nginx
`,
    });
    expect(err).toBe("");
    expect(out).toContain("replicas: 3");
    expect(out).toMatch(/- image: busybox\n +name: sidecar\n +- envFrom:/);
    expect(out).toContain("limits:\n            memory: 512Mi\n");
    expect(out).not.toContain("kind: Service");
  });

  it("applies components and replacements", () => {
    const { out, err } = build({
      ...base,
      "part/kustomization.yaml":
        "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nreplicas:\n- name: my-nginx\n  count: 7\n",
      "app/kustomization.yaml": `resources:
- ../base
components:
- ../part
nameSuffix: -1
replacements:
- source:
    kind: Service
    name: my-nginx
    fieldPath: metadata.name
  targets:
  - select:
      kind: Deployment
    fieldPaths:
    - spec.template.spec.containers.[name=my-nginx].image
`,
    });
    expect(err).toBe("");
    expect(out).toContain("replicas: 7");
    expect(out).toContain("image: my-nginx-1");
  });
});

const MISSING =
  "evalsymlink failure on '/root/app/a.yaml' : lstat /root/app/a.yaml: no such file or directory";

it.each([
  [
    {},
    "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in " +
      "directory '/root/app'\n",
  ],
  [
    { "app/kustomization.yaml": "resource:\n- a.yaml\n" },
    'error: invalid Kustomization: json: unknown field "resource"\n',
  ],
  [
    { "app/kustomization.yaml": "resources:\n- a.yaml\n" },
    `error: accumulating resources: accumulation err='accumulating resources from 'a.yaml': ${MISSING}': ` +
      `must build at directory: not a valid directory: ${MISSING}\n`,
  ],
  [
    { "app/kustomization.yaml": "resources:\n- ../app\n" },
    "error: accumulating resources: accumulation err='accumulating resources from '../app': '/root/app' must " +
      "resolve to a file': cycle detected: candidate root '/root/app' contains visited root '/root/app'\n",
  ],
  [
    { "app/kustomization.yaml": "resources: [s.yaml]\npatches:\n- path: d.yaml\n", "app/d.yaml": DEPLOYMENT },
    'error: no resource matches strategic merge patch "Deployment.v1.apps/my-nginx.[noNs]": no matches for Id ' +
      "Deployment.v1.apps/my-nginx.[noNs]; failed to find unique target for patch Deployment.v1.apps/my-nginx.[noNs]\n",
  ],
])("reports an error for %j", (files, expected) => {
  expect(build({ "app/s.yaml": SERVICE, ...files }).err).toBe(expected);
});
