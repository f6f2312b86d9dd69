import type { HttpRequestSpec } from "../commands";
import { COMPONENT_IMAGES } from "./images";

const RBAC = "rbac.authorization.k8s.io";
const NAMESPACE = "kube-system";
const NAME = "metrics-server";
const PORT = 4443;
const LABELS = { "k8s-app": NAME } as const;

interface Manifest extends Readonly<Record<string, unknown>> {
  readonly metadata: { readonly labels: object; readonly name: string; readonly namespace?: string };
}

/**
 * Adds kubectl's and Helm's ownership metadata, so that the upstream manifest or chart can be installed over the
 * object.
 */
function post(path: string, { metadata, ...rest }: Manifest): HttpRequestSpec {
  const annotations = {
    "kubectl.kubernetes.io/last-applied-configuration": JSON.stringify({ ...rest, metadata }),
    "meta.helm.sh/release-name": NAME,
    "meta.helm.sh/release-namespace": NAMESPACE,
  };
  const labels = { ...metadata.labels, "app.kubernetes.io/managed-by": "Helm" };
  const body = { ...rest, metadata: { ...metadata, labels, annotations } };
  const headers = { "content-type": "application/json" };
  return { method: "POST", path: `${path}?fieldManager=helm`, headers, body };
}

/**
 * metrics-server as its release manifest installs it (kubernetes-sigs/metrics-server `components.yaml`). The
 * container port is unnamed, because its name would clash with the manifest's port, which has another number.
 */
export function metricsServer(): readonly HttpRequestSpec[] {
  return [...access(), service(), deployment()];
}

function access(): HttpRequestSpec[] {
  const roles = `/apis/${RBAC}/v1/clusterroles`;
  const role = (name: string, labels: object, rules: readonly object[]): HttpRequestSpec =>
    post(roles, {
      apiVersion: `${RBAC}/v1`,
      kind: "ClusterRole",
      metadata: { name, labels: { ...LABELS, ...labels } },
      rules,
    });
  const aggregate = `${RBAC}/aggregate-to-`;
  const aggregateToAll = {
    [`${aggregate}admin`]: "true",
    [`${aggregate}edit`]: "true",
    [`${aggregate}view`]: "true",
  };
  return [
    post(`/api/v1/namespaces/${NAMESPACE}/serviceaccounts`, {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: NAME, namespace: NAMESPACE, labels: LABELS },
    }),
    role("system:aggregated-metrics-reader", aggregateToAll, [
      { apiGroups: ["metrics.k8s.io"], resources: ["pods", "nodes"], verbs: ["get", "list", "watch"] },
    ]),
    role("system:metrics-server", {}, [
      { apiGroups: [""], resources: ["nodes/metrics"], verbs: ["get"] },
      { apiGroups: [""], resources: ["pods", "nodes"], verbs: ["get", "list", "watch"] },
    ]),
    post(`/apis/${RBAC}/v1/clusterrolebindings`, {
      apiVersion: `${RBAC}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name: "system:metrics-server", labels: LABELS },
      roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: "system:metrics-server" },
      subjects: [{ kind: "ServiceAccount", name: NAME, namespace: NAMESPACE }],
    }),
  ];
}

function service(): HttpRequestSpec {
  return post(`/api/v1/namespaces/${NAMESPACE}/services`, {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: NAME, namespace: NAMESPACE, labels: LABELS },
    spec: { selector: LABELS, ports: [{ name: "https", port: 443, protocol: "TCP", targetPort: PORT }] },
  });
}

function deployment(): HttpRequestSpec {
  return post(`/apis/apps/v1/namespaces/${NAMESPACE}/deployments`, {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: NAME, namespace: NAMESPACE, labels: LABELS },
    spec: {
      selector: { matchLabels: LABELS },
      strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0 } },
      template: {
        metadata: { labels: LABELS },
        spec: {
          serviceAccountName: NAME,
          priorityClassName: "system-cluster-critical",
          nodeSelector: { "kubernetes.io/os": "linux" },
          containers: [
            {
              name: NAME,
              image: COMPONENT_IMAGES[NAME],
              imagePullPolicy: "IfNotPresent",
              args: [`--secure-port=${PORT}`, "--metric-resolution=15s"],
              resources: { requests: { cpu: "100m", memory: "200Mi" } },
              ports: [{ containerPort: PORT, protocol: "TCP" }],
              livenessProbe: { httpGet: { path: "/livez", port: PORT }, periodSeconds: 10 },
              readinessProbe: {
                httpGet: { path: "/readyz", port: PORT },
                initialDelaySeconds: 20,
                periodSeconds: 10,
              },
            },
          ],
        },
      },
    },
  });
}
