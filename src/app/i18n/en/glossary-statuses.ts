/** The English glossary's terms for the statuses of pods and nodes. */
export const statusTerms = {
  completed: {
    name: "Completed",
    as: "",
    also: "Succeeded",
    text:
      "A pod status: its containers exited with code 0, which means success. A pod that ends this way is " +
      "in the phase Succeeded.",
  },
  containerCreating: {
    name: "ContainerCreating",
    text:
      "A pod status: the pod has a node, which is still preparing its volumes, network or images. The " +
      "pod's events name the current step.",
  },
  containerStatusUnknown: {
    name: "ContainerStatusUnknown",
    text:
      "A pod status: the kubelet cannot find a container in the runtime, so it reports the container as " +
      "terminated without knowing its result.",
  },
  crashLoopBackOff: {
    name: "CrashLoopBackOff",
    as: "",
    also: "crash loop|back-off",
    text:
      "A pod status: a container keeps exiting, and the kubelet waits before the next restart. kubectl " +
      "logs --previous shows the output of its last run.",
  },
  createContainerConfigError: {
    name: "CreateContainerConfigError",
    text:
      "A pod status: the kubelet cannot build a container's configuration, often because a ConfigMap, a " +
      "Secret or one of their keys is missing.",
  },
  deadlineExceeded: {
    name: "DeadlineExceeded",
    as: "",
    text: "A pod status: the pod was active for longer than its activeDeadlineSeconds, so the kubelet stopped it.",
  },
  errImageNeverPull: {
    name: "ErrImageNeverPull",
    text: "A pod status: the image is not on the node, and the image pull policy Never forbids downloading it.",
  },
  errImagePull: {
    name: "ErrImagePull",
    text:
      "A pod status: the node failed to download an image. Typical causes are a wrong name or tag, missing " +
      "credentials, and an unreachable registry.",
  },
  error: {
    name: "Error",
    as: "",
    text: "A pod status: a container exited with a code other than 0. Its logs usually show why.",
  },
  evicted: {
    name: "Evicted",
    as: "",
    text:
      "A pod status: the kubelet stopped or rejected the pod because the node was short of memory or disk " +
      "space, or the pod exceeded a storage limit.",
  },
  failed: {
    name: "Failed",
    as: "",
    text: "A pod phase: all of its containers have ended for good, and at least one of them did not succeed.",
  },
  imagePullBackOff: {
    name: "ImagePullBackOff",
    text:
      "A pod status: an image could not be downloaded, and the kubelet waits before the next attempt. The " +
      "pod's events show the error.",
  },
  initStatus: {
    name: "Init:N/M",
    as: "",
    also: "Init:0/1|Init:Error|Init:CrashLoopBackOff",
    text:
      "A pod status: N of the pod's M init containers have completed. Init: followed by a reason, as in " +
      "Init:Error, reports a problem of an init container.",
  },
  invalidImageName: {
    name: "InvalidImageName",
    also: "ImageInspectError",
    text:
      "A pod status: the image's name is malformed, for example because it has capital letters. With " +
      "ImageInspectError, the runtime could not look the image up.",
  },
  nodeShutdown: {
    name: "NodeShutdown",
    as: "",
    also: "Terminated",
    text:
      "A pod status: the kubelet rejected the pod because its node is shutting down. Pods that it stops " +
      "for the shutdown get the reason Terminated.",
  },
  notReady: {
    name: "NotReady",
    as: "",
    also: "not ready",
    text:
      "A node status: the node reports a problem, or has stopped reporting. A pod shows it if one " +
      "container has completed and the pod is not ready.",
  },
  oomKilled: {
    name: "OOMKilled",
    also: "exit code 137",
    text: "A pod status: the Linux kernel killed a container for lack of memory. Its exit code is 137.",
  },
  outOfResource: {
    name: "OutOfcpu",
    as: "",
    also: "OutOfmemory|OutOfpods",
    text:
      "A pod status: the kubelet rejected the pod because its requests do not fit on the node. OutOfmemory " +
      "and OutOfpods are the same for other resources.",
  },
  pending: {
    name: "Pending",
    as: "",
    text:
      "A pod phase: the pod exists, but its containers are not all set up, often because it has no node " +
      "yet. A claim is Pending until it is bound to a volume.",
  },
  podInitializing: {
    name: "PodInitializing",
    text: "A pod status: the init containers have completed, and the application's containers are being started.",
  },
  postStartHookError: {
    name: "PostStartHookError",
    text:
      "A pod status: the postStart hook, which runs right after a container is created, has failed. The " +
      "kubelet kills that container.",
  },
  ready: {
    name: "Ready",
    as: "",
    text:
      "A condition. A ready pod can serve requests, and a ready node can run pods. The READY column of " +
      "kubectl counts a pod's ready containers.",
  },
  rejectedPod: {
    name: "rejected pod",
    as: "",
    also: "NodeAffinity|NodePorts|TaintToleration|SysctlForbidden",
    text:
      "A pod that the kubelet of its node refuses to run. Its status names the failed check: NodeAffinity, " +
      "NodePorts, TaintToleration or SysctlForbidden.",
  },
  restartingAllContainers: {
    name: "RestartingAllContainers",
    as: "",
    text:
      "A pod status: a container's exit matched a restart rule, so the kubelet restarts all containers of " +
      "the pod in place.",
  },
  runContainerError: {
    name: "RunContainerError",
    also: "StartError|CreateContainerError",
    text:
      "A pod status: the runtime could not start a container, for example because its command does not " +
      "exist. StartError and CreateContainerError are similar.",
  },
  running: {
    name: "Running",
    as: "",
    text:
      "A pod phase: the pod has a node and all of its containers, and at least one of them is running, " +
      "starting or restarting.",
  },
  schedulingDisabled: {
    name: "SchedulingDisabled",
    also: "unschedulable",
    text:
      "A node status: the node is cordoned, so the scheduler assigns no new pods to it. kubectl uncordon " +
      "reverses this.",
  },
  schedulingGated: {
    name: "SchedulingGated",
    text: "A pod status: the scheduler ignores the pod until all entries of its schedulingGates are removed.",
  },
  terminating: {
    name: "Terminating",
    as: "",
    text: "A pod status: the pod's deletion was requested, but its object still exists.",
  },
  unknown: {
    name: "Unknown",
    as: "",
    text:
      "The state of a pod or node could not be determined, usually because the node does not report, or " +
      "because it restarted and lost its containers.",
  },
} as const;
