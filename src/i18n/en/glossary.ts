/**
 * The English glossary. Entries define a term in a sentence or two but omit its consequences, so that they do not
 * give away the lessons' quiz answers.
 */

export interface Entry {
  readonly name: string;
  /**
   * How texts write it, where that is not just its name: `one|another`, "" for not at all. An "s" may follow. What
   * begins with a small letter may begin a sentence; a capital letter is part of the name: a Service is no service.
   */
  readonly as?: string;
  readonly says: string;
}

export const glossary = {
  apiServer: {
    name: "API server",
    as: "API server|kube-apiserver",
    says: "The entrance to the control plane: users and components read and change the cluster through it alone.",
  },
  authentication: {
    name: "authentication",
    says: "The API server checks who sends a request, by a certificate or a token.",
  },
  authorization: {
    name: "authorization",
    says: "The API server checks whether the sender of a request may do that. Roles say who may do what.",
  },
  autoscaler: {
    name: "HorizontalPodAutoscaler",
    as: "HorizontalPodAutoscaler|autoscaler",
    says: "Changes the number of pods when they are more or less busy, for example by the CPU time that they use.",
  },
  believed: {
    name: "reported",
    as: "reported|believed|believes",
    says: "What the control plane heard last. It can be out of date: a machine without power cannot report that.",
  },
  claim: {
    name: "PersistentVolumeClaim",
    as: "PersistentVolumeClaim|claim",
    says: "A request for storage of some size and class. A pod that names the claim gets the volume behind it.",
  },
  cloud: {
    name: "cloud",
    as: "",
    says: "The provider outside the cluster that supplies machines, disks and load balancers.",
  },
  cloudController: {
    name: "cloud controller",
    as: "cloud controller|cloud-controller-manager",
    says:
      "Connects the cluster to the API of its cloud. It orders load balancers there, and notices machines that " +
      "the cloud no longer has.",
  },
  clusterIp: {
    name: "ClusterIP",
    as: "ClusterIP|cluster IP",
    says: "The default type of a Service. It gives the Service a virtual IP address, its cluster IP.",
  },
  commit: {
    name: "commit",
    as: "commit|committed",
    says: "A write to etcd is committed once a majority of its members have it on disk. Until then it does not count.",
  },
  condition: {
    name: "condition",
    says: "A fact about an object: True, False or Unknown, with a reason. “Ready” of a node is one.",
  },
  configMap: {
    name: "ConfigMap",
    says: "Settings that are kept apart from the image. Pods read them as environment variables or as files.",
  },
  container: {
    name: "container",
    says: "A running program with everything that it needs, separated from the others on its machine.",
  },
  containerd: {
    name: "containerd",
    says: "The container runtime of a node. It pulls images and runs containers, as the kubelet tells it.",
  },
  controller: {
    name: "controller",
    says: "A loop without end. It compares what you want with what there is, and closes the gap.",
  },
  controllerManager: {
    name: "controller manager",
    as: "controller manager|kube-controller-manager",
    says: "Runs the controllers: each compares what is desired with what there is, and closes the gap.",
  },
  controlPlane: {
    name: "control plane",
    says: "It decides for the whole cluster: API servers, schedulers, controllers and etcd. It runs on the masters.",
  },
  cordon: {
    name: "cordon",
    as: "cordon|cordoned",
    says: "Marks a node so that it gets no new pods. The pods that it has stay.",
  },
  coreDns: {
    name: "CoreDNS",
    as: "CoreDNS|coredns",
    says: "The DNS server of the cluster. With it, pods find a Service by its name.",
  },
  csi: {
    name: "CSI",
    says:
      "Container Storage Interface: the standard by which Kubernetes asks any storage system for volumes, and " +
      "has them attached to nodes.",
  },
  daemonSet: {
    name: "DaemonSet",
    says: "Runs one pod on every node, or on every node of some kind.",
  },
  deployment: {
    name: "Deployment",
    says: "Runs as many equal pods as you ask for. When you change them, it replaces them a few at a time.",
  },
  desired: {
    name: "desired state",
    as: "desired state|desired",
    says: "What users have asked for, such as three pods. Controllers change the cluster until it matches.",
  },
  drain: {
    name: "drain",
    as: "drain|drained",
    says:
      "Empties a node before somebody works on it. The node gets no new pods, and its pods are evicted, except " +
      "those of DaemonSets.",
  },
  endpoint: {
    name: "endpoint",
    as: "endpoint|EndpointSlice",
    says: "The address and port of a pod behind a Service. The lists of them are called EndpointSlices.",
  },
  etcd: {
    name: "etcd",
    says: "The database in which all data of the cluster is kept. Every master has a member of it, with a full copy.",
  },
  event: {
    name: "event",
    says: "A short report of what happened to an object, such as a failed start. It is kept for an hour.",
  },
  eviction: {
    name: "eviction",
    as: "eviction|evicted",
    says: "The removal of a pod from its node. If the pod has a controller, that creates another one elsewhere.",
  },
  finalizer: {
    name: "finalizer",
    says: "An entry in an object's metadata. It names cleanup work that a controller must do on deletion.",
  },
  follower: {
    name: "follower",
    says: "A member of etcd that does not lead. It copies what the leader sends, and votes when the leader is silent.",
  },
  gateway: {
    name: "Gateway",
    says: "A door for requests from outside. Its routes say which Services they go to. A controller makes it work.",
  },
  gracePeriod: {
    name: "termination grace period",
    says: "The time that a pod's containers get to shut down before they are killed.",
  },
  headless: {
    name: "headless Service",
    as: "headless Service|headless",
    says: "A Service whose clusterIP is None, so it has no virtual IP address. StatefulSets use one.",
  },
  heartbeat: {
    name: "heartbeat",
    says:
      "A node’s sign of life: by default its kubelet renews a lease every 10 seconds. " +
      "After 50 seconds of silence the node counts as NotReady.",
  },
  image: {
    name: "image",
    says: "The package from which containers are started: a program and all that it needs. Registries store images.",
  },
  ingress: {
    name: "Ingress",
    says: "Rules that lead HTTP requests from outside to Services. An Ingress controller carries them out.",
  },
  initContainer: {
    name: "init container",
    says: "A container that prepares a pod, for example by downloading files, and then exits.",
  },
  job: {
    name: "Job",
    says: "Runs pods until a piece of work is done, for example a report or a backup.",
  },
  kubectl: {
    name: "kubectl",
    // In texts it is mostly the name of a button.
    as: "",
    says: "The command line tool for Kubernetes. What you type becomes a request to an API server.",
  },
  kubelet: {
    name: "kubelet",
    says: "The agent on every node. It keeps the containers of its pods running, and reports how they are.",
  },
  kubeProxy: {
    name: "kube-proxy",
    says: "Keeps the network rules of a node up to date, so that requests to a Service reach one of its pods.",
  },
  label: {
    name: "label",
    says: "A key and a value on an object, such as app=web. Services and controllers find their pods by labels.",
  },
  leader: {
    name: "leader",
    says:
      "The one that acts while the others stand by. The members of etcd elect their leader. Among schedulers and " +
      "controllers, the holder of the lease leads.",
  },
  learner: {
    name: "learner",
    says: "A new member of etcd that copies the data, but has no vote until it is promoted.",
  },
  lease: {
    name: "lease",
    says:
      "A record that expires unless its holder renews it. Nodes use leases to show that they are alive. Schedulers " +
      "and controllers use them to show who leads.",
  },
  loadBalancer: {
    name: "load balancer",
    says: "One address for several servers, such as the API servers: it passes requests to those that answer.",
  },
  master: {
    name: "master",
    says: "A machine that runs the control plane. The documentation of Kubernetes calls it a control plane node.",
  },
  metricsServer: {
    name: "metrics-server",
    says: "Collects how much CPU and memory pods and nodes use, for autoscalers and for kubectl top.",
  },
  namespace: {
    name: "namespace",
    says: "A part of the cluster with names, rights and quotas of its own. Two teams can both have a “web”.",
  },
  networkPolicy: {
    name: "NetworkPolicy",
    as: "NetworkPolicy|NetworkPolicies",
    says: "Says which connections pods may have. A pod that no policy selects may be reached by everything.",
  },
  node: {
    name: "node",
    says: "A machine of the cluster, real or virtual, that can run pods. Masters and workers are nodes.",
  },
  nodePort: {
    name: "NodePort",
    as: "NodePort|node port",
    says: "A type of Service that is also reachable at a port of every node, by default between 30000 and 32767.",
  },
  oomKill: {
    name: "OOM kill",
    says: "The Linux kernel ends a process because its container or its node is out of memory.",
  },
  owner: {
    name: "owner",
    says: "The object that another one belongs to. A Deployment owns its ReplicaSets, and they own their pods.",
  },
  pod: {
    name: "pod",
    says:
      "The smallest thing that Kubernetes runs: one or more containers, always together on one node, with one " +
      "network address.",
  },
  podDisruptionBudget: {
    name: "PodDisruptionBudget",
    says: "Says how many pods must stay available while nodes are drained.",
  },
  portForward: {
    name: "port-forward",
    says: "A kubectl command that connects a port on your computer to a pod, for as long as the command runs.",
  },
  preStop: {
    name: "preStop hook",
    says: "A command, request or pause that the kubelet runs before it stops a container.",
  },
  probe: {
    name: "probe",
    says:
      "A check that the kubelet repeats. While a readiness probe fails, the pod gets no requests from Services; " +
      "when a liveness probe fails, the container is restarted.",
  },
  quorum: {
    name: "majority (quorum)",
    as: "majority|quorum",
    says: "More than half of the members of etcd. With fewer, nobody can write anything.",
  },
  registry: {
    name: "registry",
    says: "A server that stores images. Developers push images to it, and nodes pull them.",
  },
  replica: {
    name: "replica",
    says: "One of several equal pods that run the same program. If one fails, the others go on.",
  },
  replicaSet: {
    name: "ReplicaSet",
    says: "Keeps a number of equal pods running. A Deployment has one for each version of its pods.",
  },
  requests: {
    name: "requests and limits",
    as: "requests and limits|resource request",
    says:
      "What a container asks for, and the most that it may use. The scheduler looks at the requests. A container " +
      "that uses more memory than its limit is killed.",
  },
  resourceQuota: {
    name: "ResourceQuota",
    as: "ResourceQuota|quota",
    says: "Limits what all objects of a namespace may use together, for example pods, CPU or memory.",
  },
  revision: {
    name: "revision",
    as: "revision|rev",
    says: "The number of a change. etcd counts all writes with it, and a Deployment the versions of its pods.",
  },
  role: {
    name: "Role",
    says: "A list of what may be done to which objects of a namespace. A RoleBinding gives it to somebody.",
  },
  rollingUpdate: {
    name: "rolling update",
    as: "rolling update|rollout",
    says: "New pods replace the old ones a few at a time, so that enough pods are always ready.",
  },
  scheduler: {
    name: "scheduler",
    as: "scheduler|kube-scheduler",
    says: "Chooses a node for each new pod. The node must have room for it and must accept it.",
  },
  secret: {
    name: "Secret",
    says: "Keeps a small secret, such as a password, for pods. By default etcd stores it unencrypted.",
  },
  selector: {
    name: "selector",
    says: "Chooses objects by their labels. A Service uses one to find the pods for its requests.",
  },
  service: {
    name: "Service",
    says: "One lasting address for pods that come and go. A request to it goes to one of them that is ready.",
  },
  serviceAccount: {
    name: "ServiceAccount",
    says: "The identity of a program in a pod when it asks the API server for something.",
  },
  sidecar: {
    name: "sidecar",
    says: "A container that supports the application in the same pod, for example by forwarding its logs.",
  },
  standby: {
    name: "standby",
    says:
      "It runs, but does nothing while the leader is alive. Only one scheduler acts at a time, so that they do not " +
      "disturb each other.",
  },
  statefulSet: {
    name: "StatefulSet",
    says: "Runs pods that each have their own name and storage. A new pod takes both from the one that it replaces.",
  },
  staticPod: {
    name: "static pod",
    says: "A pod that a kubelet runs because of a file on its own disk. The control plane starts in this way.",
  },
  storageClass: {
    name: "StorageClass",
    says: "A kind of storage. It also names the program that creates a volume when a claim asks for one.",
  },
  taint: {
    name: "taint",
    says: "A mark on a node that keeps pods away. Only those that tolerate it are placed there.",
  },
  targetPort: {
    name: "targetPort",
    says: "The port of a pod to which a Service forwards traffic: a number, or the name of a container port.",
  },
  term: {
    name: "term",
    says: "The number of an election in etcd. A leader of an older term no longer leads.",
  },
  toleration: {
    name: "toleration",
    says:
      "Lets a pod stay on a node that has a taint, for ever or for some time. By default, pods stay for 5 minutes " +
      "on a node that is silent.",
  },
  volume: {
    name: "volume",
    as: "volume|PersistentVolume",
    says:
      "A folder for the containers of a pod. A PersistentVolume is one on storage of its own, such as a disk of " +
      "the cloud.",
  },
  watch: {
    name: "watch",
    // Avoids matching the verb, as in "Watch the pods".
    as: "watches",
    says: "A request that stays open. The API server reports each change at once, so nobody has to ask again.",
  },
  worker: {
    name: "worker",
    says: "A node for your pods. Masters are nodes, too, but a taint keeps your pods away from them.",
  },
  workload: {
    name: "workload",
    says: "A program that runs on the cluster, in one pod or many, such as a Deployment or a Job.",
  },
} as const satisfies Readonly<Record<string, Entry>>;

export type Word = keyof typeof glossary;
export type Glossary = Readonly<Record<Word, Entry>>;
