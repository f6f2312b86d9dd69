/** The English glossary's terms for pods, workloads and scheduling. */
export const podTerms = {
  affinity: {
    name: "affinity",
    also: "node affinity|pod affinity|anti-affinity",
    text:
      "Scheduling rules of a pod, either required or preferred. Node affinity selects nodes by label; pod " +
      "affinity and anti-affinity place it near or away from other pods.",
  },
  autoscaler: {
    name: "HorizontalPodAutoscaler",
    as: "HorizontalPodAutoscaler|autoscaler",
    also: "HPA|autoscaling",
    text: "Adjusts the replica count of a workload based on metrics such as CPU utilization.",
  },
  binding: {
    name: "binding",
    as: "",
    also: "nodeName",
    text: "The assignment of a pod to a node. The scheduler sends it to the API server, which sets the pod's nodeName.",
  },
  blueGreen: {
    name: "blue-green deployment",
    as: "",
    text:
      "A release in which the new version runs in full beside the old one, and all traffic is switched at " +
      "once, for example by changing a Service's selector.",
  },
  canary: {
    name: "canary",
    also: "canary release|canary deployment",
    text:
      "A release in which a new version first gets a small share of the requests, so that a fault affects " +
      "few users.",
  },
  container: {
    name: "container",
    text: "A running application with its dependencies, isolated from the other processes on its machine.",
  },
  cronJob: {
    name: "CronJob",
    text: "Creates Jobs on a repeating schedule, for example every night.",
  },
  daemonSet: {
    name: "DaemonSet",
    also: "ds",
    text: "Runs one pod on every node, or on every node that matches a selector.",
  },
  deployment: {
    name: "Deployment",
    text: "Runs a specified number of identical pods. When their template changes, it replaces them gradually.",
  },
  gracePeriod: {
    name: "termination grace period",
    also: "terminationGracePeriodSeconds|graceful shutdown",
    text: "The time that a pod's containers get to shut down before they are killed.",
  },
  image: {
    name: "image",
    also: "container image",
    text: "A package of an application and its dependencies, from which containers start. Registries store images.",
  },
  imagePullPolicy: {
    name: "image pull policy",
    as: "",
    also: "imagePullPolicy|IfNotPresent",
    text: "Specifies when a node contacts the registry for a container's image: Always, IfNotPresent or Never.",
  },
  initContainer: {
    name: "init container",
    text: "A container that prepares a pod, for example by downloading files, and then exits.",
  },
  job: {
    name: "Job",
    text: "Runs pods until a task is complete, for example a report or a backup.",
  },
  livenessProbe: {
    name: "liveness probe",
    as: "",
    also: "livenessProbe",
    text: "A periodic check of whether a container still works, which detects an application that hangs.",
  },
  nodeSelector: {
    name: "nodeSelector",
    also: "node selector",
    text: "A field of a pod that restricts it to nodes with certain labels.",
  },
  oomKill: {
    name: "OOM kill",
    also: "out of memory",
    text: "The Linux kernel ends a process because its container or its node is out of memory.",
  },
  phase: {
    name: "pod phase",
    as: "",
    also: "pod status|pod lifecycle",
    text:
      "A summary of a pod's lifecycle: Pending, Running, Succeeded, Failed or Unknown. The STATUS column " +
      "of kubectl often shows a more specific reason.",
  },
  pod: {
    name: "pod",
    text: "The smallest unit that Kubernetes runs: one or more containers that share a node and an IP address.",
  },
  podDisruptionBudget: {
    name: "PodDisruptionBudget",
    also: "PDB",
    text: "Specifies how many pods must stay available during voluntary disruptions, such as a drain.",
  },
  preemption: {
    name: "preemption",
    text: "The scheduler removes pods of lower priority from a node, to make room for a pod that fits nowhere else.",
  },
  preStop: {
    name: "preStop hook",
    text: "A command, request or pause that the kubelet runs before it stops a container.",
  },
  priorityClass: {
    name: "PriorityClass",
    also: "priority",
    text: "Gives a name to a priority. A pod that refers to it gets that number; a higher one is more important.",
  },
  probe: {
    name: "probe",
    also: "health check",
    text:
      "A periodic check by the kubelet. While a readiness probe fails, Services send the pod no new connections. " +
      "When a liveness probe fails, the container is restarted.",
  },
  qosClass: {
    name: "QoS class",
    as: "QoS class|QoS classes",
    also: "quality of service|Guaranteed|Burstable|BestEffort",
    text:
      "A pod's quality of service: Guaranteed if its CPU and memory requests equal its limits, BestEffort if it " +
      "has neither, and otherwise Burstable.",
  },
  readinessProbe: {
    name: "readiness probe",
    as: "",
    also: "readinessProbe",
    text: "A periodic check of whether a container can serve requests. Its result determines whether the pod is ready.",
  },
  replica: {
    name: "replica",
    text: "One of several identical pods that run the same application. If one fails, the others keep serving.",
  },
  replicaSet: {
    name: "ReplicaSet",
    also: "rs",
    text: "Keeps a specified number of identical pods running. A Deployment has one for each revision.",
  },
  requests: {
    name: "requests and limits",
    as: "requests and limits|resource request",
    also: "resource limit",
    text:
      "A request reserves resources for a container, and is used for scheduling. A limit caps its usage. A " +
      "container that exceeds its memory limit is killed.",
  },
  restartPolicy: {
    name: "restart policy",
    as: "",
    also: "restartPolicy",
    text: "Specifies whether the kubelet restarts a pod's containers after they exit: Always, OnFailure or Never.",
  },
  rollback: {
    name: "rollback",
    as: "",
    also: "undo|roll back",
    text: "Returns a workload to the pod template of an earlier revision, with kubectl rollout undo.",
  },
  rollingUpdate: {
    name: "rolling update",
    as: "rolling update|rollout",
    also: "maxSurge|maxUnavailable",
    text: "New pods replace the old ones a few at a time, so that enough pods are always ready.",
  },
  containerLogs: {
    name: "container logs",
    as: "",
    also: "logs|pod logs|see logs|read logs|view logs|kubectl logs",
    text: "The output of a container's program. Read it with kubectl logs, or select the pod and choose Logs.",
  },
  sidecar: {
    name: "sidecar",
    text: "A container that supports the application in the same pod, for example by forwarding its logs.",
  },
  sigterm: {
    name: "SIGTERM",
    also: "SIGKILL",
    text: "The signal that asks a process to shut down. Unlike SIGKILL, the process can handle or ignore it.",
  },
  startupProbe: {
    name: "startup probe",
    as: "",
    also: "startupProbe",
    text:
      "A check of whether the application in a container has finished starting. It is meant for " +
      "applications that start slowly.",
  },
  statefulSet: {
    name: "StatefulSet",
    also: "sts",
    text: "Runs pods that each have a stable name and their own storage. A replacement pod keeps both.",
  },
  tag: {
    name: "image tag",
    as: "",
    also: "digest|latest",
    text:
      "The part of an image's name after the colon, such as 1.27 in nginx:1.27. A tag can be moved to " +
      "another image, but a digest cannot.",
  },
  taint: {
    name: "taint",
    also: "NoSchedule|NoExecute",
    text: "A property of a node that repels pods. Only pods with a matching toleration are scheduled there.",
  },
  template: {
    name: "pod template",
    as: "",
    text: "The part of a workload that describes the pods it creates.",
  },
  throttling: {
    name: "CPU throttling",
    as: "",
    text: "The Linux kernel pauses a container briefly whenever it has used up its share of CPU time.",
  },
  toleration: {
    name: "toleration",
    also: "tolerationSeconds",
    text:
      "Allows a pod on a node with a matching taint, indefinitely or for a set time. By default, pods tolerate " +
      "an unreachable node for 5 minutes.",
  },
  topologySpread: {
    name: "topology spread constraint",
    as: "",
    also: "topologySpreadConstraints",
    text: "A scheduling rule that distributes a group of pods evenly across nodes or zones.",
  },
  workload: {
    name: "workload",
    text: "An application that runs in one or more pods, such as a Deployment or a Job.",
  },
} as const;
