/**
 * Installs a typical cluster add-on chart: CRDs, webhooks whose certificate comes from hook Jobs, and objects that
 * only real clusters act on.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HAVE_CLIENTS } from "./programs";
import { openClientHarness, type ClientHarness } from "./client-harness";

const hook = (name: string, when: string, args: string): string => `
apiVersion: batch/v1
kind: Job
metadata:
  name: ${name}
  annotations: {helm.sh/hook: ${when}, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      serviceAccountName: guard-admission
      containers:
      - name: main
        image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.4
        args: [${args}]
        env: [{name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
`;

/** The Jobs' RBAC objects must exist before the Jobs run. */
const EARLY =
  'annotations: {helm.sh/hook: "pre-install,post-install", helm.sh/hook-delete-policy: before-hook-creation}';

const FILES: Readonly<Record<string, string>> = {
  "Chart.yaml": "apiVersion: v2\nname: guard\nversion: 0.1.0\n",
  "crds/gate.yaml": `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gates.guard.example.com}
spec:
  group: guard.example.com
  scope: Namespaced
  names: {plural: gates, kind: Gate}
  conversion:
    strategy: Webhook
    webhook:
      conversionReviewVersions: [v1]
      clientConfig: {service: {namespace: default, name: guard, path: /convert}}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-validations: [{rule: "self.min <= self.max", message: min must not be above max}]
            properties: {min: {type: integer}, max: {type: integer}}
`,
  "templates/rights.yaml": `
apiVersion: v1
kind: ServiceAccount
metadata: {name: guard-admission, ${EARLY}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: guard-admission, ${EARLY}}
rules:
- {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [get, update]}
- {apiGroups: [""], resources: [secrets], verbs: [get, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: guard-admission, ${EARLY}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: guard-admission}
subjects: [{kind: ServiceAccount, name: guard-admission, namespace: default}]
`,
  "templates/create.yaml": hook(
    "guard-create",
    "pre-install",
    'create, "--host=guard,guard.$(POD_NAMESPACE).svc", --namespace=$(POD_NAMESPACE), --secret-name=guard',
  ),
  "templates/patch.yaml": hook(
    "guard-patch",
    "post-install",
    "patch, --webhook-name=guard, --namespace=$(POD_NAMESPACE), --patch-mutating=false, --secret-name=guard, " +
      "--patch-failure-policy=Ignore",
  ),
  "templates/guard.yaml": `
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard}
spec:
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec:
      containers: [{name: main, image: nginx:1.28, volumeMounts: [{name: certificate, mountPath: /certificate}]}]
      volumes: [{name: certificate, secret: {secretName: guard}}]
---
apiVersion: v1
kind: Service
metadata: {name: guard}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 80}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: check.guard.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: default, name: guard, path: /check}}
  rules: [{apiGroups: [guard.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [gates]}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.guard.example.com}
spec:
  group: metrics.guard.example.com
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {name: guard, namespace: default}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: guard.example.com}
spec: {attachRequired: false}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: guard}
value: 1000
`,
};

describe.skipIf(!HAVE_CLIENTS)("a chart that extends the cluster", () => {
  let world: ClientHarness;
  beforeAll(async () => {
    world = await openClientHarness();
    for (const [name, text] of Object.entries(FILES)) {
      const file = path.join(world.home.folder, "guard", name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  });
  afterAll(() => world.close());

  it("installs completely, and its Jobs provide the webhook's certificate", async () => {
    const installed = await world.time.runWhile(world.home.helm(["install", "guard", "./guard", "--wait"]));
    expect(installed.stderr).not.toContain("Error");
    expect(installed.stdout).toContain("STATUS: deployed");
    const read = async (...args: string[]): Promise<string> =>
      (await world.home.kubectl(["get", ...args])).stdout;
    expect(await read("deploy", "guard", "-o", "jsonpath={.status.readyReplicas}")).toBe("1");
    const webhook = "jsonpath={.webhooks[0].failurePolicy} {.webhooks[0].clientConfig.caBundle}";
    const secret = await read("secret", "guard", "-o", "jsonpath={.data.ca}");
    expect(await read("validatingwebhookconfiguration", "guard", "-o", webhook)).toBe(`Ignore ${secret}`);
    expect(await read("csidriver,apiservice", "-o", "name")).toContain(
      "csidriver.storage.k8s.io/guard.example.com",
    );
  });
});
