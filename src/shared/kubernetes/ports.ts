/** The protocol served on a port, which determines how its messages are decoded for display. */
export type PortProtocol = "api" | "etcd" | "raft" | "cri" | "http" | "dns" | "cloud" | "ssh";

interface Listener {
  readonly port: number | string;
  /** The listening process, or the container for pods with their own network namespace. */
  readonly by: string;
  readonly protocol: PortProtocol;
}

const KUBE_PROXY = "kube-proxy";
const COREDNS = "coredns";

/** Every port that a component listens on (upstream's `pkg/cluster/ports`, kubeadm's `constants`). */
export const PORTS = {
  apiServer: { port: 6443, by: "kube-apiserver", protocol: "api" },
  loadBalancer: { port: 6443, by: "haproxy", protocol: "api" },
  etcd: { port: 2379, by: "etcd", protocol: "etcd" },
  etcdPeers: { port: 2380, by: "etcd", protocol: "raft" },
  containerd: { port: "containerd.sock", by: "containerd", protocol: "cri" },
  /** The socket through which network plugin pods submit their policies. */
  policyAgent: { port: "policy-agent.sock", by: "policy-agent", protocol: "http" },
  kubeletHealth: { port: 10_248, by: "kubelet", protocol: "http" },
  kubelet: { port: 10_250, by: "kubelet", protocol: "http" },
  /** Load balancers probe this to learn whether the node can forward packets. */
  proxyHealth: { port: 10_256, by: KUBE_PROXY, protocol: "http" },
  proxyMetrics: { port: 10_249, by: KUBE_PROXY, protocol: "http" },
  controllerManager: { port: 10_257, by: "kube-controller-manager", protocol: "http" },
  cloudControllerManager: { port: 10_258, by: "cloud-controller-manager", protocol: "http" },
  scheduler: { port: 10_259, by: "kube-scheduler", protocol: "http" },
  metricsServer: { port: 4443, by: "metrics-server", protocol: "http" },
  dns: { port: 53, by: COREDNS, protocol: "dns" },
  dnsHealth: { port: 8080, by: COREDNS, protocol: "http" },
  dnsReady: { port: 8181, by: COREDNS, protocol: "http" },
  dnsMetrics: { port: 9153, by: COREDNS, protocol: "http" },
  cloud: { port: 443, by: "cloud", protocol: "cloud" },
  ssh: { port: 22, by: "sshd", protocol: "ssh" },
} as const satisfies Readonly<Record<string, Listener>>;
