/** Download locations for Kubernetes and node binaries. */
import { archiveAtGitHub, GITHUB, VERSION, type Release } from "../kit/releases";
import { CNI_PLUGINS } from "../kit/shared";

const SERVER =
  "apiextensions-apiserver kube-aggregator kube-apiserver kube-controller-manager kube-log-runner kube-proxy " +
  "kube-scheduler kubeadm kubectl kubectl-convert kubelet mounter";

const MIRROR = String.raw`(?:dl\.k8s\.io|storage\.googleapis\.com/kubernetes-release)`;
const KUBERNETES = String.raw`^${MIRROR}/(?:release/)?(?<version>v[\d.]+)`;

const GVISOR = String.raw`^storage\.googleapis\.com/gvisor/releases/(?:release|nightly|master)`;

export const RELEASES: readonly Release[] = [
  { host: "dl.k8s.io", address: new RegExp(`${KUBERNETES}/bin/linux/(?:amd|arm)64/(?<name>kube[\\w-]+)$`) },
  {
    address: new RegExp(`${KUBERNETES}/kubernetes-server-linux-(?:amd|arm)64\\.tar\\.gz$`),
    packed: { folder: "kubernetes/server/bin", programs: SERVER },
  },
  {
    address: new RegExp(`${KUBERNETES}/kubernetes\\.tar\\.gz$`),
    texts: (version) => ({
      "kubernetes/README.md": "# Kubernetes\n\nOf this archive Kubarium has the version, and no scripts.\n",
      "kubernetes/client/README": `The programs: https://dl.k8s.io/${version}/bin/linux/amd64/kubectl\n`,
      "kubernetes/server/README": `The programs: https://dl.k8s.io/${version}/kubernetes-server-linux-amd64.tar.gz\n`,
      "kubernetes/version": `${version}\n`,
    }),
  },
  {
    address: new RegExp(`${GITHUB}(?<folder>etcd-${VERSION}-linux-\\w+)\\.tar\\.gz$`),
    packed: { folder: "", programs: "etcd etcdctl etcdutl" },
  },
  {
    address: new RegExp(`^${MIRROR}/easy-rsa/easy-rsa\\.tar\\.gz$`),
    packed: { folder: "easy-rsa-master/easyrsa3", programs: "easyrsa" },
  },
  {
    address: new RegExp(`${GITHUB}containerd-[\\w.-]+\\.tar\\.gz$`),
    packed: { folder: "bin", programs: "containerd containerd-shim-runc-v2 ctr" },
  },
  {
    address: new RegExp(`${GITHUB}cni-plugins-[\\w.-]+\\.tgz$`),
    packed: {
      folder: ".",
      programs: CNI_PLUGINS.join(" "),
    },
    isSumNamed: true,
  },
  {
    host: "storage.googleapis.com",
    address: new RegExp(
      `${GVISOR}/(?<version>latest|[\\d.-]+)/(?:x86_64/|aarch64/)?(?<name>runsc|containerd-shim-runsc-v1)$`,
    ),
    isSumNamed: true,
  },
  { address: new RegExp(`${GITHUB}(?<name>runc|cri-dockerd)(?:\\.a[mr][dm]64|_[\\w.~-]+\\.deb)$`) },
  archiveAtGitHub("crictl"),
];
