/** A small lab, and manifests for the tests of what fails a whole submission. */
import { stringify } from "yaml";
import type { Lab } from "../../app/lessons/format/lab";
import { labFrom } from "./lab-suite";

const SETUP = `$ kubectl apply -f - <<EOF
apiVersion: v1
kind: Namespace
metadata: { name: shop, labels: { team: a } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, labels: { tier: front } }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{ containerPort: 80 }]
          resources: { requests: { cpu: 100m } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { password: first-secret }
EOF
$ kubectl run client --image=busybox:1.36 -- sleep infinity`;

/** Its one task, `task`, has this test. */
export const labWith = (test: string): Lab =>
  labFrom(
    [
      "---\nformat: 1\nkind: lab\ntitle: A shop\nminutes: 5",
      "cluster: { masters: 1, workers: 2, workload: none, traffic: 0 }\n---\n",
      `\`\`\`setup\n${SETUP}\n\`\`\`\n`,
      "## Task\n\nid: task\n\nDo it.\n",
      `\`\`\`test\n${test}\n\`\`\`\n`,
    ].join("\n"),
  );

/** A file in block style, so that each field has its own line. */
export const yaml = (...objects: readonly object[]): string =>
  objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join("---\n");

/** @param id `NAME` or `NAMESPACE/NAME` */
export function object(apiVersion: string, kind: string, id: string, fields: object = {}): object {
  const [name, namespace] = id.split("/").toReversed();
  return { apiVersion, kind, metadata: { name, namespace }, ...fields };
}

export const configMap = (id: string, value = "1"): object =>
  object("v1", "ConfigMap", id, { data: { value } });

export const script = (text: string): object => ({
  name: "main",
  image: "busybox:1.36",
  command: ["sh", "-c", text],
});

export const IDLE = script("sleep infinity");

export const pod = (id: string, container: object = IDLE, spec: object = {}): object =>
  object("v1", "Pod", id, { spec: { containers: [container], ...spec } });

export const workload = (kind: string, name: string, replicas: number, container: object = IDLE): object =>
  object("apps/v1", kind, name, {
    spec: {
      replicas,
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers: [container] } },
    },
  });

export const jobSpec = (container: object, spec: object = {}): object => ({
  ...spec,
  template: { spec: { restartPolicy: "Never", containers: [container] } },
});

const RBAC = "rbac.authorization.k8s.io";

/** Gives every pod in `default` all rights. */
export const ADMIN_RIGHTS = object(`${RBAC}/v1`, "ClusterRoleBinding", "everything", {
  roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "cluster-admin" },
  subjects: [{ kind: "ServiceAccount", name: "default", namespace: "default" }],
});

export const kubectl = (text: string): object => ({ ...script(text), image: "alpine/kubectl:1.34.1" });

export const adminJob = (text: string): string =>
  yaml(object("batch/v1", "Job", "edit", { spec: jobSpec(kubectl(text)) }), ADMIN_RIGHTS);

const ADMISSION = "admissionregistration.k8s.io/v1";

const rule = (resource: string): object => ({
  apiGroups: ["*"],
  apiVersions: ["*"],
  operations: ["CREATE", "UPDATE"],
  resources: [resource],
});

/** Its Service does not exist, so it denies every request that it matches. */
export const webhook = (resource: string): object =>
  object(ADMISSION, "ValidatingWebhookConfiguration", "hook", {
    webhooks: [
      {
        name: "hook.example.com",
        admissionReviewVersions: ["v1"],
        sideEffects: "None",
        clientConfig: { service: { namespace: "default", name: "hook" } },
        rules: [rule(resource)],
      },
    ],
  });

export const denyingPolicy = (resource: string): readonly object[] => [
  object(ADMISSION, "ValidatingAdmissionPolicy", "deny", {
    spec: { matchConstraints: { resourceRules: [rule(resource)] }, validations: [{ expression: "false" }] },
  }),
  object(ADMISSION, "ValidatingAdmissionPolicyBinding", "deny", {
    spec: { policyName: "deny", validationActions: ["Deny"] },
  }),
];

export const labelingPolicy = (resource: string): readonly object[] => [
  object(ADMISSION, "MutatingAdmissionPolicy", "mark", {
    spec: {
      matchConstraints: { resourceRules: [rule(resource)] },
      reinvocationPolicy: "Never",
      mutations: [
        {
          patchType: "ApplyConfiguration",
          applyConfiguration: { expression: 'Object{metadata: Object.metadata{labels: {"marked": "yes"}}}' },
        },
      ],
    },
  }),
  object(ADMISSION, "MutatingAdmissionPolicyBinding", "mark", { spec: { policyName: "mark" } }),
];
