/** The ConfigMaps and RBAC that `kubeadm init` stores for joins, upgrades and maintenance. */
import { compareText } from "../../shared/text/compare";
import { isRecord, listIn } from "../../shared/data/record";
import { encodeBase64 } from "../../shared/encoding/base64";
import { CLUSTER_CA } from "../../shared/pki/authorities";
import type { Subject } from "../../kubernetes/api/types";
import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import { configurationOf } from "../../kubernetes/node/kubelet/configuration";
import { PKI } from "./certificates";
import type { HttpRequestSpec } from "../commands";
import { DATA_DIRECTORY } from "./manifests";
import { ADDRESSES, API, type ClusterNetwork } from "../topology";

const RBAC = "rbac.authorization.k8s.io";

/** Models cmd/kubeadm/app/apis/kubeadm/v1beta4. */
export const clusterConfiguration = ({ pods, services }: ClusterNetwork, api?: string): object => ({
  apiServer: {},
  apiVersion: "kubeadm.k8s.io/v1beta4",
  caCertificateValidityPeriod: "87600h0m0s",
  certificateValidityPeriod: "8760h0m0s",
  certificatesDir: PKI,
  clusterName: "kubernetes",
  ...(api !== undefined && { controlPlaneEndpoint: api }),
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: "RSA-2048",
  etcd: { local: { dataDir: DATA_DIRECTORY } },
  imageRepository: "registry.k8s.io",
  kind: "ClusterConfiguration",
  kubernetesVersion: KUBERNETES_VERSION,
  networking: { dnsDomain: "cluster.local", podSubnet: pods, serviceSubnet: services },
  proxy: {},
  scheduler: {},
});

/** The kubeconfig with which a joining machine finds and verifies the API servers. */
const clusterInfo = (api: string): object => ({
  apiVersion: "v1",
  clusters: [
    {
      cluster: { "certificate-authority-data": encodeBase64(CLUSTER_CA), server: `https://${api}` },
      name: "",
    },
  ],
  contexts: null,
  "current-context": "",
  kind: "Config",
  users: null,
});

const isNonEmptyObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && Object.keys(value).length > 0;

/** A minimal YAML writer, because the full one loads lazily. Only empty strings need quotes in this data. */
function yamlLines(value: unknown): readonly string[] {
  if (!isNonEmptyObject(value))
    return [typeof value === "string" && value !== "" ? value : JSON.stringify(value)];
  if (!isRecord(value))
    return listIn(value).flatMap((item) => yamlLines(item).map((line, i) => (i === 0 ? "- " : "  ") + line));
  const indent = (part: object): string => (Array.isArray(part) ? "" : "  ");
  return Object.entries(value)
    .sort(([item], [other]) => compareText(item, other))
    .flatMap(([key, part]) =>
      isNonEmptyObject(part)
        ? [`${key}:`, ...yamlLines(part).map((line) => indent(part) + line)]
        : [`${key}: ${yamlLines(part).join("")}`],
    );
}

export function post(group: string, namespace: string, resource: string, body: object): HttpRequestSpec {
  const path = `/${group}/namespaces/${namespace}/${resource}`;
  return { method: "POST", path, headers: { "content-type": "application/json" }, body };
}

export function configMap(
  namespace: string,
  name: string,
  files: Readonly<Record<string, object>>,
  labels?: Readonly<Record<string, string>>,
): HttpRequestSpec {
  const data = Object.fromEntries(
    Object.entries(files).map(([file, value]) => [file, `${yamlLines(value).join("\n")}\n`]),
  );
  const metadata = { name, namespace, ...(labels && { labels }) };
  return post("api/v1", namespace, "configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata, data });
}

const group = (name: string): Subject => ({ apiGroup: RBAC, kind: "Group", name });
/** Machines that join with one of kubeadm's tokens. */
export const BOOTSTRAPPERS = group("system:bootstrappers:kubeadm:default-node-token");
const NODES = group("system:nodes");
/** A joining machine has no credentials yet. */
const ANONYMOUS: Subject = { apiGroup: RBAC, kind: "User", name: "system:anonymous" };

/** Returns a Role and RoleBinding that let `subjects` read one object. */
export function grantRead(
  resource: string,
  objectName: string,
  namespace: string,
  name: string,
  ...subjects: readonly Subject[]
): HttpRequestSpec[] {
  const metadata = { name, namespace };
  const apiVersion = `${RBAC}/v1`;
  return [
    post(`apis/${apiVersion}`, namespace, "roles", {
      apiVersion,
      kind: "Role",
      metadata,
      rules: [{ apiGroups: [""], resourceNames: [objectName], resources: [resource], verbs: ["get"] }],
    }),
    post(`apis/${apiVersion}`, namespace, "rolebindings", {
      apiVersion,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: RBAC, kind: "Role", name: metadata.name },
      subjects,
    }),
  ];
}

export function kubeadmConfig(network: ClusterNetwork, api: string = API): readonly HttpRequestSpec[] {
  const system = "kube-system";
  const kubelet = configurationOf({
    apiServer: { ip: ADDRESSES.loadBalancer, port: ADDRESSES.apiPort },
    clusterDns: network.dns,
  });
  return [
    configMap(system, "kubeadm-config", { ClusterConfiguration: clusterConfiguration(network, api) }),
    configMap(system, "kubelet-config", { kubelet }),
    configMap("kube-public", "cluster-info", { kubeconfig: clusterInfo(api) }),
    ...grantRead(
      "configmaps",
      "cluster-info",
      "kube-public",
      "kubeadm:bootstrap-signer-clusterinfo",
      ANONYMOUS,
    ),
    ...grantRead(
      "configmaps",
      "kubeadm-config",
      system,
      "kubeadm:nodes-kubeadm-config",
      BOOTSTRAPPERS,
      NODES,
    ),
    ...grantRead("configmaps", "kubelet-config", system, "kubeadm:kubelet-config", NODES, BOOTSTRAPPERS),
  ];
}
