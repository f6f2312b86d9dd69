/** `kubeadm config`: lists a version's images and prints the defaults. */
import { minorOf, versionOf } from "../../../../shared/kubernetes/version";
import type { Task } from "../../../../machine/kernel/task";
import { CriClient } from "../../../../kubernetes/node/runtime/cri/client";
import type { ShellIo, ShellProgram } from "../../../../machine/userland/shell/shell-io";

const REGISTRY = "registry.k8s.io";
/** Images in kubeadm's order. Core components are tagged with the Kubernetes version. */
const IMAGES = [
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kube-proxy",
  "coredns/coredns",
  "pause",
  "etcd",
];

export const images = (verb: "list" | "pull"): ShellProgram =>
  function* list(io: ShellIo): Task<number> {
    const cri = new CriClient(io.process);
    const found = yield* cri.call("ListImages", {});
    if (!found.ok) return io.printError(found.error.message);
    for (const image of IMAGES) {
      const name = `${REGISTRY}/${image}:`;
      const there = found.value.find(({ reference }) => reference.startsWith(name))?.reference;
      const own = image.startsWith("kube-") ? name + versionOf(io.process) : there;
      if (own === undefined) continue;
      if (verb === "pull") {
        const pulled = yield* cri.call("PullImage", { image: own, podUid: "" });
        if (!pulled.ok) return io.printError(pulled.error.message);
      }
      io.out(`${verb === "pull" ? "[config/images] Pulled " : ""}${own}\n`);
    }
    return 0;
  };

const API = "kubeadm.k8s.io/v1beta4";
const TOKEN = "abcdef.0123456789abcdef";
const NODE = `nodeRegistration:
  criSocket: unix:///var/run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  imagePullSerial: true
  name: node
  taints: null
timeouts:
  controlPlaneComponentHealthCheck: 4m0s
  discovery: 5m0s
  etcdAPICall: 2m0s
  kubeletHealthCheck: 4m0s
  kubernetesAPICall: 1m0s
  tlsBootstrap: 5m0s
  upgradeManifests: 5m0s
`;

const initDefaults = (version: string): string => `apiVersion: ${API}
bootstrapTokens:
- groups:
  - system:bootstrappers:kubeadm:default-node-token
  token: ${TOKEN}
  ttl: 24h0m0s
  usages:
  - signing
  - authentication
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 1.2.3.4
  bindPort: 6443
${NODE}---
apiServer: {}
apiVersion: ${API}
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: ${REGISTRY}
kind: ClusterConfiguration
kubernetesVersion: ${minorOf(version)}.0
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}
`;

const JOIN_DEFAULTS = `apiVersion: ${API}
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  bootstrapToken:
    apiServerEndpoint: kube-apiserver:6443
    token: ${TOKEN}
    unsafeSkipCAVerification: true
  tlsBootstrapToken: ${TOKEN}
kind: JoinConfiguration
${NODE}`;

export function* printInitDefaults(io: ShellIo): Task<number> {
  io.out(initDefaults(versionOf(io.process)));
  // Append the requested component configs from the cluster's ConfigMaps.
  const wanted = /--component-configs[= ](\S+)/.exec(io.args.join(" "))?.[1]?.split(",") ?? [];
  const places = { KubeletConfiguration: "kubelet-config", KubeProxyConfiguration: "kube-proxy" };
  // Print the component config, skipping kubeconfig.conf.
  const text = '{{range $name, $text := .data}}{{if ne $name "kubeconfig.conf"}}{{$text}}{{end}}{{end}}';
  for (const [kind, name] of Object.entries(places)) {
    if (!wanted.includes(kind)) continue;
    io.out(`---\n${yield* io.output(`kubectl get cm -n kube-system ${name} -o go-template='${text}'`)}\n`);
  }
  return 0;
}

export function* printJoinDefaults(io: ShellIo): Task<number> {
  io.out(JOIN_DEFAULTS);
  return 0;
}
