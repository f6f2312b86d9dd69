import type { TimerView } from "./timers";
import type { FaultName } from "../../shared/contracts/faults";
import type { MasterOperation } from "../../shared/contracts/masters";

export type ProcessRole = "leading" | "standby" | "active" | "follower" | "candidate" | "learner" | "none";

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
  /** The component was stopped or never started, and waits for Start. Absent after a crash. */
  readonly stopped?: true;
  /** The component was stopped, but its process has not exited yet. */
  readonly stopping?: true;
  /** The component is started, but its first container does not exist yet. */
  readonly starting?: true;
  /** While `starting`: the first missing component without which the container cannot be created. */
  readonly waitsFor?: string;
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
  /** The object of the newest write that this member has applied, except heartbeats, Events and kube-system. */
  readonly newest?: { readonly kind: string; readonly name: string };
  /** The last 14 entries at most, oldest first, with their commit state on this member. */
  readonly log: readonly { readonly index: number; readonly committed: boolean }[];
}

/** A member's own copy, compared with the newest one. */
export interface EtcdDataView {
  /** Its log has every write that any member has applied. */
  readonly isCurrent: boolean;
  /** By workload, its `spec.replicas` where that differs from the workload's `want`; null if it lacks the object. */
  readonly staleReplicas: Readonly<Record<string, number | null>>;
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
  /** CPU capacity in millicores. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly processes: readonly ProcessView[];
  /** The etcd member. Set only on masters. */
  readonly etcd?: EtcdView;
  /** Set on a master that has etcd data, also while it is off. */
  readonly etcdData?: EtcdDataView;
  /** Set while etcd lists this master as a learner, with the share of the log that it has copied. */
  readonly learner?: { readonly percent: number };
  /** Set while this master is being added or removed. Rolling back an addition counts as a removal. */
  readonly operation?: MasterOperation;
  /** The version of the running API server; absent in a twin. */
  readonly apiServerVersion?: string;
  /** The Node object's view; absent while there is no Node object of this name. */
  readonly node?: NodeView;
  /** Disk latency multiplier; absent at normal speed. */
  readonly diskSlowdown?: number;
  /** Set while the machine runs, but reaches no other or, as a worker, not the API load balancer. */
  readonly isCutOff?: true;
  /** Other active faults; absent if there are none. */
  readonly faults?: readonly HostFault[];
  /** Actual current usage. */
  readonly cpuUsedMilli: number;
  readonly memoryUsedBytes: number;
}

/** A taint, or a label if it has no effect. */
export interface NodeChip {
  readonly key: string;
  readonly value: string;
  readonly effect?: string;
}

export interface NodeView {
  /** The status in the card's header. `Unknown` means that there is no Ready condition yet. */
  readonly word: "Ready" | "NotReady" | "Unknown";
  /** Reason of the Ready condition: KubeletReady, NodeStatusUnknown … */
  readonly reason: string;
  /** When the Ready condition last changed. */
  readonly since: number;
  readonly schedulable: boolean;
  /** The version that the kubelet reports. */
  readonly version?: string;
  readonly taints: readonly string[];
  /** A worker's taints and labels without the built-in ones; absent if there are none. */
  readonly chips?: readonly NodeChip[];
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
  /** The grace period, while heartbeats are missing and a node lifecycle controller can act on that. */
  readonly timers: readonly TimerView[];
}
