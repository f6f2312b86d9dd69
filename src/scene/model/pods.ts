import type { PodBlocker } from "../../cluster/diagnosis/blocker";
import type { TimerView } from "./timers";

/** A pod's visual state, which determines its shape, glyph and label. */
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
export type PodWord = PodLook | "believed" | "orphan" | "no-image" | "cannot-start" | "failed" | "exited";

/** The actual state of a pod's containers on its machine, regardless of recorded status. */
export type ActualPod = "none" | "starting" | "running" | "ready" | "exited";

/** Whether a pod was created from its workload's current template, or from another one. */
export type PodRevision = "old" | "new";

/** An image's tag, or else whatever tells the pods behind one address apart. */
export interface Version {
  readonly label: string;
  /** Its position among the versions that it is compared with, oldest first. */
  readonly rank: number;
}

export interface ContainerView {
  readonly name: string;
  readonly image: string;
  /** The reported state, such as `Running`, `Waiting: CrashLoopBackOff` or `Terminated: OOMKilled`. */
  readonly state: string;
  readonly ready: boolean;
  readonly restarts: number;
  /** Whether a process of this container is alive on the host. */
  readonly alive: boolean;
}

/** A container's requests and memory limit, in Kubernetes' notation, such as `100m` and `64Mi`. */
export type ContainerResources = Readonly<
  Partial<Record<"cpuRequest" | "memoryRequest" | "memoryLimit", string>>
>;

export interface PodView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** The pod name without the template hash, for example `web-x7k2p`. */
  readonly shortName: string;
  /** The tag of its first container's image: `latest` if it names none, or `@` and the start of its digest. */
  readonly tag?: string;
  /** Set if its workload, or another that serves the users, has had a second version. */
  readonly version?: Version;
  /** The pod's `spec.nodeName`, or "" while it is unscheduled. */
  readonly node: string;
  /** The ID of the pod's Deployment, or else of its owner or the pod itself: `Deployment/default/web`. */
  readonly workload: string;
  /** Uid of the direct owner (ReplicaSet …), or "". The Node of a mirror pod does not count. */
  readonly owner: string;
  /** Set while its Deployment, StatefulSet or DaemonSet still has a pod of an old revision. */
  readonly revision?: PodRevision;
  /** Set with `revision` if the versions alone tell the old pods from the new. */
  readonly isRevisionInVersion?: true;
  /** Whether the object exists in etcd. False for an orphan, and for a static pod without a mirror pod. */
  readonly recorded: boolean;
  /** kubectl's STATUS column: Running, Pending, ContainerCreating, CrashLoopBackOff, Terminating … */
  readonly status: string;
  /** The `status.phase` stored in etcd. */
  readonly phase: string;
  /** The Ready condition stored in etcd. */
  readonly believedReady: boolean;
  readonly actual: ActualPod;
  readonly look: PodLook;
  readonly word: PodWord;
  readonly restarts: number;
  readonly ip: string;
  /** Stable position in the host's grid. System pods come last; unscheduled pods wait in a row. */
  readonly slot: number;
  readonly containers: readonly ContainerView[];
  /** kubectl's READY column, which includes sidecars. Set only if it counts several containers. */
  readonly readyContainers?: { readonly ready: number; readonly total: number };
  readonly timers: readonly TimerView[];
  /** The Kubernetes message that explains why the pod is not running or ready, or "". */
  readonly why: string;
  /** The obstacle to the pod's start. */
  readonly blocker?: PodBlocker;
  /** Set for a static pod that has no mirror pod. */
  readonly isStatic?: true;
  /** Resource requests, in millicores and bytes. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** For each container, and then each sidecar. Absent if none has any, and in a system namespace. */
  readonly resources?: readonly ContainerResources[];
  /** A container is frozen or hangs: its process exists, and does not respond. */
  readonly unresponsive?: boolean;
  /** Set if the pod works on a node that is reported as not ready, while the API shows it as unready or terminating. */
  readonly stillRuns?: true;
  /** Set if the pod's machine has no power. */
  readonly noPower?: true;
  /** The pod's `spec.schedulerName`, unless it is the default. */
  readonly scheduler?: string;
  /** Its `spec.priority`, unless that is 0 or the pod is in a system namespace. */
  readonly priority?: number;
  /** The node on which the scheduler has preempted pods for it. */
  readonly nominatedNode?: string;
  /** The scheduler has deleted it, to make room for a pod of higher priority. */
  readonly isPreempted?: true;
  /** The taints that it tolerates, except those for a node's conditions. A missing member matches any. */
  readonly tolerated?: readonly Partial<Readonly<Record<"key" | "value" | "effect", string>>>[];
  /** True if a stand-in replaces a program that is not modelled. */
  readonly standsIn?: boolean;
  /** The settings that the models of its programs ignore, separated by commas. */
  readonly notSimulated?: string;
  /** true for mirror pods of the control plane and other pods of kube-system that the stage draws as processes. */
  readonly system: boolean;
}
