/** The simulation's scope and its differences from real Kubernetes v1.36. Update it with every change. */
import { describeSettings } from "../../../shared/simulated-settings";
import { IGNORED_API_FIELD_NAMES } from "../../../shared/kubernetes/ignored-fields";
import { KINDS } from "../kinds";

/** Statements grouped by heading. Notes on other products are in their `product.yaml`. */
type Sections = Readonly<Record<string, readonly string[]>>;

const overview: Sections = {
  "As in a real cluster": [
    "etcd, the API server, the controllers and the scheduler follow the same logic as the real ones do.",
    "Kubelets start, probe and restart containers. Requests travel through DNS, Services and NetworkPolicies.",
  ],
  "Know this before you teach": [
    `No real image runs. Known programs are simplified models. Others are replaced by a stand-in (≈), which passes
      checks that the real program may fail.`,
    `For rarely used fields, the API server validates the type but not every value, so it may accept invalid
      objects.`,
    `The control plane and a node were compared with real Kubernetes 1.34. On the node, 39 of 43 test cases agree,
      not counting changes in later versions. Four differ in a detail: see “Kubelet and containers”.`,
    "The cloud and the pod network were never compared with real ones.",
    "A pod network, NetworkPolicies, a StorageClass and metrics-server work from the start.",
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
      budgets, ClusterRole aggregation, signing of certificate requests, HorizontalPodAutoscaler based on actual pod
      usage; volumes: binding, protection, attachment, expansion, reclaiming.`,
    `kube-scheduler: queue, filters, scores with upstream’s weights, preemption; cloud-controller-manager: nodes,
      load balancers, routes.`,
    `kubelet, containerd and kube-proxy: probes, restarts with back-off, image pulls, graceful termination, static
      pods, packet rules that each node syncs independently; cluster DNS; user requests that are routed to pods.`,
    `Ingress and Gateway API controllers, once installed, run in pods, watch the API with their own permissions,
      and proxy requests to pods, with TLS certificates from Secrets.`,
    `NetworkPolicies: each node’s firewall drops traffic that is not allowed, based on pod addresses after Service
      translation. The client times out.`,
    `Container files and environment: emptyDir, hostPath, ConfigMap, Secret, projected and downward API volumes,
      tokens, file owners and modes, and Service environment variables. A pod waits for missing objects, and sees
      updates after a delay.`,
    `Custom resources, and these built-in kinds: ${KINDS.join(", ")}.`,
  ],
  "Flags and settings of the components": [
    `Only the settings below are simulated; where values are listed, only those. Any other change causes a warning in
      the component’s log, and its value is not checked. With an unknown flag, the component does not start.`,
    `Only a second scheduler reads --config, and only its name, leaderElect and resourceName. etcd ignores
      environment variables. In a twin, the control plane starts with kubeadm’s flags instead of those in the dump.`,
    ...describeSettings(),
  ],
  "Limits of the API": [
    `These fields have no effect, and setting one returns a warning: ${IGNORED_API_FIELD_NAMES.join(", ")}.`,
    `APIServices proxy requests, but not watches. An APIService that is backed by a stand-in is unavailable and
      blocks namespace deletion, but the built-in kubectl does not report it. Built-in kinds cannot be delegated to
      an APIService. A stand-in for a conversion webhook changes only apiVersion, with a warning.`,
    `The API server calls admission webhooks, and a write fails if a required webhook has no backend. Webhook
      servers that are not modeled allow every request.`,
    `Custom resources (CRDs): patterns with more than a few thousand elements are rejected. CEL rules are checked
      for unknown fields and simple type errors; their cost is underestimated.`,
    "The error for a rejected update of a pod, claim or volume lists only the changed fields, without line numbers.",
    "If etcd does not respond, a read fails with 504 after 60 s. A real server may close the connection instead.",
    `API priority levels do not borrow seats from each other, and fair queuing assumes that all requests take
      equally long.`,
    `There is no KMS plugin, so writes through a kms provider fail. --runtime-config cannot enable alpha or beta
      versions, and logs a warning instead.`,
  ],
  "Control plane and etcd": [
    "The cloud-controller-manager runs as a static pod; cloud providers install it as a DaemonSet.",
    `The control plane’s CPU and memory usage is constant. Its pods log only the main messages, with upstream’s
      wording.`,
    "All controllers share one identity; kubeadm gives each a ServiceAccount of its own.",
    `Since 1.36 the ReplicaSet, StatefulSet, DaemonSet and Job controllers skip a sync while their cache is older
      than their own last write (KEP-5647). This guard against stale caches is not simulated.`,
    "kubeadm’s probes for control plane pods are omitted, so the kubelet detects a crash but not a hang.",
    `pod-template-hash and ControllerRevision hashes are stable, but differ from upstream’s values. A few rare
      messages also differ.`,
    `CronJobs support the most common time zones, with daylight saving time for Europe and North America. Other
      zones are rejected as unknown.`,
    `etcd member IDs are small integers. To save browser memory, etcd takes a snapshot every 2,000 entries instead
      of every 10,000.`,
    "An etcd member that is restored with a different name or address keeps reporting that value.",
    `etcdctl member update is not supported. Initial members are always listed as started, and a lost peer is
      detected immediately.`,
    "etcdctl still restores snapshots, as it did until 3.5. etcdctl shows values as JSON.",
  ],
  "Images and stand-ins": [
    `Machines boot in 5 s. Image sizes, registry and disk speeds, and the behavior of programs in containers are
      modeled. Pods have no behavior beyond their model.`,
    `An image without a model runs as a stand-in, marked ≈, which listens on the pod’s ports, responds to requests,
      and succeeds in Jobs and init containers. Registries recognize images only by name. Names that
      contain “private” require credentials, and any credentials are accepted. The pull fails for “does-not-exist”,
      for images at example.com, and for names that differ from a known image by one letter.`,
    `Images on private network hosts (.local, .lan, single-label names) or in Docker Hub accounts with a hyphen
      exist only if they were pushed or their name contains “private”. Schema 1 images, such as
      registry.k8s.io/busybox:latest, run here, although containerd 2 rejects them. All other registries respond,
      including corporate ones. A stand-in never fails because a database or custom kind is missing.`,
    `A stand-in passes runAsNonRoot, creates the file that its probe checks, responds on a mistyped path, and
      serves valid, empty metrics to Prometheus.`,
    `A stand-in returns 200 for every path, or 404 if the path contains a word such as “not-found” or “wrong”. If a
      sidecar tails a log file, the stand-in creates that file and leaves it empty.`,
    "A stand-in gets SIGTERM even if a shell started it without exec. A real program would not.",
    "If a modeled image runs a program that is not modeled, a stand-in replaces that program.",
  ],
  "Kubelet and containers": [
    `A crashing pod shows Error for up to 90 s before CrashLoopBackOff, as in Kubernetes since 1.35. While it shows
      Error, kubectl logs works only without --previous.`,
    `A pod that the kubelet evicts shows ContainerStatusUnknown. A real kubelet is sometimes quick enough to show
      Error or Completed.`,
    `A real kubelet often reports InvalidDiskCapacity at startup; the simulated one does not. iptables lacks the
      empty chains that the kubelet and kube-proxy use as markers.`,
    "For a disk from another cloud, the kubelet reports FailedMount. A real cluster reports FailedAttachVolume.",
    "The reference cluster had only one node, so evictions from a node with a stopped runtime were not checked.",
    `If two files define the same static pod, the last in alphabetical order always applies. A real kubelet uses
      the most recently written file for up to 20 s.`,
    "A restarted kubelet repeats admission for its pods, except for pods imported from a dump.",
    `seccomp profiles can deny or log only execve, accept, mkdir, rmdir, unlink, rename, chmod and chown. They
      never kill a process, and do not match on arguments. They write to the node’s log. containerd is the only
      supported runtime.`,
    `Only the capabilities CHOWN, NET_ADMIN and SYS_TIME affect what root can do in a container. /dev is populated
      only in containers, and has no disks or symbolic links.`,
    `Only the example driver provides devices. ResourceClaims support selectors, counts, alternatives and
      matchAttribute, but not configuration, taints, partitions or admin access. ResourceSlices and DeviceClasses
      are not validated.`,
    `Exclusive CPUs (cpuManagerPolicy: static) do not make a container faster. Topology manager policies have no
      effect. The memory manager supports one NUMA node and no huge pages, and only maintains its state file.`,
    `Kubelet credential providers must be your own scripts, and receive no tokens. Process lists include each pod’s
      pause process, but no shims.`,
    "In-place pod resize does not support pod-level resources or swap, and cgroups accept any value unchanged.",
    `A container’s log keeps the last 1,000 lines, and does not count toward any limit. Memory-backed files do not
      count toward a pod’s memory usage.`,
    `ctr imports images only into the k8s.io namespace. gVisor is preinstalled on all machines; its binaries can be
      downloaded, but not with apt.`,
  ],
  Network: [
    "kube-proxy writes iptables rules in every mode.",
    `The cloud’s load balancer passes connections through, so it does not retry one that fails. It stops using a node
      after two failed health checks, which are 5 s apart. Load balancers that are proxies are not simulated.`,
    "Services and NetworkPolicies match the protocol, but a pod’s socket accepts both TCP and UDP on its port.",
    "On-premises, each node advertises its pod routes as a BGP plugin would, but without a plugin pod.",
    `A policy-agent process on each node enforces NetworkPolicies; real network plugins run as pods. Other nodes
      recognize a new pod only after its kubelet reports its address, about a second after it starts. Established
      connections stay open when a new policy denies them.`,
    "A broken connection is detected after 45 s. Individual keepalive packets are not simulated.",
    `CoreDNS supports the Corefile plugins hosts, kubernetes, rewrite (names only), forward, bind, loop, log and
      reload. Other plugins are parsed but have no effect. A loop is detected only if forward specifies an IP
      address, because /etc/resolv.conf always points outside the cluster.`,
    `A program that listens on 127.0.0.1 is reachable only from its own pod and through kubectl port-forward. Common
      flags and configuration files set that address; without them, every server but Flask and Gunicorn listens on
      all addresses, and so does a stand-in. Two programs cannot share a port at different addresses.`,
    "A node is Ready only with a configuration in /etc/cni/net.d. Its content is used only for Weave.",
    "Large clusters (over 200 workers at the start) allocate pod IPs from 10.128.0.0/10.",
    `The simulated internet serves only rewritten versions of the manifests that the documentation refers to
      (k8s.io/examples/…). kubectl, curl and wget can fetch them from machines and pods.`,
  ],
  "Volumes and files": [
    `The cloud’s CSI driver (disk.csi.kubarium.dev) runs inside the cloud-controller-manager, and registers its
      CSIDriver and CSINodes when the first claim is created. It provisions disks for the StorageClass standard, and
      for classes that specify a well-known cloud driver. On-premises, the kube-controller-manager provisions
      standard volumes as directories on the first pod’s node, similar to kind and k3s.`,
    `A new cloud disk is formatted as ext4, and so contains lost+found. Disks in a twin, and those for the classes of
      local provisioners such as minikube’s, start empty.`,
    "Volume snapshots and clones are not supported. Volumes fail when the Recycle reclaim policy applies.",
    `Containers support only text files, up to 16 million characters per volume and per container. Files from
      ConfigMaps and similar volumes are not symbolic links, and a pod’s token is fetched on demand.`,
    `Files written in containers have modification times. Directories, and all files on a machine’s disk, show the
      boot time. Missing parent directories are created automatically, except for > and interpreted programs under
      /root and /tmp in containers.`,
  ],
  "kubectl and other clients": [
    `External clients reach the API over plain HTTP on loopback, with a token in the URL, and act as the
      workstation’s user. Their forwarded ports carry only HTTP, without TLS. exec requires a WebSocket, and
      integers above 2^53 are rejected.`,
    `For external clients, timestamps are converted to their machine’s clock, so that ages are correct at any
      speed. The page shows simulated time, which starts in 2026. If a paginated list expires, the remaining pages
      reflect the current state.`,
    `kubectl supports only SOCKS proxies, which ssh -D opens. Other programs ignore proxies. ssh -R is not
      supported.`,
    `In kubectl exec -it, Ctrl+C is sent to the pod; pressing it three times in a row exits kubectl. vi in a pod
      opens the page’s editor, which is unavailable with an external kubectl. kubectl’s help text differs from the
      original.`,
    "The workstation’s browser does not run scripts or show images, so applications serve simplified pages.",
  ],
  "Machines and kubeadm": [
    `kubeadm reset, init and join create a new cluster from blank machines. It reuses the old certificate
      authority, allocates Service IPs from 10.96.0.0, and has a pod network from the start. From a configuration
      file, init reads the subnets, version, addresses, extra flags, variables and volumes, and the kubelet
      configuration; the certs phase reads certSANs. Kubelets request a serving certificate only with
      serverTLSBootstrap, also serve without it, and do not renew it. kubeadm join requests the client certificate,
      which kubelets do renew; the required role bindings are created with the first token. Overwriting the CA files
      does not change the cluster’s certificate authority.`,
    `Masters can join and leave, except in a twin. A cluster has one to seven. The buttons run an administrator’s
      commands, and also create or delete the machine and update the load balancer.`,
    `A managed control plane imitates no particular provider. Its API server calls kubelets, webhooks and
      metrics-server directly; real providers often tunnel these calls. They also replace a failed master, and never
      show you its machine. A cluster on one machine keeps its API load balancer, which a real one does not need.`,
    `Not simulated: kubeadm join phase, join --config, an external etcd, and turning a worker into a master or back.
      The Secret kubeadm-certs is encrypted with a stand-in for AES-GCM.`,
    `Every version of Kubernetes behaves as 1.36. kubeadm upgrade checks health and version skew, regenerates the
      manifests from kubeadm-config, renews certificates, and upgrades the add-ons after the last master. etcd and
      CoreDNS keep their versions, and an unchanged etcd is not restarted. Without kubeadm-config, only the image tags
      in the manifests change.`,
    `On machines, apt offers Kubernetes up to the next minor version. Servers such as nginx, vsftpd and cri-dockerd
      run and bind their port, but ignore their configuration; Apache reads only its port. Changes to a unit apply
      even without daemon-reload. Custom services run as root, without ordering or restart limits. systemd timers
      are not supported.`,
    `iptables accepts custom rules in a machine’s filter table that match addresses, ports, interfaces and states.
      The mangle, raw and security tables are not supported. Packets are not counted or logged, and ufw does not
      limit rates.`,
    `root can log in over ssh without setting up a key. Other users need a key or a password, which is visible as
      it is typed. In sshd_config, only PermitRootLogin, the authentication methods and the user and group lists
      apply. sudo matches programs by name, not by path. File and systemctl permissions are not enforced on
      machines.`,
    `Machines have control plane files, logs, etcd data and the services of installed packages. strace shows file,
      process and signal calls, without return values. lsof lists only sockets, and processes have no memory maps.
      The kernel log contains OOM kills and messages written to /dev/kmsg.`,
  ],
  Shell: [
    `The terminal and containers use the same shell. It does not support select, >(…), flock on a file descriptor,
      or suspended jobs. A full pipe terminates its writer instead of blocking it. Machines have no Python, easyrsa
      does not prompt for passphrases, and openssl keys only imitate the real format. ulimit and umask have no
      effect, and fail on machines. ip can show the network and add dummy links. Swap, mounts, new kernel modules,
      and changes to the host name, routes or kube-proxy’s rules are rejected. Most sysctl settings are stored
      without effect; on machines, setting them fails.`,
    "nice and ionice run their command, but do not change its priority.",
    `Scripts consume CPU while they run. They consume memory only for dd blocks and for buffered input above 16 MB,
      as with tail /dev/zero. Small programs consume memory for large strings and buffers.`,
    `In containers, apt-get and apk install curl, wget, jq, openssl, vim, database clients, and network and process
      tools. rsync, ipset and tc can be installed, but only report that they have no effect. Other packages are
      empty or unknown. bc does not support statements, and inotifywait polls once per second for any change. tar -z
      does not compress. socat supports only TCP, and always forks.`,
  ],
  "Objects, Sequence, Desired vs actual": [
    "The Objects view shows at most 200 cards. For most custom kinds, it shows owners but no other references.",
    `The Sequence view shows at most 2,000 rows. Timer-driven activity is attributed to a fault for up to 15
      minutes.`,
    "Desired vs actual always shows all requests of the users, regardless of the selected workload.",
  ],
  "Disks, clocks and other faults": [
    "A “What if…” scenario lasts ten minutes at most. A pod with a longer toleration is not evicted in that time.",
    "Inodes and container logs use no disk space. etcd and the kubelet can still write to a full disk.",
    `A frozen server still completes the TLS handshake. Freezing a container’s main process freezes all its
      processes.`,
    "Only dd with oflag=sync or dsync slows a disk, by an assumed factor.",
    "etcd measures the size of its values as JSON, and supports only the NOSPACE alarm.",
    "If shutdownGracePeriod is not set, the Shut down action assumes 30 s. The shutdown command does not.",
    `There is no NTP service to correct clock skew. A node whose clock is set back stays Ready; a real one can be
      marked unreachable.`,
    `An API server reads its certificate only at startup; a real one reloads it when the file changes. Expiry is
      not checked for the serving certificates of kubelets and admission webhooks. For etcd, it is checked only for
      the server certificate.`,
    `Controllers, CoreDNS and kube-proxy use no ServiceAccount tokens, so a new sa.key does not affect them.
      /openid/v1/jwks always shows the original key.`,
    `A scheduler that resumes after a freeze skips pods that another scheduler has bound in the meantime. A real
      one may try to schedule them again and report an error.`,
  ],
};

export const simulated = {
  tab: "What is simulated",
  intro:
    "Kubarium simulates Kubernetes v1.36. Nothing on the stage is scripted. Every component is a " +
    "process on a simulated machine. It communicates only over a simulated network, " +
    "and it follows the logic and default values of the real component.",
  search: "Find a product or a limit",
  found: (count: number): string => (count === 0 ? "No results." : `${count} found.`),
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
