/** English recaps of the courses, loaded with the lesson player. */

export const recap = {
  title: "Key points",
  progress: (done: number, all: number) => `You have finished ${done} of ${all} lessons.`,
  next: (course: string) => `Next topic: ${course}`,
  /** Key points, keyed by the name of the topic or course. A unit has its own, in its folder. */
  points: {
    "45 minutes": [
      "A deleted pod is replaced. A crashed container restarts in the same pod.",
      "Components communicate through the API server.",
      "A rolling update waits for new pods to be ready.",
      "The pods of a failed worker are replaced after almost six minutes.",
      "Without etcd quorum, pods keep running, but all writes fail.",
    ],
    "a day": [
      "You declare the desired state. Controllers maintain it.",
      "Requests and taints decide where a pod fits.",
      "An accepted pod may not run, and a running pod may not be ready.",
      "A Service selects its pods by their labels.",
      "Data outlives a pod only on a persistent volume.",
      "Replicas, probes and budgets protect against different failures.",
    ],
    Pods: [
      "The kubelet restarts containers. Controllers replace pods.",
      "The containers of a pod share a node and an IP.",
      "Readiness controls traffic. Liveness triggers restarts.",
      "Memory limits cause OOM kills; CPU limits, throttling.",
      "Secrets are not encrypted by default.",
      "A deletion waits for containers and finalizers.",
    ],
    Networking: [
      "Clients call a Service's port. Pods listen on its targetPort.",
      "NodePort builds on ClusterIP, and LoadBalancer on NodePort.",
      "A headless Service resolves to pod IPs.",
      "An Ingress routes by host and path.",
      "port-forward bypasses the Service's rules.",
      "Follow a failed request to its last hop.",
    ],
    Workloads: [
      "A Deployment replaces lost pods, and updates them step by step.",
      "A DaemonSet runs a pod on each node. A Job runs pods to completion.",
      "Quotas limit what is created. Taints limit where it runs.",
      "Data outlives a pod on a persistent volume.",
    ],
    Failures: [
      "An unreachable node may be down or only partitioned.",
      "Its pods are replaced after almost six minutes.",
      "Without etcd quorum, pods keep running, but all writes fail.",
      "Spread masters and pods over three zones.",
    ],
    Administration: [
      "A managed control plane has the same components, but no Nodes.",
      "A request that no rule allows is forbidden.",
      "Drain one node at a time, with a disruption budget.",
      "Upgrade the control plane first, then the kubelets.",
    ],
    Security: [
      "Whoever may list Secrets or create pods can read a namespace's Secrets.",
      "A container runs as root, unless its image or its security context names another user.",
      "Pod Security admission rejects new pods. It stops no running ones.",
    ],
    Helm: [
      "--set overrides a values file, which overrides the chart's defaults. An unknown key is ignored.",
      "An upgrade with new values drops your earlier ones, unless you pass or reuse them.",
      "A checksum in the pod template turns a changed ConfigMap into a rollout.",
    ],
    Internals: [
      "Controllers read an informer's cache, which can be stale.",
      "Runtimes, networks and storage plug in through CRI, CNI and CSI.",
      "A custom resource has no effect until a controller reads it.",
    ],
    "distributed systems": [
      "An unreachable node may be down or only partitioned.",
      "etcd needs a quorum. Four members survive no more failures than three.",
      "A partitioned leader cannot commit writes.",
      "A write with a stale resourceVersion is rejected.",
      "A backup of etcd holds objects, not the data of your apps.",
    ],
    "towards the CKA": [
      "Events and conditions show why a pod or node is stuck.",
      "401 means not authenticated. 403 means not authorized.",
      "A drain respects budgets. etcd needs a quorum and a backup.",
      "Services need matching labels. Ingresses and Gateways need a controller.",
      "Requests, taints and volumes decide where a pod can run.",
    ],
    Incidents: [
      "Start from the symptom, and check each component in turn.",
      "Read events, conditions and logs before you change anything.",
      "If kubectl shows no cause, inspect the node with ssh.",
      "Fix the root cause, or the symptom returns.",
      "Verify that the service stays healthy after the fix.",
    ],
  },
};
