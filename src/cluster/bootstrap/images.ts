import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import { ETCD_VERSION } from "../../kubernetes/etcd/client/version";
import { COREDNS_VERSION } from "../../kubernetes/node/dns/version";
import { METRICS_SERVER_VERSION } from "../../kubernetes/node/metrics-server/version";

const REGISTRY = "registry.k8s.io";

const kubernetesImage = (name: string): string => `${REGISTRY}/${name}:${KUBERNETES_VERSION}`;

/** The images of the cluster's components, pre-pulled as by kubeadm. */
export const COMPONENT_IMAGES = {
  etcd: `${REGISTRY}/etcd:${ETCD_VERSION}-0`,
  "kube-apiserver": kubernetesImage("kube-apiserver"),
  "kube-controller-manager": kubernetesImage("kube-controller-manager"),
  "kube-scheduler": kubernetesImage("kube-scheduler"),
  "cloud-controller-manager": kubernetesImage("cloud-controller-manager"),
  "kube-proxy": kubernetesImage("kube-proxy"),
  coredns: `${REGISTRY}/coredns/coredns:v${COREDNS_VERSION}`,
  "metrics-server": `${REGISTRY}/metrics-server/metrics-server:v${METRICS_SERVER_VERSION}`,
  pause: `${REGISTRY}/pause:3.10.2`,
} as const;
