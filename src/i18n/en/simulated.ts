/** The simulation's scope and its differences from real Kubernetes v1.36. Update it with every change. */
import { describeSettings } from "../../shared/simulated-settings";
import { IGNORED_API_FIELD_NAMES } from "../../shared/kubernetes/ignored-fields";
import { KINDS } from "../kinds";

/** Statements by their heading. What concerns another product stands in its `product.yaml`. */
type Sections = Readonly<Record<string, readonly string[]>>;

const overview: Sections = {
  "As in a real cluster": [
    "etcd, the API server, the controllers and the scheduler decide as the real ones do.",
    "Kubelets start, probe and restart containers. Requests travel through DNS, Services and NetworkPolicies.",
  ],
  "Know this before you teach": [
    `No real image runs. Known programs are small models. For the others a stand-in (≈) runs, which passes checks
      that the real program may fail.`,
    "For rare fields, the API server checks the type but not every value. It may accept what a real one refuses.",
    `The control plane and a node were compared with real Kubernetes 1.34. On the node, 39 of 43 test cases agree,
      not counting changes in later versions. Four differ in a detail: see “Kubelet and containers”.`,
    "The cloud and the pod network were never compared with real ones.",
    "A network for pods, NetworkPolicies, a StorageClass and metrics-server work from the start.",
    "Keys and certificates look real, but nothing is encrypted.",
  ],
};

const topics: Sections = {
  "What each component does": [
    `etcd: Raft with pre-vote, check-quorum, snapshots and read-index; revisions, transactions, watches, leases,
      compaction; durable only after fsync; snapshots that are restored on the masters’ own disks; learners and
      the strict checks of membership changes.`,
    `kube-apiserver: authentication, RBAC and node authorization, priority and fairness, admission with the Pod
      Security Standards, defaults, validation, conflicts, watches from a revision, graceful deletion, finalizers,
      owner references.`,
    `Controllers: Deployment, ReplicaSet, StatefulSet, DaemonSet, Job, CronJob, TTL after finished,
      ReplicationController, Endpoints, EndpointSlice and its mirroring, namespace, garbage collector,
      ServiceAccount and token, node lifecycle, taint eviction, node IPAM, pod garbage collector, disruption
      budgets, ClusterRole aggregation, signing of certificate requests, HorizontalPodAutoscaler by what pods really
      use; volumes: binding, protection, attaching, growing, reclaiming.`,
    `kube-scheduler: queue, filters, scores with upstream’s weights, preemption; cloud-controller-manager: nodes,
      load balancers, routes.`,
    `kubelet, containerd and kube-proxy: probes, restarts with back-off, image pulls, graceful termination, static
      pods, packet rules on each node at its own time; cluster DNS; users’ requests that really travel to a pod.`,
    `Ingress controllers and those of the Gateway API, once they are installed: programs in pods that watch the API
      with their own rights and pass requests on to pods, with TLS from Secrets.`,
    `NetworkPolicies: each node’s firewall drops what they do not let in or out, by the pod’s address behind a
      Service; the sender waits until it gives up.`,
    `Files and surroundings of containers: emptyDir, hostPath, ConfigMap, Secret, projected and downward API
      volumes, tokens, owners and modes, variables of Services. A pod waits for what is missing, and sees changes
      late.`,
    `Objects of these kinds, and of custom ones: ${KINDS.join(", ")}.`,
  ],
  "Flags and settings of the components": [
    `Only the settings below are simulated; where values are listed, only those. Any other change gives a warning in
      the component’s log, and its value is not checked. With an unknown flag, the component does not start.`,
    `Only a second scheduler reads --config: its name, leaderElect and resourceName. etcd reads no variables. In a
      twin, the control plane starts with kubeadm’s flags, not with those of the dump.`,
    ...describeSettings(),
  ],
  "Limits of the API": [
    `Fields that nothing acts on, as a warning says to whoever sets one: ${IGNORED_API_FIELD_NAMES.join(", ")}.`,
    `APIServices pass requests on, but no watches; one with a stand-in behind it is not available. Deleted namespaces
      wait for such a one, but kubectl here does not complain of it. Kubernetes’ own kinds cannot be given to one. A
      stand-in for a conversion webhook changes only apiVersion, with a warning.`,
    `The API server asks webhooks: a write fails when nobody is behind one that must be asked. Programs that are not
      modelled let everything pass.`,
    `Custom resources (CRDs): patterns of more than some thousand parts are refused. Rules in CEL are checked for
      unknown fields and plain mistakes of type; costs are estimated too low.`,
    "A refused change of a pod, a claim or a volume shows only the fields that differ, without numbers of lines.",
    "A read that etcd does not answer ends after 60 s with 504. A real server may hang up instead.",
    "Priority levels of the API server lend each other no seats, and fair queues count all requests as equally long.",
    `There is no plugin for a provider of the kind kms: writes through it fail. --runtime-config switches no alpha
      or beta versions on, and a warning says so.`,
  ],
  "Control plane and etcd": [
    "The cloud-controller-manager runs as a static pod; clouds install it as a DaemonSet.",
    `The control plane’s own use of CPU and memory is a fixed figure. The control plane’s pods log only what
      matters, in upstream’s words.`,
    "All controllers share one identity; kubeadm gives each a ServiceAccount of its own.",
    `Since 1.36 the ReplicaSet, StatefulSet, DaemonSet and Job controllers skip a round while their cache is older
      than their own last write (KEP-5647). This guard against stale caches is not simulated.`,
    `The probes that kubeadm gives to the control plane’s own pods are left out: a crash is noticed by the kubelet,
      a hang is not.`,
    `pod-template-hash and the hashes of ControllerRevisions are stable, but other values than upstream’s; so is the
      text of a few rare messages.`,
    `CronJobs know the time zones that are used most, with the summer time of Europe and North America; others are
      refused as unknown.`,
    `Members of etcd have small numbers as ids. etcd takes a snapshot every 2000 entries instead of 10 000, to spare
      the memory of the page.`,
    "An etcd member that is restored with another name or address keeps showing it.",
    "etcdctl member update is missing. Founding members always count as started, and a lost peer is noticed at once.",
    "etcdctl still restores snapshots, as it did until 3.5. etcdctl shows values as JSON.",
  ],
  "Images and stand-ins": [
    `Machines boot in 5 s; sizes of images, speed of the registry and of disks, and what programs in containers do
      are models. Pods do nothing but what their model says.`,
    `Images without a model run, too: a stand-in fits its pod, listens on its ports, answers, and succeeds in Jobs
      and init containers. Its card has a ≈. Registries know images by their names alone: one with “private” in it
      wants a login, any will do; one a letter away from a known one does not exist, nor does “does-not-exist” or
      what is at example.com.`,
    `Unless somebody has pushed them, or their name says “private”, there are no images at hosts of private networks
      (.local, .lan, a single word), or of accounts at Docker Hub with a hyphen. Old images of schema 1, such as
      registry.k8s.io/busybox:latest, run here; containerd 2 refuses them. All other registries answer, also a
      company’s own. A stand-in never fails for lack of a database or a custom kind.`,
    `A stand-in passes runAsNonRoot, makes the file that its probe looks for, answers a mistyped path, and gives
      Prometheus a valid empty page.`,
    `A stand-in answers every path with 200, but for those with words such as “not-found” or “wrong”: 404. It makes
      the log that a container beside it follows with tail, and leaves it empty.`,
    "Images with a model have programs without one: a stand-in runs for these.",
  ],
  "Kubelet and containers": [
    `A crashing pod shows Error for up to 90 s before CrashLoopBackOff, as in Kubernetes since 1.35. While it shows
      Error, kubectl logs works only without --previous.`,
    `A pod that the kubelet evicts shows ContainerStatusUnknown. A real kubelet is sometimes quick enough to show
      Error or Completed.`,
    `A real kubelet often warns InvalidDiskCapacity as it starts. This one does not. iptables lacks the empty chains
      that the kubelet and kube-proxy use as markers.`,
    "For a disk of another cloud, the kubelet reports FailedMount. A real cluster reports FailedAttachVolume.",
    "The compared cluster had only one node, so evictions from a node with a stopped runtime were not checked.",
    `Of two files for one static pod, the last by name always counts. A real kubelet follows the one that was just
      written, for up to 20 s.`,
    "A kubelet that restarts checks again whether its pods fit the node, but not the pods of a dump.",
    `Profiles of seccomp refuse or log these calls alone: execve, accept, mkdir, rmdir, unlink, rename, chmod and
      chown. They kill no program, and ask for no arguments. Their log is that of the pod’s machine. containerd is
      the only runtime that a kubelet can use.`,
    `Of root’s capabilities in a container only CHOWN, NET_ADMIN and SYS_TIME change what it can do. Only containers
      list devices in /dev, and no disks or links among them.`,
    `Devices come from the example driver alone. Claims know selectors, counts, alternatives and matchAttribute; no
      configuration, taints, parts or admin access. The API checks no ResourceSlices and DeviceClasses.`,
    `CPUs that a container has to itself (cpuManagerPolicy: static) make it no faster. The policies for topology do
      nothing. The memory manager knows one NUMA node and no huge pages, and only keeps its file.`,
    `Credential providers of the kubelet are your own scripts, and get no tokens.
      Machines list each pod’s pause process, but no shims.`,
    `Resizing pods in place does not know resources of pods as a whole, nor swap, and control groups take any amount
      as it is.`,
    `A container’s log keeps its newest 1000 lines, and counts for no limit. Files in memory do not count as a pod’s
      memory.`,
    `ctr imports images only into k8s.io. gVisor is on all machines already; its programs can be downloaded, but not
      with apt.`,
  ],
  Network: [
    "kube-proxy makes the rules of iptables in each of its modes.",
    "On-premises, each node tells the routers where its pods are, as BGP plugins do. No pod does that.",
    `On each node the process policy-agent applies NetworkPolicies; real network plugins run pods for that. Other
      nodes know a new pod only once its kubelet has reported its address, about a second after its start. An open
      connection stays open when a new policy forbids it.`,
    "A dead connection is noticed after 45 s without simulating each keepalive packet.",
    `CoreDNS does what its Corefile says with the plugins hosts, kubernetes, rewrite (of names), forward, bind,
      loop, log and reload; it reads the others, and they do nothing. It finds a loop only if forward names an IP
      address: /etc/resolv.conf always leads out of the cluster.`,
    `A program that listens on 127.0.0.1 is reachable only from its own pod and through kubectl port-forward. Common
      flags and configuration files set that address; without them, every server but Flask and Gunicorn listens on
      all addresses, and so does a stand-in. Two programs cannot share a port at different addresses.`,
    "A node is Ready only with a configuration in /etc/cni/net.d. What it says counts only for Weave.",
    "Large clusters (over 200 workers at the start) get pods’ addresses from 10.128.0.0/10.",
    `The internet has only the manifests that the documentation names (k8s.io/examples/…), in our own words.
      kubectl, curl and wget can fetch them, on machines and in pods.`,
  ],
  "Volumes and files": [
    `The driver of the cloud’s disks (disk.csi.kubarium.dev) runs within the cloud-controller-manager, without pods
      of its own, and shows itself (CSIDriver, CSINodes) with the first claim; the class standard orders disks from
      it, and so do classes with the drivers of well-known clouds. On-premises that class makes folders on the node
      of the first pod, as kind and k3s do, within the kube-controller-manager.`,
    "There are no snapshots or clones of volumes. Volumes that are to be recycled fail.",
    `Files in containers are texts, 16 million characters in all for each volume and each container. Those of
      ConfigMaps and the like have no links behind them, and a pod’s token is fetched when something in the pod
      could look for it.`,
    `Files that programs in containers write keep their time. Folders, and all on a machine’s disk, show that of the
      machine’s start. The folder of a new file is made for it; only > and interpreted programs miss one, in /root
      and /tmp of containers.`,
  ],
  "kubectl and other clients": [
    `Clients from outside reach the API over plain HTTP on loopback with a token in the address; each is the
      operator at the workstation. Through ports that they forward only HTTP passes, and no TLS; exec needs a
      WebSocket, and integers beyond 2^53 are refused.`,
    `Clients from outside are told the cluster’s times by the clock of their own machine, so that ages are right
      whatever the pace; the page shows the cluster’s own, which begin in 2026. If the cluster forgets a list while
      they read it page by page, they get the rest as it is now.`,
    "Of proxies kubectl uses those of SOCKS alone, which ssh -D opens; other programs use none. There is no ssh -R.",
    `In kubectl exec -it, Ctrl+C is for the pod; the third in a row ends kubectl. vi in a pod opens the page’s
      editor; your own kubectl has none. The help of kubectl is in our own words.`,
    "The workstation’s browser runs no scripts and shows no pictures. So programs have plain pages of our own.",
  ],
  "Machines and kubeadm": [
    `kubeadm reset, init and join make a new cluster of blank machines. It has the
      authority of the old one, Services at 10.96.0.0, and a network for pods from the start. Of a configuration
      file, init reads the subnets, the version, the addresses, extra flags, variables and volumes, and the
      kubelets’ configuration; its phase certs reads certSANs. Kubelets ask for a server certificate only with
      serverTLSBootstrap, answer without it too, and do not renew it. kubeadm join asks for the one for the API, and
      they renew that; the bindings for this come with the first token. A cluster keeps its authority, whatever is
      written over its files.`,
    `Masters can join and leave, except in a twin. A cluster has one to seven. The buttons run an administrator’s
      commands, and also create or delete the machine and update the load balancer.`,
    `Not simulated: kubeadm join phase, join --config, an external etcd, and turning a worker into a master or back.
      The Secret kubeadm-certs is encrypted with a stand-in for AES-GCM.`,
    `Every version of Kubernetes behaves as 1.36. kubeadm upgrade checks health and version skew, regenerates the
      manifests from kubeadm-config, renews certificates, and upgrades the add-ons after the last master. etcd and
      CoreDNS keep their versions, and an unchanged etcd is not restarted. Without kubeadm-config, only the image tags
      in the manifests change.`,
    `On machines apt has Kubernetes up to the next minor version. Servers such as nginx,
      vsftpd and cri-dockerd run and hold their port, but read no configuration; Apache reads its port. A changed
      unit counts even without daemon-reload. Your own services run as root, in no order, and start again however
      often they fail; there are no timers.`,
    `iptables takes rules of your own in the table filter of a machine, by addresses, ports, links and states. It
      lacks the tables mangle, raw and security. It counts and logs no packets; ufw limits no rates.`,
    `ssh lets root in without a key of your own; others need a key or a password, which shows as it is typed. Of
      sshd_config only PermitRootLogin, the ways to log in and the lists of users and groups count. sudo knows
      programs by name, not by path. Rights of files and systemctl hold no user of a machine back.`,
    `Machines have files of the control plane, logs and etcd’s data, and the services of packages; a shell there has
      neither Tab nor history. strace shows the calls for files, programs and signals, without their results. lsof
      lists sockets alone, and processes have no memory maps. The kernel’s log has OOM kills, and what is written to
      /dev/kmsg.`,
  ],
  Shell: [
    `One shell runs in the terminal and in containers. It knows no select, no >(…), no flock of a descriptor and no
      halted jobs; a full pipe ends its writer instead of holding it up; machines have no Python; easyrsa asks for
      no pass phrases; openssl’s keys are real in form alone. ulimit and umask change
      nothing, and fail on machines. ip shows the network,
      and adds dummy links. Swap, mounts, a new host name and changes to routes or to kube-proxy’s rules are
      refused. So are new kernel modules. Most settings of sysctl are only stored; on machines that is an error.`,
    "nice and ionice run their command, but do not change its priority.",
    `Scripts use a processor while they work. They use memory only for the blocks of dd, and for input of more than
      16 MB that they keep, as tail /dev/zero does. Small programs use it for their large texts and buffers.`,
    `apt-get and apk in containers install curl, wget, jq, openssl, vim, clients of databases and the tools for
      networks and processes. rsync, ipset and tc can be installed there, and say that they do nothing. Other
      packages bring nothing, or are not known. bc has no statements, and inotifywait looks once a second for any
      change. tar -z packs without compressing. socat knows TCP alone, and always forks.`,
  ],
  "Objects, Sequence, Desired vs actual": [
    "Objects draws at most 200 cards. Of most custom kinds it knows the owners, but not what their fields name.",
    "Sequence shows at most 2000 rows. For up to 15 minutes after a fault, what timers do counts as its result.",
    "Desired vs actual shows the users of the Service web, whichever workload is chosen.",
  ],
  "Disks, clocks and other faults": [
    "A scenario of “What if…” lasts ten minutes at most. A pod with a longer toleration is not evicted in that time.",
    "Inodes and the logs of containers take no room on a disk. etcd and the kubelet can still write to a full one.",
    "A frozen server still completes the TLS handshake. With a container’s main process, all in it freezes.",
    "Only dd with oflag=sync or dsync slows a disk, by a made-up factor.",
    "etcd counts the size of its values as JSON, and knows only the alarm NOSPACE.",
    "Where no shutdownGracePeriod is set, the button for a shutdown assumes 30 s. shutdown in a shell does not.",
    `No time service puts a wrong clock right. A node whose clock was put back stays Ready; a real one can count as
      silent.`,
    `An API server reads its certificate only when it starts; a real one also notices a new file. Nobody checks the
      dates in the server certificates of kubelets and admission webhooks. Of etcd’s certificates, only the dates of the
      server certificate are checked.`,
    `Controllers, CoreDNS and kube-proxy use no ServiceAccount tokens, so a new sa.key does not disturb them.
      /openid/v1/jwks always shows the original key.`,
    `A scheduler that wakes from a freeze leaves alone a pod that another has placed meanwhile. A real one may try
      to place such a pod again, and report an error on it.`,
  ],
};

export const simulated = {
  tab: "What is simulated",
  intro:
    "Kubarium simulates Kubernetes v1.36. Nothing on the stage is scripted. Every component is a " +
    "process on a simulated machine. It knows only what reaches it over a simulated network, " +
    "and it follows the rules and figures of the real one.",
  search: "Find a product or a limit",
  found: (count: number): string => (count === 0 ? "Nothing found." : `${count} found.`),
  details: "Kubernetes in detail",
  products: "Other products",
  imitations:
    "These are small imitations, written by a language model. Few were compared with the real program.",
  checkedAgainst: {
    "real program": "Compared with the real program",
    documentation: "Follows its documentation",
    memory: "Written from memory",
  },
  overview,
  topics,
};
