/**
 * etcd's records of one workload, and the reconcile loops that act on them. All times are virtual microseconds.
 *
 * The scene supplies the rest of the diagram: masters, workers and their pods (`hosts`, `pods`), and the API server's
 * state (`health.writes`, `health.apiUp`).
 */

export interface LoopsQuery {
  /** The displayed time; default: now. */
  readonly at?: number | undefined;
  /** The focused workload's id, such as `Deployment/default/web`; "" for none. */
  readonly workload: string;
  /** Ids from the caption's `about`, and the selection. These pods and workers are the last to be folded. */
  readonly narratedIds?: readonly string[] | undefined;
}

/** A record's short spec or status. */
export type RecordValue =
  /** Kubernetes' own text: a node's name, a selector, a pod's STATUS. Empty for a pod without a node. */
  | { readonly key: "text"; readonly text: string }
  | {
      /**
       * Specs: `replicas`, `completions`, `nodes` (a DaemonSet's, or all Nodes), `scheduled` (folded pods that have a
       * node). Statuses: `ready`, `succeeded`, `endpoints` (ready ones, in a Service's slices).
       */
      readonly key: "replicas" | "completions" | "nodes" | "scheduled" | "ready" | "succeeded" | "endpoints";
      readonly count: number;
    };

export interface RecordField {
  readonly value: RecordValue;
  /** The time of the write that gave the field this value, which may be the object's creation. */
  readonly changedAt: number;
}

/** One row of etcd. */
export interface RecordView {
  /** The `data-record` value: `KIND/NAMESPACE/NAME`. Folded pods are `Pod/NAMESPACE/*`, and the Nodes `Node//*`. */
  readonly id: string;
  readonly kind: string;
  /** The name used in captions. Empty for a row of several objects. */
  readonly shortName: string;
  /** The `data-entity` value. Empty for a row of several objects. */
  readonly entity: string;
  /** The ids by which a caption's `about` names the row: a pod's UID, a workload's id, the Nodes' names. */
  readonly about: readonly string[];
  /** The number of objects in a row of several. */
  readonly count?: number;
  readonly spec: RecordField;
  readonly status: RecordField;
  /** `ok` if the status is what the spec asks for, and `failing` if the shared diagnosis finds a problem. */
  readonly health: "ok" | "pending" | "failing";
}

/** The loops of kube-controller-manager come first. */
export type LoopKind =
  | "autoscaler"
  | "deployment"
  | "replicaset"
  | "statefulset"
  | "daemonset"
  | "job"
  | "endpointslice"
  | "node"
  | "serviceaccount"
  | "scheduler"
  | "cloud"
  | "kubelet"
  | "kube-proxy"
  | "custom";

export type LoopState = "settled" | "working" | "blocked" | "stopped";

/** Why a loop cannot do its work. */
export interface BlockedReason {
  /**
   * The first five are the shared diagnosis of a pod. `pod-not-ready`: the loop waits for a pod that fails, stays
   * unready or does not terminate.
   * `paused`: a Deployment is paused, a Job suspended, or a pod has scheduling gates. `request-failed`: the loop's last
   * attempt returned an error.
   */
  readonly cause:
    | "unschedulable"
    | "image"
    | "start"
    | "crash"
    | "failed"
    | "pod-not-ready"
    | "paused"
    | "request-failed";
  /** Kubernetes' own reason and message. Either may be empty. */
  readonly reason: string;
  readonly message: string;
}

export interface ReconcilerView {
  /** The `data-reconciler` value: the kind, `kubelet/NODE`, `kube-proxy/NODE` or `custom/NAME`. */
  readonly id: string;
  readonly kind: LoopKind;
  /** The leader, else the last leader, as `host/name`. Empty if the loop has never run. */
  readonly process: string;
  /** The name in a caption's `compared.by` and the inside view, such as `deployment-controller`; else "". */
  readonly controller: string;
  /** The numbers that the process last knew. Absent for a user's controller, and until the loop has measured them. */
  readonly desired?: number;
  readonly observed?: number;
  readonly state: LoopState;
  /** The loop's last decision. Set if `state` is `stopped` and the loop has run. */
  readonly lastState?: Exclude<LoopState, "stopped">;
  /** The time at which the numbers or the state last changed. */
  readonly changedAt: number;
  /** The process runs, but its machine is cut off from the API servers. */
  readonly isDisconnected?: true;
  /** Set if `state` is `blocked`. */
  readonly blockedBy?: BlockedReason;
  /** The end of the wait that a `working` loop counts down. */
  readonly deadline?: number;
}

export interface LoopsView {
  /** The time that the view describes. */
  readonly time: number;
  /** The query's workload. */
  readonly workload: string;
  /** In drawing order: autoscaler, workload, ReplicaSets, pods, folded pods, Service, Nodes. */
  readonly records: readonly RecordView[];
  /** In the order of `LoopKind`. Each of `workers` has a kubelet, and a kube-proxy if the Service has an address. */
  readonly loops: readonly ReconcilerView[];
  /** The number of kube-controller-manager's controllers that are not in `loops`. */
  readonly otherControllers: number;
  /** The machines to draw: at most four, preferring those involved. Masters with the workload's pods come last. */
  readonly workers: readonly string[];
  readonly otherWorkers: number;
  /** Set if the time is beyond the retained history. The lists are then empty. */
  readonly forgotten?: true;
}
