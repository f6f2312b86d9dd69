/**
 * The scene: the read model of a cluster that the stage draws.
 *
 * Plain data, structured-clone safe. It holds three states: *desired* (spec in etcd), *believed* (status in etcd)
 * and *actual* (running on the hosts right now). Times are virtual microseconds since boot. Ids are stable for an
 * entity's lifetime.
 */

import type { FaultName } from "../shared/contracts/faults";
import type { Phrase } from "./narration/phrases";
import type { CaptionMessage } from "./narration/caption-messages";

/** A pod's visual state, which determines its shape, glyph and label (see "State encoding" in the design). */
export type PodLook =
  | "ready"
  | "not-ready"
  | "creating"
  | "pending"
  | "crash"
  | "terminating"
  | "succeeded"
  | "unknown";

/** The label under a pod's name, usually its `PodLook`. `believed` means recorded as running while nothing runs. */
export type PodWord = PodLook | "believed" | "orphan" | "no-image" | "failed";

/** An active timer, drawn as a draining ring. */
export interface TimerView {
  /** The Kubernetes term: "node lease", "node-monitor-grace-period", "toleration", "crash-loop back-off", … */
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

/** The actual state of a pod's containers on its machine, regardless of recorded status. */
export type ActualPod = "none" | "starting" | "running" | "ready" | "exited";

export interface ContainerView {
  readonly name: string;
  readonly image: string;
  /** As believed: `Running`, `Waiting: CrashLoopBackOff`, `Terminated: OOMKilled` … */
  readonly state: string;
  readonly ready: boolean;
  readonly restarts: number;
  /** Whether a process of this container is alive on the host. */
  readonly alive: boolean;
}

export interface PodView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** Without the hash of its template: `web-x7k2p`. */
  readonly shortName: string;
  /** Node it is bound to (spec.nodeName), or "" while unscheduled. */
  readonly node: string;
  /** Key of the workload it belongs to (Deployment, else its owner, else itself): `Deployment/default/web`. */
  readonly workload: string;
  /** Uid of the direct owner (ReplicaSet …), or "". */
  readonly owner: string;
  /** Whether the object exists in etcd. False for an orphan that still runs on a host. */
  readonly recorded: boolean;
  /** kubectl's STATUS column: Running, Pending, ContainerCreating, CrashLoopBackOff, Terminating … */
  readonly status: string;
  /** status.phase as recorded. */
  readonly phase: string;
  /** Condition Ready as recorded. */
  readonly believedReady: boolean;
  readonly actual: ActualPod;
  readonly look: PodLook;
  readonly word: PodWord;
  readonly restarts: number;
  readonly ip: string;
  /** Stable position in the host's grid. System pods come last; unscheduled pods wait in a row. */
  readonly slot: number;
  readonly containers: readonly ContainerView[];
  readonly timers: readonly TimerView[];
  /** The Kubernetes message that explains why the pod is not running or ready, or "". */
  readonly why: string;
  /** requests in millicores and bytes. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** A container is frozen or hangs: its process exists, and does not respond. */
  readonly unresponsive?: boolean;
  /** True if a stand-in replaces a program that is not modelled. */
  readonly standsIn?: boolean;
  /** true for mirror pods of the control plane and other pods of kube-system that the stage draws as processes. */
  readonly system: boolean;
}

export type ProcessRole = "leading" | "standby" | "active" | "follower" | "candidate" | "none";

export type ProcessDetail =
  | { readonly key: "api"; readonly watches: number; readonly revision: number }
  | { readonly key: "queue"; readonly length: number }
  | { readonly key: "backends"; readonly healthy: number; readonly all: number };

export interface ProcessView {
  /** Stable id `host/name`, e.g. `master-1/kube-apiserver`. */
  readonly id: string;
  readonly host: string;
  /** kube-apiserver, etcd, kube-scheduler, kubelet, containerd, kube-proxy … */
  readonly name: string;
  readonly alive: boolean;
  /** The process exists but is suspended, and so has no role. */
  readonly frozen?: true;
  readonly role: ProcessRole;
  /** The component's key metric. */
  readonly detail?: ProcessDetail;
  readonly restarts: number;
  readonly timers: readonly TimerView[];
}

export interface EtcdView {
  readonly term: number;
  readonly role: "leader" | "follower" | "candidate" | "pre-candidate" | "learner";
  readonly commit: number;
  readonly appended: number;
  readonly applied: number;
  /** Revision of the member's store. */
  readonly revision: number;
  /** Write latency through this member in microseconds; set only when slow. */
  readonly writeTime?: number;
  /** The last 14 entries at most, oldest first, with their commit state on this member. */
  readonly log: readonly { readonly index: number; readonly committed: boolean }[];
}

export interface FaultView {
  readonly fault: FaultName;
  /** A machine, `host/process`, a zone, or "". */
  readonly target: string;
}

/** Faults that a machine can show a badge for. */
export type HostFault = FaultName | "slow-link" | "lossy-link";

export interface HostView {
  /** Host name: `load-balancer`, `workstation`, `users` or `cloud`. Machine names are arbitrary, so check `kind`. */
  readonly id: string;
  readonly kind: "master" | "worker" | "load-balancer" | "workstation" | "users" | "cloud";
  readonly ip: string;
  readonly powered: boolean;
  /** Stable position within its band (masters, workers). New hosts are appended. */
  readonly index: number;
  /** Empty for hosts that are not cluster machines. */
  readonly zone: string;
  /** Capacity. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly processes: readonly ProcessView[];
  /** Only on masters. */
  readonly etcd?: EtcdView;
  /** The Node object's view; absent while there is no Node object of this name. */
  readonly node?: NodeView;
  /** Disk latency multiplier; absent at normal speed. */
  readonly diskSlowdown?: number;
  /** Other active faults; absent if there are none. */
  readonly faults?: readonly HostFault[];
  /** Actual current usage. */
  readonly cpuUsedMilli: number;
  readonly memoryUsedBytes: number;
}

export interface NodeView {
  /** The header word: Ready, NotReady, Unknown (no condition yet). */
  readonly word: "Ready" | "NotReady" | "Unknown";
  /** Reason of the Ready condition: KubeletReady, NodeStatusUnknown … */
  readonly reason: string;
  /** When the Ready condition last changed. */
  readonly since: number;
  readonly schedulable: boolean;
  readonly taints: readonly string[];
  /** Last renewal and duration of the node's Lease in microseconds; both 0 without one. */
  readonly leaseRenewed: number;
  readonly leaseDuration: number;
  readonly cpuAllocatableMilli: number;
  readonly memoryAllocatableBytes: number;
  readonly cpuRequestedMilli: number;
  readonly memoryRequestedBytes: number;
  readonly cpuLimitsMilli: number;
  readonly memoryLimitsBytes: number;
  readonly diskPressure?: true;
  readonly maxPods: number;
  readonly timers: readonly TimerView[];
}

/** One ReplicaSet of a Deployment in the ledger. */
export interface ReplicaSetView {
  readonly uid: string;
  readonly name: string;
  readonly revision: number;
  readonly want: number;
  readonly have: number;
  readonly ready: number;
  readonly available: number;
  readonly images: readonly string[];
  /** Whether it matches the Deployment's current template. */
  readonly current: boolean;
}

/**
 * The limit that blocks a rollout: `new` (maxSurge, new pods wait), `old` (maxUnavailable, old pods stay) or `both`.
 */
export type RolloutBlocker = "paused" | "both" | "new" | "old";

/** User-configured numbers of a workload, under their API names. */
export interface WorkloadSettings {
  /** How long replicas tolerate a lost node. */
  readonly tolerationSeconds?: number;
  /** Probe interval. */
  readonly periodSeconds?: number;
  /** Grace period of a replica that is restarted after a failed probe. */
  readonly terminationGracePeriodSeconds?: number;
  /** Replicas that the disruption budget keeps available; 0 without one. */
  readonly minAvailable?: number;
  /** The autoscaler's CPU target for the user-facing workload, in percent of its replicas' requests. */
  readonly averageUtilization?: number;
}

/** A row of the ledger "declared · believed". */
export interface WorkloadView {
  /** `Deployment/default/web`. */
  readonly id: string;
  readonly kind: "Deployment" | "ReplicaSet" | "ReplicationController" | "Pod" | (string & {});
  readonly namespace: string;
  readonly name: string;
  readonly want: number;
  /** Pods that the cluster believes Ready. */
  readonly believedReady: number;
  /** Pods that really are ready on a host at this instant. */
  readonly reallyReady: number;
  readonly images: readonly string[];
  readonly pods: readonly string[];
  readonly replicaSets: readonly ReplicaSetView[];
  /** While rolling: at most this many pods in all, at least this many available. */
  readonly maxTotal: number;
  readonly minAvailable: number;
  readonly rolling: boolean;
  /** The limit that blocks the rollout, or "". */
  readonly blockedBy: RolloutBlocker | "";
  readonly system: boolean;
  readonly given?: WorkloadSettings;
}

/** A Service, Ingress or Gateway. */
export interface ServiceView {
  /** `namespace/name`, prefixed with the kind for an Ingress or Gateway. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** The Service's type, or the kind. */
  readonly type: string;
  readonly clusterIP: string;
  /** External addresses; `pending` while a load balancer is being provisioned. */
  readonly external: readonly string[];
  readonly selector: string;
  readonly readyEndpoints: number;
  /** Services only: UIDs of the pods that the EndpointSlices list as ready. */
  readonly pods?: readonly string[];
  /** Ingresses and Gateways only: ids of the backend Services. */
  readonly backends?: readonly string[];
  readonly ports: string;
}

/** A NetworkPolicy and the pods it selects. */
export interface PolicyView {
  /** `default/deny-all`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** Uids of the pods that it selects. */
  readonly pods: readonly string[];
}

/** A claim and its volume, drawn at the last pod's position until another pod uses it. */
export interface VolumeView {
  /** `Volume/default/data-db-0`, after the claim. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** Capacity, or the requested size while unbound: `1Gi`. */
  readonly size: string;
  readonly state: "waiting" | "attaching" | "used" | "free" | "lost";
  /** The volume's node ("" for none) and its pod's slot on that node (-1 for none). */
  readonly node: string;
  readonly slot: number;
  /** Uid of the pod that uses it, or waits for it; "" for none. */
  readonly pod: string;
  /** True for a node-local volume, which cannot move. */
  readonly tied: boolean;
  /** The event message that explains why the claim is unbound. */
  readonly why: string;
  /** The previous position, if the volume followed its pod to another machine. */
  readonly from?: { readonly node: string; readonly slot: number };
}

/** A cut or degraded link between two hosts. */
export interface LinkView {
  readonly id: string;
  readonly a: string;
  readonly b: string;
  /** blocked from a to b / from b to a */
  readonly cutAB: boolean;
  readonly cutBA: boolean;
  readonly lossPpm: number;
  readonly delay: number;
}

export interface HealthView {
  readonly etcdUp: number;
  /** Number of voting etcd members. */
  readonly etcdTotal: number;
  /** Write availability: `ok`, or the missing prerequisite (leader, quorum, API server or space). */
  readonly writes: "ok" | "electing" | "no-quorum" | "no-api" | "no-space";
  /** Active faults, oldest first; absent if there are none. */
  readonly faults?: readonly FaultView[];
  /** A leader exists and a majority follows it: writes succeed. */
  readonly quorum: boolean;
  readonly apiUp: number;
  readonly apiTotal: number;
  /** Current write latency in microseconds; set only when slow. */
  readonly writeTime?: number;
  readonly nodesReady: number;
  readonly nodesTotal: number;
  /** Workers that are down, hung or partitioned but still recorded as Ready. */
  readonly nodesReallyDown: number;
  /** Desired pods that are recorded as Ready. */
  readonly podsReady: number;
  readonly podsWanted: number;
  readonly podsReallyReady: number;
  /** True if nearly all pods run stand-ins, so they need not be marked individually. */
  readonly mostStandIn?: boolean;
}

export interface TrafficView {
  readonly requestsPerSecond: number;
  /** The Ingress or Gateway address that users request; "" for the Service's own address. */
  readonly site: string;
  /** Id of the target Service, which may not exist. */
  readonly service?: string;
  /** Success rate of user requests over the last 10 virtual seconds, 0..1; -1 without requests. */
  readonly okShare: number;
  readonly lastError: string;
  /** NetworkPolicies that block all user traffic; empty while any gets through. */
  readonly shutOutBy: readonly string[];
}

export interface CloudView {
  readonly present: boolean;
  readonly up: boolean;
  readonly machines: number;
  readonly loadBalancers: number;
  readonly routes: number;
}

/** A write acknowledged by the API server. */
export interface WriteView {
  readonly method: string;
  readonly resource: string;
  /** 0 if the object no longer exists. */
  readonly revision: number;
}

/** One iteration of a control loop: observe, compare, act. */
export interface Compared {
  /** The controller's name, as in `--controllers`. */
  readonly by: string;
  /** The reconciled key, e.g. `default/web`. */
  readonly key: string;
  readonly want: Phrase;
  readonly have: Phrase;
  readonly action: Phrase;
}

export interface LoopView {
  readonly name: string;
  /** Number of keys queued or being processed. */
  readonly queue: number;
  readonly last?: Omit<Compared, "by"> & { readonly at: number };
}

/** A caption for an event and its causes. The page renders the text from key and values. */
export type CaptionView = CaptionMessage & {
  /** Trace id of the event; increases with time. */
  readonly id: number;
  readonly at: number;
  /** Trace id of the caption that caused it, or 0: the story is indented by this. */
  readonly cause: number;
  /** 0 = only for the story, 1 = worth the big caption, 2 = must be read (failures, decisions). */
  readonly weight: 0 | 1 | 2;
  /** Ids to highlight: hosts, processes (`host/name`), pod UIDs, workload ids. */
  readonly about: readonly string[];
  /** Processes involved, in order, as `host/name`. Omitted for story-only captions. */
  readonly path?: readonly string[];
  /** Paths of the simultaneous events merged into this caption. */
  readonly besides?: readonly (readonly string[])[];
  /** The write that the caption describes. */
  readonly wrote?: WriteView;
  /** The comparison behind the controller's decision. */
  readonly compared?: Compared;
  /** Time of the last merged event, if any were merged. */
  readonly until?: number;
  /** Names in a command recorded by another build, each paired with its substitute. */
  readonly insteadOf?: readonly (readonly [string, string])[];
};

/** The message category, which determines its drawn shape. */
export type MessageShape =
  | "write"
  | "read"
  | "response"
  | "watch"
  | "raft"
  | "raft-reply"
  | "heartbeat"
  /** User requests and their responses. */
  | "traffic"
  /** Probes, health checks, metrics, cloud API calls and pod-to-pod requests. */
  | "call"
  | "cri";

/** A message on the simulated network: drawn between `sent` and `received` (virtual time). */
export interface MessageView {
  readonly id: number;
  readonly cause: number;
  /** Process ids `host/name`; outside: `users/users`, `workstation/kubectl`, `cloud/cloud`. */
  readonly from: string;
  readonly to: string;
  /** Hosts it passes on the way, e.g. `load-balancer`. */
  readonly via: readonly string[];
  readonly sent: number;
  readonly received: number;
  readonly shape: MessageShape;
  /** HTTP status for responses, else 0; for raft replies 1 = accepted, -1 = rejected. */
  readonly code: number;
  /** Lost in transit; the point of loss is drawn as ×. */
  readonly dropped: boolean;
  /** The NetworkPolicies that blocked the message, at the sender's or the receiver's node. */
  readonly stopped?: { readonly by: readonly string[]; readonly at: "sender" | "receiver" };
  /** Heartbeats, renewals, unchanged status and what follows from them: hidden unless "All messages". */
  readonly quiet: boolean;
  /** "PATCH pods/web-2 status · rev 418". */
  readonly label: string;
  /** The object to highlight: `pods/default/web-2`. */
  readonly subject: string;
}

/** Entities by id. Views are replaced, never mutated: the same reference means unchanged. */
export interface Scene {
  readonly time: number;
  /** Virtual time at which the stage opens (the cluster has booted); the page shows times relative to it. */
  readonly openedAt: number;
  readonly hosts: Readonly<Record<string, HostView>>;
  readonly pods: Readonly<Record<string, PodView>>;
  readonly workloads: Readonly<Record<string, WorkloadView>>;
  readonly services: Readonly<Record<string, ServiceView>>;
  readonly policies: Readonly<Record<string, PolicyView>>;
  readonly links: Readonly<Record<string, LinkView>>;
  readonly volumes: Readonly<Record<string, VolumeView>>;
  readonly health: HealthView;
  readonly traffic: TrafficView;
  readonly cloud: CloudView;
  /** Newest last; bounded. */
  readonly captions: readonly CaptionView[];
  /** The beat currently shown. Null before the first action. */
  readonly beat: CaptionView | null;
}

/** Changes since the previous scene. Apply with `applyDelta`. */
export interface SceneDelta {
  readonly time: number;
  readonly openedAt?: number;
  readonly upsert: {
    readonly hosts?: readonly HostView[];
    readonly pods?: readonly PodView[];
    readonly workloads?: readonly WorkloadView[];
    readonly services?: readonly ServiceView[];
    readonly policies?: readonly PolicyView[];
    readonly links?: readonly LinkView[];
    readonly volumes?: readonly VolumeView[];
  };
  /** Ids that are gone. */
  readonly remove: {
    readonly hosts?: readonly string[];
    readonly pods?: readonly string[];
    readonly workloads?: readonly string[];
    readonly services?: readonly string[];
    readonly policies?: readonly string[];
    readonly links?: readonly string[];
    readonly volumes?: readonly string[];
  };
  readonly health?: HealthView;
  readonly traffic?: TrafficView;
  readonly cloud?: CloudView;
  /** New captions since the last delta. */
  readonly captions?: readonly CaptionView[];
  readonly beat?: CaptionView | null;
}
