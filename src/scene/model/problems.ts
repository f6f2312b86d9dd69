import type { PodBlocker } from "../../cluster/diagnosis/blocker";
import type { LinkEnds, LinkValues, Similar } from "../../cluster/diagnosis/link";
import type { HoldReason } from "../../cluster/diagnosis/progress";
import type { FieldToCheck } from "../../shared/contracts/request-trace";
import type { HostFault } from "./hosts";
import type { HttpErrorSource } from "./health";
import type { Cause, DiagnosisValues, FatalProbe } from "../../cluster/diagnosis/diagnosis";
import type { CallFailure } from "../../cluster/traffic/call-counter";

/** `progress` is a difference from the desired state that ends by itself, such as a rollout. */
export type Severity = "error" | "warning" | "progress";

export type PodProblemCause =
  | "crash"
  | "image"
  | "start"
  | "failed"
  | "unschedulable"
  | "pending"
  /** The pod waits for kube-scheduler, which runs on no master. */
  | "no-scheduler"
  | "not-ready"
  | "terminating"
  /** The pod is reported as Ready, but does not run or respond. */
  | "undetected"
  /** The pod runs, but its object was deleted. */
  | "orphan";

export type { DiagnosisValues, FatalProbe };

export type NodeCondition = "MemoryPressure" | "DiskPressure" | "PIDPressure" | "NetworkUnavailable";

export type ActiveFault = Exclude<HostFault, "process-frozen"> | "slow-disk" | "cloud-outage";

type Named = Readonly<{ name: string }>;
type OnHost = Readonly<{ host: string }>;
type Members = Readonly<{ up: number; total: number }>;

/** The values of each kind of problem. */
export interface ProblemValues extends LinkValues {
  "no-quorum": Members;
  "no-api": object;
  /** The API rejects writes, because etcd is over its quota. */
  "no-space": object;
  electing: object;
  "slow-writes": Readonly<{ micros: number }>;
  "etcd-members": Members;
  /** The running members form `count` separate clusters. */
  "etcd-split": Readonly<{ count: number }>;
  /** etcd has started with an empty data directory, in place of the cluster's data. */
  "etcd-empty": OnHost;
  /** etcd lists its member under a loopback address, which a joining master cannot reach. */
  "etcd-peer-url": OnHost & Readonly<{ address: string }>;
  /** The caches of `processes` disagree with etcd, whose data was replaced. `name` on `host` should restart first. */
  "stale-cache": OnHost & Named & Readonly<{ processes: readonly string[] }>;
  /** The component's leader election Lease has expired. */
  "no-leader": Named;
  /** Several instances of a component act at once, as without leader election. */
  "several-leaders": Named & Readonly<{ count: number }>;
  /** `target` is a machine, a zone or "". */
  fault: Readonly<{ fault: ActiveFault; target: string }>;
  /** `detected` is false while the Node is still reported as Ready. */
  "node-down": OnHost & Readonly<{ detected: boolean }>;
  "node-not-ready": OnHost;
  "node-not-registered": OnHost;
  "node-without-machine": OnHost;
  /** The node controller evicts no pods, because `down` of a zone's `total` nodes are not ready. */
  "evictions-held": Readonly<{ down: number; total: number }>;
  "node-condition": OnHost & Readonly<{ condition: NodeCondition }>;
  "node-starting": OnHost;
  /** The budget `name` rejects evictions from the node: it has `ready` healthy pods, and needs `want`. */
  "drain-blocked": OnHost & Named & Readonly<{ ready: number; want: number }>;
  /** A drain waits for `count` terminating pods: for their `finalizers` if set, or else for the kubelet. */
  "drain-waits": OnHost & Readonly<{ count: number; finalizers?: readonly string[] }>;
  "master-joining": OnHost;
  "master-leaving": OnHost;
  /** A learner that no running procedure will promote. */
  "etcd-learner": OnHost;
  /** `others` counts the masters and workers that `host` cannot reach. `other` is the first, or else another peer. */
  "link-cut": OnHost & Readonly<{ other: string; others: number }>;
  "component-down": OnHost & Named;
  "component-frozen": OnHost & Named;
  /** The component runs, but its settings name a server that does not exist. */
  "component-unconnected": OnHost & Named;
  /** The kubelet runs the component from another file than its manifest. */
  "manifest-ignored": OnHost & Named;
  "component-starting": OnHost & Named;
  requests: Readonly<{ policies: readonly string[]; source?: HttpErrorSource }>;
  /** The Service or Ingress that users were sent to is gone, or has no address. */
  "no-route": Named & Readonly<{ kind: string }>;
  /**
   * `name` is the workload's, or a bare pod's own. `rollout` is true for pods of a revision that is rolling out.
   * `pod` names the first pod that waits for a scheduler.
   */
  pods: Named &
    Readonly<{
      cause: PodProblemCause;
      count: number;
      bare: boolean;
      rollout: boolean;
      pod?: string;
      /** Set for the cause `crash` if every last exit had the code 0. */
      exitsCleanly?: true;
      /** Set for the cause `not-ready` if another container has completed, and this one still runs. */
      remainingContainer?: string;
      /** Set for the cause `crash` if the kubelet killed a container of each pod for this probe. */
      probe?: FatalProbe;
      /** Set for the cause `orphan` if etcd's data was replaced, and nobody deleted the pods. */
      isUnknown?: true;
      /** Set if all the pods wait for the same thing. */
      blocker?: PodBlocker;
    }>;
  /** All recent calls of the workload `name` to `target`, a host name or a workload, have failed. */
  "failing-call": Named & Readonly<{ target: string; failure: CallFailure }>;
  /** The API server keeps refusing a request of the workload `name`. */
  forbidden: Named & Readonly<{ verb: string; resource: string }>;
  "create-failed": Named & Readonly<{ isCronJob?: true }>;
  "rollout-deadline": Named;
  "rollout-paused": Named;
  held: Named & Readonly<{ reason: Exclude<HoldReason, "paused"> }>;
  deleting: Named & Readonly<{ kind: string; finalizers: readonly string[] }>;
  /** `reason` is that of the Job's condition, such as `DeadlineExceeded`. */
  "job-failed": Named & Readonly<{ reason: string }>;
  updating: Named & Readonly<{ ready: number; want: number; rollout: boolean }>;
  /** A starting or terminating pod that has no workload in the scene. */
  "pod-changing": Named & Readonly<{ terminating: boolean }>;
  "site-pods": Named & Readonly<{ count: number; want: number }>;
  /** The page shows this in place of a broken link while an incident or a question is open. No scene has it. */
  undisclosed: object;
  "no-address": Named;
  "volume-lost": Named;
  /** The deleted claim stays Terminating while these pods exist. */
  "claim-held": Named & Readonly<{ holders: readonly string[] }>;
  /** The deleted PersistentVolume stays Terminating while it is bound to the claim. */
  "volume-held": Named & Readonly<{ claim: string }>;
  /** The claim cannot bind to the Released volume, whose claimRef names a deleted claim. */
  "claim-blocked": Named & Readonly<{ volume: string }>;
}

export type ProblemKey = keyof ProblemValues;

/** These problems are also captions and reasons, with the same keys and values. */
export type StorageProblems = Pick<ProblemValues, "claim-held" | "volume-held" | "claim-blocked">;

/** The entity that a problem concerns, by its id in the scene. */
export interface ProblemSubject {
  readonly kind: "host" | "process" | "pod" | "workload" | "service" | "volume" | "object";
  readonly id: string;
}

/** An active fault, or a difference between the desired and the actual state. */
export type Problem<Key extends ProblemKey = ProblemKey> = {
  [K in Key]: {
    readonly key: K;
    readonly values: ProblemValues[K];
    readonly severity: Severity;
    readonly subject: ProblemSubject;
    /** The problem that this one only follows from. It then has no `link`, `diagnosis` or `check` of its own. */
    readonly follows?: Problem;
    /** Set for a broken link. It has `check`, unless its other end was deleted. */
    readonly link?: LinkEnds;
    /** The cause of a problem that is no link, or what was observed. */
    readonly diagnosis?: Cause;
    /** Absent if the cluster cannot know which field is wrong. For the kind `Machine`, the field is a component. */
    readonly check?: FieldToCheck;
    /** The part of the failing workload that shows the symptom, if `check` is absent or in another object. */
    readonly observedAt?: FieldToCheck;
    readonly similar?: Similar;
    /** Set for a broken link or a failing call because of which users' requests fail. */
    readonly failsUsers?: true;
    /** Set for a problem of pods if the users' Service selects them, and has no ready pod. */
    readonly emptiesUsersService?: true;
    /** Set for a problem of pods that all have an earlier template than their workload. */
    readonly isOfOldRevision?: true;
    /** Set for pods that are not ready, but whose containers have only just started again. */
    readonly isStarting?: true;
    /** Kubernetes' own message. */
    readonly message?: string;
    /** True if the subject belongs to `kube-system`. */
    readonly system?: true;
    /** The number of further problems of this kind that the list omits. */
    readonly omitted?: number;
  };
}[Key];

/** Both lists are ordered worst first, each cause before its consequences, and are empty in a healthy cluster. */
export interface ProblemLists {
  readonly problems: readonly Problem[];
  /** The problems that a client of the API can see, without knowledge of the machines. */
  readonly reportedProblems: readonly Problem[];
}

export type { ComponentDiagnosis } from "../../cluster/diagnosis/component-values";
export type { ContainerValues } from "../../cluster/diagnosis/container-values";
