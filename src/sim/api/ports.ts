/** The protocol served on a port, which determines how its messages are decoded for display. */
export type PortProtocol = "api" | "etcd" | "raft" | "cri" | "http" | "dns" | "cloud" | "ssh";

interface Listener {
  readonly port: number | string;
  /** The listening process, or the container for pods with their own network namespace. */
  readonly by: string;
  readonly speech: PortProtocol;
}

const KUBE_PROXY = "kube-proxy";
const COREDNS = "coredns";

/** Every port that a component listens on (upstream's `pkg/cluster/ports`, kubeadm's `constants`). */
export const PORTS = {
  apiServer: { port: 6443, by: "kube-apiserver", speech: "api" },
  loadBalancer: { port: 6443, by: "haproxy", speech: "api" },
  etcd: { port: 2379, by: "etcd", speech: "etcd" },
  etcdPeers: { port: 2380, by: "etcd", speech: "raft" },
  containerd: { port: "containerd.sock", by: "containerd", speech: "cri" },
  /** The socket through which network plugin pods submit their policies. */
  policyAgent: { port: "policy-agent.sock", by: "policy-agent", speech: "http" },
  kubeletHealth: { port: 10_248, by: "kubelet", speech: "http" },
  kubelet: { port: 10_250, by: "kubelet", speech: "http" },
  /** Load balancers probe this to learn whether the node can forward packets. */
  proxyHealth: { port: 10_256, by: KUBE_PROXY, speech: "http" },
  proxyMetrics: { port: 10_249, by: KUBE_PROXY, speech: "http" },
  controllerManager: { port: 10_257, by: "kube-controller-manager", speech: "http" },
  cloudControllerManager: { port: 10_258, by: "cloud-controller-manager", speech: "http" },
  scheduler: { port: 10_259, by: "kube-scheduler", speech: "http" },
  metricsServer: { port: 4443, by: "metrics-server", speech: "http" },
  dns: { port: 53, by: COREDNS, speech: "dns" },
  dnsHealth: { port: 8080, by: COREDNS, speech: "http" },
  dnsReady: { port: 8181, by: COREDNS, speech: "http" },
  dnsMetrics: { port: 9153, by: COREDNS, speech: "http" },
  cloud: { port: 443, by: "cloud", speech: "cloud" },
  ssh: { port: 22, by: "sshd", speech: "ssh" },
} as const satisfies Readonly<Record<string, Listener>>;
