/** The API requests that install a new cluster's add-ons and initial workload. */
import type { ClusterConfig, HttpRequestSpec } from "../commands";
import { COREFILE } from "../../kubernetes/node/dns/corefile";
import { POLICY_AGENTS } from "../../kubernetes/node/policy/policy-agent";
import { COMPONENT_IMAGES } from "./images";
import { metricsServer } from "./metrics-addon";
import { storageClassRequests } from "./storage-addon";
import { defaultClusterNetwork } from "../topology";

const JSON_HEADERS = { "content-type": "application/json" } as const;

function post(path: string, body: unknown): HttpRequestSpec {
  return { method: "POST", path, headers: JSON_HEADERS, body };
}

const DNS_LABELS = { "k8s-app": "kube-dns" } as const;

/** CoreDNS as kubeadm installs it (cmd/kubeadm/app/phases/addons/dns/manifests.go): two replicas and a Service. */
export function dns(): HttpRequestSpec[] {
  return [...dnsAccess(), dnsConfig(), dnsService(), dnsDeployment()];
}

function dnsAccess(): HttpRequestSpec[] {
  return [
    post("/api/v1/namespaces/kube-system/serviceaccounts", {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: "coredns", namespace: "kube-system" },
    }),
    post("/apis/rbac.authorization.k8s.io/v1/clusterroles", {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "ClusterRole",
      metadata: { name: "system:coredns" },
      rules: [
        {
          apiGroups: [""],
          resources: ["endpoints", "services", "pods", "namespaces"],
          verbs: ["list", "watch"],
        },
        { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"], verbs: ["list", "watch"] },
      ],
    }),
    post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "ClusterRoleBinding",
      metadata: { name: "system:coredns" },
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "system:coredns" },
      subjects: [{ kind: "ServiceAccount", name: "coredns", namespace: "kube-system" }],
    }),
  ];
}

function dnsConfig(): HttpRequestSpec {
  return post("/api/v1/namespaces/kube-system/configmaps", {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "coredns", namespace: "kube-system" },
    data: { Corefile: COREFILE },
  });
}

function dnsService(): HttpRequestSpec {
  const labels = DNS_LABELS;
  return post("/api/v1/namespaces/kube-system/services", {
    apiVersion: "v1",
    kind: "Service",
    metadata: {
      name: "kube-dns",
      namespace: "kube-system",
      labels: { ...labels, "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS" },
    },
    spec: {
      clusterIP: defaultClusterNetwork(0).dns,
      selector: labels,
      ports: [
        { name: "dns", port: 53, protocol: "UDP", targetPort: 53 },
        { name: "dns-tcp", port: 53, protocol: "TCP", targetPort: 53 },
        { name: "metrics", port: 9153, protocol: "TCP", targetPort: 9153 },
      ],
    },
  });
}

function dnsDeployment(): HttpRequestSpec {
  const labels = DNS_LABELS;
  return post("/apis/apps/v1/namespaces/kube-system/deployments", {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "coredns", namespace: "kube-system", labels },
    spec: {
      replicas: 2,
      strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1 } },
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          serviceAccountName: "coredns",
          priorityClassName: "system-cluster-critical",
          dnsPolicy: "Default",
          nodeSelector: { "kubernetes.io/os": "linux" },
          tolerations: [
            { key: "CriticalAddonsOnly", operator: "Exists" },
            { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" },
          ],
          volumes: [
            {
              name: "config-volume",
              configMap: { name: "coredns", items: [{ key: "Corefile", path: "Corefile" }] },
            },
          ],
          containers: [
            {
              name: "coredns",
              image: COMPONENT_IMAGES.coredns,
              imagePullPolicy: "IfNotPresent",
              args: ["-conf", "/etc/coredns/Corefile"],
              resources: {
                limits: { memory: "170Mi" },
                requests: { cpu: "100m", memory: "70Mi" },
              },
              volumeMounts: [{ name: "config-volume", mountPath: "/etc/coredns", readOnly: true }],
              ports: [
                { name: "dns", containerPort: 53, protocol: "UDP" },
                { name: "dns-tcp", containerPort: 53, protocol: "TCP" },
                { name: "metrics", containerPort: 9153, protocol: "TCP" },
              ],
            },
          ],
        },
      },
    },
  });
}

/**
 * The initial workload: three replicas of a web server behind a Service. With the preStop sleep, a deleted pod keeps
 * serving until every kube-proxy has stopped sending requests to it.
 */
function web(workload: ClusterConfig["workload"]): HttpRequestSpec[] {
  if (workload === "none") return [];
  const labels = { app: "web" };
  return [
    post("/apis/apps/v1/namespaces/default/deployments", {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "web", namespace: "default", labels },
      spec: {
        replicas: 3,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            containers: [
              {
                name: "web",
                image: "kubarium/web:1.0",
                ports: [{ containerPort: 8080 }],
                resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } },
                readinessProbe: { httpGet: { path: "/", port: 8080 }, periodSeconds: 5 },
                ...(workload === "web-graceful" && { lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
              },
            ],
          },
        },
      },
    }),
    post("/api/v1/namespaces/default/services", {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "web", namespace: "default", labels },
      spec: { type: "LoadBalancer", selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
    }),
  ];
}

/** RBAC for the network plugin's policy agents. */
export function policyAgentAccess(): HttpRequestSpec[] {
  const group = "rbac.authorization.k8s.io";
  const metadata = { name: "policy-agent" };
  const verbs = ["list", "watch"];
  return [
    post(`/apis/${group}/v1/clusterroles`, {
      apiVersion: `${group}/v1`,
      kind: "ClusterRole",
      metadata,
      rules: [
        { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs },
        { apiGroups: [""], resources: ["pods", "namespaces"], verbs },
      ],
    }),
    post(`/apis/${group}/v1/clusterrolebindings`, {
      apiVersion: `${group}/v1`,
      kind: "ClusterRoleBinding",
      metadata,
      roleRef: { apiGroup: group, kind: "ClusterRole", name: metadata.name },
      subjects: [{ apiGroup: group, kind: "Group", name: POLICY_AGENTS }],
    }),
  ];
}

export const EXCLUDED_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

/**
 * Labels a master as kubeadm does (cmd/kubeadm/app/phases/markcontrolplane). Kubelets may not set these labels.
 * A shared master runs the users' pods, so it stays a backend of load balancers.
 */
export function markControlPlane(name: string, isShared = false): HttpRequestSpec {
  const labels = {
    "node-role.kubernetes.io/control-plane": "",
    ...(!isShared && { [EXCLUDED_LABEL]: "" }),
  };
  return {
    method: "PATCH",
    path: `/api/v1/nodes/${name}`,
    headers: { "content-type": "application/merge-patch+json" },
    body: { metadata: { labels } },
  };
}

/** The requests to send, in order, once all nodes are ready. */
export function workloadRequests({ workload, cloud }: ClusterConfig): readonly HttpRequestSpec[] {
  return [...dns(), ...storageClassRequests(cloud), ...web(workload), ...metricsServer()];
}
