/** Accepted differences between the simulation and the recordings of real clusters, with reasons. */

export interface Difference {
  readonly in: "stories" | "requests" | "node";
  /** Matches the difference as a failing test prints it. */
  readonly pattern: RegExp;
  /** A feature gate or other change between the recorded version and ours, or a quote from Help. */
  readonly reason: { readonly gate: string } | { readonly change: string } | { readonly help: string };
}

function story(pattern: RegExp, reason: Difference["reason"]): Difference {
  return { in: "stories", pattern, reason };
}

const RARE_MESSAGE = { help: "A few rare messages also differ" };
/** The immutable part of a suspended Job is `spec.template.spec` since 1.36; before, it was `spec.template`. */
const SUSPENDED_JOB = { gate: "MutablePodResourcesForSuspendedJobs" };

const IN_STORIES: readonly Difference[] = [
  story(/^job-suspend \| suspended: jobs .* real: \.status\.startTime/, {
    gate: "MutableSchedulingDirectivesForSuspendedJobs",
  }),
  story(/^accounts \| kubectl get sa,secrets .* (NAME|serviceaccount\/default) /, {
    change: "The table of ServiceAccounts has lost its column SECRETS.",
  }),
  story(/^roles .* (\S*(admin|edit|view)|system:node) \| simulated: events\.k8s\.io\/events/, {
    change: "Since 1.35 these roles also name the group events.k8s.io.",
  }),
  story(/^roles .* simulated: \S+resourceclaims\/binding/, { change: "This subresource is new in 1.36." }),
  story(/^roles .*system:controller:.* simulated: \.subjects\[system:kube-controller-manager\]/, {
    help: "All controllers share one identity",
  }),
  story(/^roles .* simulated: metrics\.k8s\.io\//, { help: "metrics-server work from the start" }),
  story(/^roles .* system:cloud-controller-manager \| simulated: is there/, {
    help: "The cloud-controller-manager runs as a static pod",
  }),
  story(/^quorum \| (seconds: )?write without a majority /, {
    change:
      "With etcd 3.6 such a write is repeated until its time is over: see kubernetes/apiserver/README.md.",
  }),
  // After 60 s two timeouts race in a real server, which returns 504 or disconnects. The duration is still compared.
  story(
    /^quorum \| (get|list) without a majority \| (real: \.status = 0|simulated: .*(504|allotted timeout))/,
    { help: "A real server may close the connection instead" },
  ),
  story(/^etcd-quota \| kubectl delete configmap spare \| /, {
    change: "Above its quota the recorded etcd refuses every transaction. 3.6 takes one that adds nothing.",
  }),
  story(/^frozen-scheduler \| end: pods .*\[PodScheduled\]\.(reason|status) /, {
    help: "A real one may try to schedule them again",
  }),
  story(/^budgets \| watched .* UnmanagedPods .*selector: &LabelSelector/, RARE_MESSAGE),
  story(
    /^refusals .* (real: \* spec\.template|simulated: \* spec\.template\.spec): Invalid .*immutable$/,
    SUSPENDED_JOB,
  ),
];

function requests(reason: Difference["reason"], ...patterns: readonly RegExp[]): Difference[] {
  return patterns.map((pattern) => ({ in: "requests", pattern, reason }));
}

/** Differences in responses to the generated requests. */
const IN_REQUESTS: readonly Difference[] = [
  ...requests(
    { gate: "ContainerRestartRules" },
    /^v1 Pod [^:]*ontainers(\.0)?\.restartPolicy.*simulated 422/,
  ),
  ...requests(
    { gate: "DRANodeAllocatableResources" },
    / ResourceSlice add, \S*nodeAllocatableResourceMappings/,
  ),
  // All other causes must be the same.
  ...requests(
    SUSPENDED_JOB,
    / Job update .*: real (422.*) spec\.template Invalid;?(.*?)(.*), simulated \1\2 spec\.template\.spec Invalid;?\3$/,
  ),
  ...requests({ gate: "EnvFiles" }, /^v1 Pod add, \S*\.fileKeyRef\./),
  ...requests({ gate: "ImageVolume" }, /^v1 Pod add, spec\.volumes\.image\./),
  ...requests(
    { gate: "CSIServiceAccountTokenSecrets" },
    / CSIDriver add, spec\.serviceAccountTokenInSecrets/,
  ),
  ...requests(
    { gate: "MutableCSINodeAllocatableCount" },
    / CSIDriver add, spec\.nodeAllocatableUpdatePeriodSeconds/,
    / CSINode update spec\.drivers\.0\.(allocatable|nodeID|topologyKeys)/,
  ),
  ...requests(
    { change: "An empty name of a CSI driver is only missing, and no longer also invalid." },
    /real 422 .*(csi\.driver|drivers\[0\]\.name|attacher) Invalid; \S*\1 Required.*simulated 422/,
  ),
  ...requests(
    { help: "ResourceSlices and DeviceClasses are not validated" },
    / (ResourceSlice|DeviceClass) (add|create|update).*real 422/,
  ),
  ...requests(
    { help: "For rarely used fields, the API server validates the type but not every value" },
    / ResourceClaim(Template)? (add|create|update)/,
    /^v1 Pod add, spec\.volumes\.azureDisk\./,
  ),
  // A real server stores `limits: []` as null, so reapplying it conflicts.
  ...requests({ help: "it may accept invalid objects" }, / LimitRange life, apply.*real 409 \.spec\.limits/),
  // Both servers reject these requests, but report different causes.
  ...requests(
    { help: "A few rare messages also differ" },
    /^v1 Pod add, spec\.overhead: real 422 .*simulated 403/,
    ...[
      /Service create spec\.ports, twice/,
      /PersistentVolume add, spec\.(cinder|storageos)\.secretRef/,
      /PersistentVolume update spec\.nodeAffinity\S*key, drop/,
      /ReplicationController create spec\.selector/,
      /ControllerRevision update data, drop/,
      /HorizontalPodAutoscaler create \S*averageValue, negative/,
      /(EndpointSlice|StorageClass|CSIDriver|PriorityClass) create \S*(protocol|Mode|Policy), empty/,
      /ClusterRole add, aggregationRule/,
      /CustomResourceDefinition create spec\.versions, twice/,
      /LimitRange create \S*cpu, negative/,
    ].map(({ source }) => new RegExp(` ${source}.*: real 422 .*simulated 422`)),
  ),
];

function node(pattern: RegExp, reason: Difference["reason"]): Difference {
  return { in: "node", pattern, reason };
}

/** `kubernetes/node/kubelet/pods/crash-loop.test.ts` checks the times of 1.36. */
const BACKOFF_SYNC = {
  change:
    "Since 1.35 (kubernetes/kubernetes#133066) a pod in a back-off is synced when it ends, or after a minute, " +
    "plus up to 50 %. 1.34 synced it every 10 to 15 s.",
};

const ON_NODE: readonly Difference[] = [
  node(/ \| seconds \| exit [3-7] until CrashLoopBackOff = .*, simulated: [1-9]\d$/, BACKOFF_SYNC),
  node(/ last status \| simulated: \.\w+\[\w+\]\.user\.linux\./, {
    change: "containerd reports a container's user since 2.0.",
  }),
  node(/^resize \| pod: Events from kubelet \| simulated: Normal ResizeStarted /, {
    change: "1.35 added the Event ResizeStarted (kubernetes/kubernetes#134825).",
  }),
  node(
    /^kubelet-restart \| probed: (condition \w*Ready \| real: |.* real: (.\/1 Running 0|restarts 0, started.*)$)/,
    {
      gate: "ChangeContainerStatusOnKubeletRestart",
    },
  ),
  node(/^iptables \| .* chains of \w+ \| real: :KUBE-(\w+-CANARY|IPTABLES-HINT)$/, {
    help: "iptables lacks the empty chains",
  }),
  node(/^(registration|kubelet-restart) \| worker-1: InvalidDiskCapacity from kubelet \| real: /, {
    help: "A real kubelet often reports InvalidDiskCapacity",
  }),
  node(/^containerd-stopped \| pod: .* simulated: Normal TaintManagerEviction Cancelling /, {
    help: "The reference cluster had only one node",
  }),
];

export const DIFFERENCES: readonly Difference[] = [...IN_STORIES, ...IN_REQUESTS, ...ON_NODE];

/** Messages that changed after the recorded versions. The node's record is reworded to keep comparing them. */
export const REWORDINGS: readonly { readonly from: RegExp; readonly to: string }[] = [
  // 1.35, kubernetes/kubernetes#134043.
  { from: /Created container: \w+$/, to: "Container created" },
  { from: /Started container \w+$/, to: "Container started" },
  // 1.35, gate KubeletEnsureSecretPulledImages.
  { from: /already present on machine$/, to: "$& and can be accessed by the pod" },
  // 1.35, kubernetes/kubernetes#134825. The story's two resizes are generations 2 and 3.
  { from: /(Pod resize completed: .*64Mi.*)\}$/, to: '$1,"generation":2}' },
  { from: /(Pod resize completed: .*96Mi.*)\}$/, to: '$1,"generation":3}' },
  // runc 1.2 added the prefix, and containerd 2 dropped the suffix.
  { from: /(?<=container process: )(exec: .*): unknown/, to: "error during container init: $1" },
];
