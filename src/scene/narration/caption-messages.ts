import type { OfContainer } from "../../cluster/diagnosis/pod";
import type { ControlPlaneMode } from "../../shared/contracts/control-plane";
import type { FaultName } from "../../shared/contracts/faults";
import type { AutoscalerMessages, OfAutoscaler } from "./autoscaler-messages";
import type { MechanismMessages } from "./mechanism-messages";
import type { HookChange, RolloutMessages, RolloutResult } from "../rollouts/messages";
import type { UserAction } from "./user-actions";
import type { StartStopMessages } from "../start-stop/types";
import type { VolumeMessages } from "../captions/volume-messages";
import type { Convergence } from "../gap/types";
import type { FailureCause } from "../model/health";
import type { Problem, ProblemValues } from "../model/problems";
import type { MasterOperation, MasterProcedureFact, MasterStepFact } from "../../shared/contracts/masters";
import type { Refusal, UnsentManifest } from "../../shared/contracts/apply";

/** One host, by name. */
interface OfHost {
  readonly host: string;
}

interface OfMachine extends OfHost {
  /** A master that is not meant to run the users' pods. */
  readonly isMaster?: true;
}

interface OfElection {
  /** The text does not name a provider's machine. A shared master takes pods with it when it fails. */
  readonly controlPlane?: ControlPlaneMode;
}

export interface OfOutage {
  /** Set if masters that also run pods are down: `all` if no other machine is left. */
  readonly stoppedPods?: "some" | "all";
}

/** Short pod names. Simultaneous events for several pods share one caption. */
interface OfPods {
  readonly pods: readonly string[];
  /** All of them are system pods. */
  readonly isSystem?: true;
}

/** `isFault`: the exit was caused by a bug in the simulation. */
interface Ended {
  readonly code: number;
  readonly isFault?: true;
}

/** Why the kubelet stopped a container, if it did. */
export interface ContainerStop {
  /** This probe had failed. */
  readonly probe?: "liveness" | "startup";
  /** `killed`: its grace period ran out. `deleted`: it exited within that of its pod's deletion. */
  readonly stop?: "killed" | "deleted";
  /** The ID of the deleted pod's workload. */
  readonly workload?: string;
}

/** Set if the user's own controller made the write. */
interface OfWriter {
  readonly byController?: true;
}

/** `by`: the writing controller, e.g. `replicaset-controller`, or another component's user name. */
interface OfActor {
  readonly by?: string;
}

interface OfFault {
  readonly fault: FaultName;
  readonly target: string;
}

interface OfWorkload {
  readonly name: string;
}

/**
 * Workloads reached their desired state. `gaps` describes how each converged, and is omitted if that is only
 * believed.
 */
interface Settled {
  readonly names: readonly string[];
  readonly wants: readonly number[];
  readonly gaps?: readonly Convergence[];
  /** The worst problem that the cluster still has. Set only in a beat. */
  readonly remaining?: Problem;
  /** Users' requests that failed at pods that were shutting down. `hasHook`: those pods had a preStop hook. */
  readonly lostRequests?: { readonly count: number; readonly hasHook: boolean };
  /** Set in the beat that ends a rollout in free play. */
  readonly rollout?: RolloutResult;
}

/** Faults have ended. A count is absent if it is 0 or unknown. */
export interface Recovery {
  /** All three are empty after an outage of the registry or the cloud. */
  readonly machines: readonly string[];
  readonly components: readonly (OfHost & { readonly name: string })[];
  readonly link?: { readonly from: string; readonly to: string };
  /** The API accepted no writes for a part of that time. */
  readonly blockedWrites?: true;
  readonly failedRequests?: number;
  /** Pods of those machines. `movedPods` of their replacements run elsewhere, and `lostPods` had no controller. */
  readonly replacedPods?: number;
  readonly movedPods?: number;
  readonly lostPods?: number;
  /** Each of the users' pods still exists. */
  readonly keptPods?: true;
  /** The worst problem that the cluster still has. */
  readonly remaining?: Problem;
}

interface BlockedConnection {
  readonly from: string;
  readonly to: string;
  readonly port: number;
  readonly policies: readonly string[];
}

/** `all`: the total that the controller creates or deletes in sequence, if greater. */
interface PodBatch extends OfPods {
  readonly all?: number;
}

/** `in-sync` is a learner that has enough of the log to be promoted. */
export type MemberState = "learner" | "in-sync" | "voter" | "removed";

export type ImageUpdate =
  | "paused"
  | "empty"
  | "recreate"
  | "rollback"
  | "on-delete"
  | "partition"
  | "new-pods"
  | "in-place";

/** A write to a workload. `by` is absent if the user made it, and `kind` in older logs, where it is a Deployment. */
type WorkloadWrite = OfWorkload & OfActor & { readonly kind?: string };
type Scaled = WorkloadWrite & { readonly want: number; readonly before: number };
/** `update` is set unless a rolling update to a new revision begins. `empty`: no pods are desired. */
type Updated = WorkloadWrite & {
  readonly images: string;
  readonly update?: ImageUpdate;
  /** The workload returns to the template of this earlier `revision`, whichever command has restored it. */
  readonly isRollback?: boolean;
  readonly revision?: number;
  /** The template gains its first preStop hook, or loses its last. Set only if the images stay the same. */
  readonly hook?: HookChange;
};
/** `controller` is the kind and name of the controlling object. */
type OwnerChange = OfActor & {
  readonly kind: string;
  readonly names: readonly string[];
  readonly controller: string;
};

/** The `deployment` keys are those of a Deployment, and share their text with the `workload` keys of other kinds. */
export interface WorkloadMessages extends RolloutMessages {
  "deployment-made": WorkloadWrite & { readonly want: number };
  "workload-made": WorkloadWrite & { readonly want?: number };
  "deployment-scaled": Scaled & OfAutoscaler;
  "workload-scaled": Scaled & OfAutoscaler;
  "deployment-image": Updated;
  /** `edit` is set if the images stay the same, also for a Deployment. */
  "workload-updated": Updated & { readonly edit?: "template" | "restart" };
  "workload-paused": WorkloadWrite & { readonly isPaused: boolean };
  "deployments-done": Settled;
  /** Also for a Deployment that was scaled down. */
  "workloads-settled": Settled;
  "job-completed": OfWorkload & { readonly succeeded: number };
  /** Finalizers hold the object. */
  "workload-deleting": WorkloadWrite & { readonly finalizers: string };
  "deployment-gone": WorkloadWrite;
  "workload-gone": WorkloadWrite;
  /** The last pod of a deleted workload is gone. */
  "workload-cleared": WorkloadWrite;
  /** Writes of the Deployment controller. */
  "replicaset-made": WorkloadWrite & { readonly want: number };
  /** `rolloutTo`: the Deployment's replicas, if this is a step of a rollout. */
  "replicaset-scaled": Scaled & { readonly rolloutTo?: number };
  "objects-adopted": OwnerChange;
  "objects-released": OwnerChange;
}

type KubeletCallStep = OfHost & { readonly pod: string; readonly verb: "logs" | "exec" };

/** The steps of `kubectl logs` and `kubectl exec`. `host` is the pod's node. */
export interface KubeletCallMessages {
  "container-requested": KubeletCallStep;
  "kubelet-called": KubeletCallStep;
  "kubelet-served": KubeletCallStep;
  /** `isRefused`: the machine responded, but nothing listens on the kubelet's port. */
  "kubelet-unreachable": KubeletCallStep & { readonly isRefused: boolean };
}

export interface MasterMessages {
  "you-added-master": object;
  "you-removed-master": OfHost;
  "you-replaced-master": OfHost;
  "master-step": Omit<MasterStepFact, "status"> & { readonly lacksMember?: true };
  "master-step-failed": Omit<MasterStepFact, "status">;
  "master-procedure": OfHost & {
    readonly operation: MasterOperation;
    readonly outcome: MasterProcedureFact["status"];
    readonly error: string;
    /** etcd had no quorum when the step failed. */
    readonly lacksQuorum?: true;
  };
  /** `members` counts the voters after the change. */
  "etcd-membership": OfHost & { readonly state: MemberState; readonly members: number };
}

/**
 * The values of every caption, by key. The page supplies the text. List values grow when simultaneous events are
 * merged.
 */
export interface CaptionMessages
  extends
    StartStopMessages,
    MasterMessages,
    WorkloadMessages,
    KubeletCallMessages,
    AutoscalerMessages,
    MechanismMessages,
    VolumeMessages {
  // User actions.
  "you-cut-power": OfHost;
  "you-gave-power": OfHost;
  "you-killed-process": OfHost & { readonly process: string };
  "you-killed-container": OfContainer & { readonly pod: string; readonly hangs?: true };
  "you-leaked-memory": { readonly pod: string };
  /** `count` is set for several. */
  "you-added-worker": { readonly count?: number };
  "you-removed-worker": OfHost;
  "you-slowed-disk": OfHost & { readonly factor: number };
  /** `fixed`: the workload that serves the users, if it has no autoscaler. Only a beat has it. */
  "you-set-traffic": { readonly rate: number; readonly fixed?: string };
  /** `rate` is set if the command also changed the rate. */
  "you-sent-users": { readonly kind: string; readonly name: string; readonly rate?: number };
  /** `byLesson`: run automatically in the lesson's own terminal. */
  "you-typed": {
    readonly line: string;
    readonly byLesson?: true;
    readonly byMouse?: true;
    readonly noMajority?: true;
  };
  /** `client`: the client's name, or "" for the page's own requests, which `deed` describes. */
  "you-sent": {
    readonly client: string;
    readonly method: string;
    readonly path: string;
    readonly deed?: UserAction;
    /** The load balancer counts more API servers as healthy than run. Only a beat has it. */
    readonly hasDeadBackend?: true;
    readonly noMajority?: true;
  };
  /** Any other action, described further by `insteadOf`. */
  "you-did": object;
  /** `noMajority`: etcd had no quorum at the time. */
  "no-answer": { readonly error: string; readonly noMajority?: true };
  refused: {
    readonly status: number;
    readonly message: string;
    readonly refusal?: Refusal | undefined;
    /** The same command has created the missing object since. */
    readonly isEarly?: true;
    readonly noMajority?: true;
  };
  "manifest-unsent": { readonly manifest: UnsentManifest };

  // Machines, processes and links.
  /** `known`: no node of this name is reported as Ready. `hasNoNode`: there is no Node object at all. */
  "power-lost": OfMachine & {
    /** Set for a provider's machine, and for the only master if it also runs pods. */
    readonly role?: "provider" | "only-master";
    readonly known?: boolean;
    readonly hasNoNode?: true;
    readonly shutDown?: true;
  };
  "power-back": OfHost;
  "container-died": OfHost &
    OfContainer &
    Ended &
    ContainerStop & { readonly pod: string; readonly reason: string };
  /** `isReplaced`: the kubelet has ended a static pod, because its manifest has changed. */
  "processes-died": OfHost & Ended & { readonly processes: readonly string[]; readonly isReplaced?: true };
  /** `isAgain`: a caption has reported that the process was stopped. */
  "processes-run": OfHost & { readonly processes: readonly string[]; readonly isAgain?: true };
  "link-cut": { readonly from: string; readonly to: string };
  "link-bad": { readonly from: string; readonly to: string };
  "link-back": { readonly from: string; readonly to: string };
  /** Applies to all of the host's links. Both numbers are 0 when they are restored. */
  "network-set": OfHost & { readonly ms: number; readonly percent: number };
  "fault-began": OfFault;
  "fault-ended": OfFault;
  "cut-off": OfHost;
  "in-touch": OfHost;
  "cloud-silent": object;
  "cloud-back": object;

  // Leadership and write availability.
  "leases-lost": OfHost & { readonly processes: readonly string[] };
  /** The processes were frozen for longer than their lease duration. */
  "woke-late": CaptionMessages["leases-lost"];
  /** `wasFree`: the lease was new or released, and did not have to expire. */
  "leases-taken": OfElection & {
    readonly hosts: readonly string[];
    readonly processes: readonly string[];
    readonly wasFree?: true;
  };
  /** `votes` out of `members`; 0 if no vote was needed. */
  "etcd-leads": OfHost &
    OfElection & {
      readonly term: number;
      readonly votes: number;
      readonly members: number;
      readonly isFirst?: true;
    };
  "settings-unsimulated": OfHost & { readonly process: string; readonly settings: readonly string[] };
  "etcd-restored": OfHost & { readonly revision: number };
  /** `isPartitioned`: more members run than the `alive` ones, which reach each other. */
  "quorum-lost": OfOutage & {
    readonly alive: number;
    readonly members: number;
    readonly isPartitioned?: true;
  };
  "quorum-back": { readonly alive: number; readonly members: number };
  "backend-back": OfHost;
  "backend-out": OfHost;
  "backends-out": OfHost;
  "api-gone": OfOutage;
  "api-back": object;

  // Nodes.
  "node-registered": OfHost;
  "node-deleted": OfHost;
  /** `taint` is a remaining taint that still prevents scheduling. */
  "node-ready": OfHost & {
    readonly taint?: "uninitialized" | "not-ready" | "control-plane" | "cordoned" | "custom";
  };
  "node-silent": OfMachine;
  /** `runtime`: the container runtime is down, or has been for so long that the kubelet's relisting has stalled. */
  "node-unready": OfHost & { readonly message: string; readonly runtime?: "down" | "stalled" };
  "disk-pressure": OfHost & { readonly on: boolean };
  "node-cordoned": OfHost;
  "node-uncordoned": OfHost;
  /** `seconds` is the shortest toleration among the node's pods: 0 if one has none, absent if all may stay. */
  "node-tainted": OfHost & { readonly seconds?: number };
  "node-untainted": OfHost;
  "drain-blocked": ProblemValues["drain-blocked"];

  // Pods.
  /** `owner`: the controller's kind, or "" for a bare pod. `placed`: how many are already scheduled. */
  "pods-created": PodBatch &
    OfWriter &
    OfActor & {
      readonly owner: string;
      readonly placed?: number;
      readonly byYou?: boolean;
      /** The pod was created with `spec.nodeName`. */
      readonly hasNodeName?: boolean;
    };
  "pods-placed": OfPods & { readonly nodes: readonly string[] };
  /** Bound by the user or their controller. */
  "pods-bound": OfPods & OfWriter & OfHost;
  /** Rejected by kubelet admission. */
  "pods-rejected": OfPods & OfHost & { readonly reason: string };
  /** The kubelets have observed the binding and are starting the pods. */
  "pods-found": OfPods & { readonly nodes: readonly string[]; readonly isUnreported?: true };
  "pods-unplaced": OfPods & { readonly message: string };
  "pods-ready": OfPods & { readonly nodes: readonly string[] };
  "pods-unready": OfPods;
  /** `isUnreported`: the kubelet cannot write the pod's status. */
  "pods-restarted": OfPods & OfContainer & { readonly times: number; readonly isUnreported?: true };
  /** The kubelet reports a container that it started `seconds` ago. */
  "pods-reported": OfPods & { readonly seconds: number };
  /** `message`: the kubelet's message, if it adds to the reason. */
  "pods-waiting": OfPods & {
    readonly reason: string;
    readonly isCrashLoop?: boolean;
    readonly image?: string;
    readonly message?: string;
  };
  "pods-done": OfPods;
  /**
   * `seconds`: how long the pods tolerated the node's taint. The cause, if known, is either `notReadyFor`, the seconds
   * for which the node has not been Ready, or the taint `evictedBy`.
   */
  "pods-evicted": OfPods &
    OfHost & { readonly seconds: number; readonly notReadyFor?: number; readonly evictedBy?: string };
  /** Terminated by their kubelet. */
  "pods-ended": OfPods & OfHost & { readonly because: "disk" | "memory" | "shutdown" };
  "pods-preempted": OfPods;
  /** `isNodeGone`: collected because their Node was deleted. */
  "pods-deleted": PodBatch &
    OfWriter &
    OfActor & { readonly seconds: number; readonly byYou: boolean; readonly isNodeGone?: true };
  /** Evicted through the Eviction API, as in a drain. `isBare`: no controller replaces the pods. */
  "pods-moved-on": OfPods & OfHost & { readonly isBare?: boolean };
  "pods-gone": OfPods;

  /** Ready on a different machine, together with their volumes. `hasFiles` is absent if their content is unknown. */
  "pods-back": OfPods & {
    readonly nodes: readonly string[];
    readonly from: string;
    readonly hasFiles?: boolean;
  };

  // Services and namespaces.
  /** `selector` is empty for a Service without one. */
  "service-made": OfWorkload & { readonly selector: string };
  /** The Service lost its last ready pod, or regained one. */
  "service-empty": OfWorkload;
  "service-served": OfWorkload;
  /** Pods became, or stopped being, ready endpoints of a Service that has others. */
  "endpoints-added": OfWorkload & OfPods;
  "endpoints-removed": OfWorkload & OfPods;
  "service-address": OfWorkload & { readonly address: string };
  /** The namespace is terminating and remains until it is empty. */
  "namespace-ending": OfWorkload;
  "namespace-gone": OfWorkload;

  // NetworkPolicies.
  "policy-made": OfWorkload;
  "policy-gone": OfWorkload;
  /** The user wrote a custom object, or the user's controller wrote an object other than a pod. */
  "objects-written": OfWriter & {
    readonly kind: string;
    readonly names: readonly string[];
    readonly change: "created" | "changed" | "deleted";
  };
  /** `nobody`: the policies deny all ingress. */
  "users-shut-out": OfWorkload & { readonly policies: readonly string[]; readonly nobody: boolean };
  "users-let-in": OfWorkload;
  /** User requests fail for a reason other than a policy. */
  "users-fail": { readonly error: string; readonly cause?: FailureCause };
  /** Blocked by the receiver's or the sender's policies. A name is "" for an unknown address. */
  "not-let-in": BlockedConnection;
  "not-let-out": BlockedConnection;

  /** Closes the story of a repair. */
  recovered: Recovery;
  /** Closes a story that ends with problems. */
  "problem-remains": {
    readonly problem: Problem;
    /** Set if users' requests fail as well. */
    readonly usersFail?: true;
    /** The recorded cause of the failed requests, which may be unrelated to `problem`. */
    readonly cause?: FailureCause;
    /** The cause of `problem`, if the scene knows it: another problem, or several machines that are down. */
    readonly rootCause?: Problem;
    readonly downHosts?: readonly string[];
    /** A pod on a lost node that its StatefulSet does not replace. */
    readonly unreplaced?: string;
  };
}

export type CaptionKey = keyof CaptionMessages;

/** A caption key with its values. */
export type CaptionMessage = {
  readonly [K in CaptionKey]: { readonly key: K; readonly values: CaptionMessages[K] };
}[CaptionKey];
