/**
 * The scene: the read model of a cluster that the stage draws.
 *
 * Plain data, structured-clone safe. Three truths stand side by side: *desired* (spec in etcd), *believed*
 * (status in etcd) and *actual* (what runs on the hosts at this instant). All times are virtual microseconds
 * since boot; all ids are stable for the life of what they name.
 */

import type { FaultName } from "../shared/faults";
import type { Phrase } from "./phrases";
import type { Told } from "./tellings";

/** How a pod looks on the stage; the table "State encoding" of the design names shape, glyph and word of each. */
export type PodLook =
  | "ready"
  | "not-ready"
  | "creating"
  | "pending"
  | "crash"
  | "terminating"
  | "succeeded"
  | "unknown";

/** The word under a pod's name: mostly its look; `believed`: recorded as running, and nothing runs. */
export type PodWord = PodLook | "believed" | "orphan" | "no-image" | "failed";

/** An armed timer that matters, drawn as a draining ring. */
export interface TimerView {
  /** Its real name: "node lease", "node-monitor-grace-period", "toleration", "crash-loop back-off", … */
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

/** What really happens to a pod's containers on its machine, whatever the cluster believes. */
export type ActualPod = "none" | "starting" | "running" | "ready" | "exited";

export interface ContainerView {
  readonly name: string;
  readonly image: string;
  /** As believed: `Running`, `Waiting: CrashLoopBackOff`, `Terminated: OOMKilled` … */
  readonly state: string;
  readonly ready: boolean;
  readonly restarts: number;
  /** Is a process of this container alive on the host right now? */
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
  /** Does the object exist in etcd? false: an orphan that still runs on a host. */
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
  /** Position in its host's grid; kept for life. The system's pods come last; unscheduled ones wait in a row. */
  readonly slot: number;
  readonly containers: readonly ContainerView[];
  readonly timers: readonly TimerView[];
  /** Why it is not where it should be, in one sentence of the cluster's own words; "" when it has none. */
  readonly why: string;
  /** requests in millicores and bytes. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** A container is frozen or hangs: its process exists, and does not respond. */
  readonly unresponsive?: boolean;
  /** A program of it is not modelled: something stands in for it. */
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
  /** Does it run right now? */
  readonly alive: boolean;
  /** It is there, and does nothing: it has no role then. */
  readonly frozen?: true;
  readonly role: ProcessRole;
  /** The one thing to know about it. */
  readonly detail?: ProcessDetail;
  readonly restarts: number;
  readonly timers: readonly TimerView[];
}

/** What the stage shows of one etcd member. */
export interface EtcdView {
  readonly term: number;
  readonly role: "leader" | "follower" | "candidate" | "pre-candidate" | "learner";
  readonly commit: number;
  readonly appended: number;
  readonly applied: number;
  /** Revision of the member's store. */
  readonly revision: number;
  /** How long a write takes by way of this member, where that is long (microseconds). */
  readonly writeTime?: number;
  /** The newest entries, oldest first, at most 14: committed here or not yet. */
  readonly log: readonly { readonly index: number; readonly committed: boolean }[];
}

export interface FaultView {
  readonly fault: FaultName;
  /** A machine, `host/process`, a zone, or "". */
  readonly target: string;
}

/** What a machine can have a sign for. */
export type HostFault = FaultName | "slow-link" | "lossy-link";

export interface HostView {
  /** Its name: `load-balancer`, `workstation`, `users`, `cloud`; machines have any, so ask `kind`. */
  readonly id: string;
  readonly kind: "master" | "worker" | "load-balancer" | "workstation" | "users" | "cloud";
  readonly ip: string;
  readonly powered: boolean;
  /** Position within its band (masters, workers); new ones append; kept for life. */
  readonly index: number;
  /** Where it stands; "" for what is no machine of the cluster. */
  readonly zone: string;
  /** What it has. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly processes: readonly ProcessView[];
  /** Only on masters. */
  readonly etcd?: EtcdView;
  /** The Node object's view; absent while there is no Node object of this name. */
  readonly node?: NodeView;
  /** So many times slower is its disk than it should be; absent where it is not. */
  readonly diskSlowdown?: number;
  /** What else is wrong with it; absent where nothing is. */
  readonly faults?: readonly HostFault[];
  /** Really used right now. */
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
  /** Last renewal of the node's Lease, and how long it counts (microseconds); 0/0 without one. */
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
  /** The one that the Deployment's current template asks for. */
  readonly current: boolean;
}

/** What holds a roll-out back: both ruler lines, the upper one (new pods wait) or the lower one (old pods stay). */
export type Held = "paused" | "both" | "new" | "old";

/** Numbers that people gave a workload, as the API calls them. */
export interface Given {
  /** So long its copies wait for a machine that is gone. */
  readonly tolerationSeconds?: number;
  /** How often its copies are asked how they are. */
  readonly periodSeconds?: number;
  /** So long may a copy take to end that is restarted when it does not answer. */
  readonly terminationGracePeriodSeconds?: number;
  /** So many copies its disruption budget keeps; 0 without one. */
  readonly minAvailable?: number;
  /** The CPU at which the autoscaler aims of what people outside ask, in percent of what its copies request. */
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
  /** What holds its roll-out back; "" for nothing. */
  readonly blockedBy: Held | "";
  readonly system: boolean;
  readonly given?: Given;
}

/** A Service, or what leads to some from outside: an Ingress, a Gateway. */
export interface ServiceView {
  /** `namespace/name`; of the others their kind before it. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** The Service's type, or the kind. */
  readonly type: string;
  readonly clusterIP: string;
  /** Addresses reachable from outside; `pending` while a load balancer is being made. */
  readonly external: readonly string[];
  readonly selector: string;
  readonly readyEndpoints: number;
  /** Of a Service: uids of the pods that its EndpointSlices list as ready. */
  readonly pods?: readonly string[];
  /** Of an Ingress or a Gateway: ids of the Services that it leads to. */
  readonly backends?: readonly string[];
  readonly ports: string;
}

/** A NetworkPolicy: whom it is about. */
export interface PolicyView {
  /** `default/deny-all`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** Uids of the pods that it selects. */
  readonly pods: readonly string[];
}

/** A claim and its volume; it stays where its pod was until the next one has it. */
export interface VolumeView {
  /** `Volume/default/data-db-0`, after the claim. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** As it is, or as asked for while there is none: `1Gi`. */
  readonly size: string;
  readonly state: "waiting" | "attaching" | "used" | "free" | "lost";
  /** Where it is, with its pod's place on that machine's grid; "" for nowhere, -1 for no place of its own. */
  readonly node: string;
  readonly slot: number;
  /** Uid of the pod that uses it, or waits for it; "" for none. */
  readonly pod: string;
  /** It lies on that machine itself, and cannot go to another one. */
  readonly tied: boolean;
  /** Why there is no volume yet, in the cluster's own words. */
  readonly why: string;
  /** Where it was before it followed its pod to another machine. */
  readonly from?: { readonly node: string; readonly slot: number };
}

/** A cut or bad link between two hosts. */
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
  /** Members of etcd that have a vote. */
  readonly etcdTotal: number;
  /** Can anything be written? If not, what is missing: a leader, a majority, an API server to ask, or space. */
  readonly writes: "ok" | "electing" | "no-quorum" | "no-api" | "no-space";
  /** What is broken, oldest first; absent where nothing is. */
  readonly faults?: readonly FaultView[];
  /** A leader exists and a majority follows it: writes succeed. */
  readonly quorum: boolean;
  readonly apiUp: number;
  readonly apiTotal: number;
  /** How long a write takes now, where that is long (microseconds). */
  readonly writeTime?: number;
  readonly nodesReady: number;
  readonly nodesTotal: number;
  /** Worker machines that are really dead, hung or cut off though the cluster says Ready. */
  readonly nodesReallyDown: number;
  /** Of the pods that are wanted, how many the cluster believes Ready. */
  readonly podsReady: number;
  readonly podsWanted: number;
  readonly podsReallyReady: number;
  /** In nearly all pods something stands in for programs that are not modelled: it need not be said of each. */
  readonly mostStandIn?: boolean;
}

export interface TrafficView {
  readonly requestsPerSecond: number;
  /** Where they ask, if by a name (of an Ingress or a Gateway); "" for the Service's own address. */
  readonly site: string;
  /** Id of the Service that they ask, whether it exists or not. */
  readonly service?: string;
  /** Share of users' requests of the last 10 virtual seconds that were answered, 0..1; -1 without any. */
  readonly okShare: number;
  readonly lastError: string;
  /** NetworkPolicies that let none of them in; empty while any can get through. */
  readonly shutOutBy: readonly string[];
}

export interface CloudView {
  readonly present: boolean;
  readonly up: boolean;
  readonly machines: number;
  readonly loadBalancers: number;
  readonly routes: number;
}

/** A write as the API server answered it. */
export interface WriteView {
  readonly method: string;
  readonly resource: string;
  /** 0 where nothing is left that has one. */
  readonly revision: number;
}

/** The step that every control loop repeats: see, compare, act. */
export interface Compared {
  /** The controller, as `--controllers` knows it. */
  readonly by: string;
  /** What it looked at, as `default/web`. */
  readonly key: string;
  readonly want: Phrase;
  readonly have: Phrase;
  readonly action: Phrase;
}

export interface LoopView {
  readonly name: string;
  /** Keys that wait for it, or are in its hands. */
  readonly queue: number;
  readonly last?: Omit<Compared, "by"> & { readonly at: number };
}

/** Something that just happened, told with its reasons; the page finds the words for key and values. */
export type CaptionView = Told & {
  /** Trace id of what it tells about; grows with time. */
  readonly id: number;
  readonly at: number;
  /** Trace id of the caption that caused it, or 0: the story is indented by this. */
  readonly cause: number;
  /** 0 = only for the story, 1 = worth the big caption, 2 = must be read (failures, decisions). */
  readonly weight: 0 | 1 | 2;
  /** Ids of what to highlight: hosts, processes (`host/name`), pod uids, workload ids. */
  readonly about: readonly string[];
  /** Processes that had a hand in it, in order, as `host/name`; left out of what is only for the story. */
  readonly path?: readonly string[];
  /** The same of others who did it at that moment, too. */
  readonly besides?: readonly (readonly string[])[];
  /** The write that it tells of. */
  readonly wrote?: WriteView;
  /** What a controller had compared when it decided this. */
  readonly compared?: Compared;
  /** When the last of what it gathers happened, if it gathers anything. */
  readonly until?: number;
  /** Names that a command had from a run of another build, each with the one that stood in for it. */
  readonly insteadOf?: readonly (readonly [string, string])[];
};

/** Who moves on the wire, and in which shape it is drawn. */
export type MessageShape =
  | "write"
  | "read"
  | "response"
  | "watch"
  | "raft"
  | "raft-reply"
  | "heartbeat"
  /** Requests of users, and their answers. */
  | "traffic"
  /** Probes, health checks, metrics, the cloud's own API, and what pods ask of each other. */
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
  /** Lost on the way: where it died is drawn as ×. */
  readonly dropped: boolean;
  /** A firewall stopped it because of these NetworkPolicies, at its sender's node or at its receiver's. */
  readonly stopped?: { readonly by: readonly string[]; readonly at: "sender" | "receiver" };
  /** Heartbeats, renewals, unchanged status and what follows from them: hidden unless "All messages". */
  readonly quiet: boolean;
  /** "PATCH pods/web-2 status · rev 418". */
  readonly label: string;
  /** What it is about, for highlighting: `pods/default/web-2`. */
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
  /** What the class is told at this moment: who decided what. Null before anything was done. */
  readonly beat: CaptionView | null;
}

/** What changed since the scene before: apply with `applyDelta`. */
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
