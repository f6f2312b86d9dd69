import type { OrderedWait } from "../../cluster/diagnosis/ordered-wait";
import type { Progress } from "../../cluster/diagnosis/progress";
import type { Version } from "./pods";

/** One ReplicaSet of a Deployment. */
export interface ReplicaSetView {
  readonly uid: string;
  readonly name: string;
  readonly revision: number;
  readonly want: number;
  readonly have: number;
  readonly ready: number;
  readonly available: number;
  readonly images: readonly string[];
  /** Whether the ReplicaSet matches the Deployment's current template. */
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

/** The HorizontalPodAutoscaler that sets a workload's replicas. */
interface AutoscalerView {
  readonly name: string;
  /** Its metrics as in kubectl's TARGETS column, such as `cpu: 85%/50%`. */
  readonly targets: string;
  readonly min: number;
  readonly max: number;
  /** Set if its only metric is CPU utilization: percent of the pods' requests. `usage` is absent until measured. */
  readonly cpu?: { readonly usage?: number; readonly target: number };
  /** With `cpu`: each pod's usage in metrics-server, by UID. `cpu.usage` is then their mean. */
  readonly podCpu?: Readonly<Record<string, number>>;
  /** Set while its target has 0 replicas, which disables it. */
  readonly isDisabled?: true;
}

/** The PodDisruptionBudget that selects a workload's pods. */
interface BudgetView {
  readonly name: string;
  /** The number of pods that must stay ready. */
  readonly desiredHealthy: number;
}

/** An earlier revision of a workload's template. */
export interface Rollback {
  readonly revision: number;
  /** The label of its version, unless that is the current one. */
  readonly version?: string;
}

/** A workload with its desired, reported and running replicas. */
export interface WorkloadView {
  /** The kind, namespace and name, for example `Deployment/default/web`. */
  readonly id: string;
  readonly kind: "Deployment" | "ReplicaSet" | "ReplicationController" | "Pod" | (string & {});
  readonly namespace: string;
  readonly name: string;
  readonly want: number;
  /** The number of pods that the API reports as Ready. */
  readonly believedReady: number;
  /** The number of pods that are actually ready on their hosts. */
  readonly reallyReady: number;
  readonly images: readonly string[];
  /** The template's first container, with the kind of its preStop hook. */
  readonly container?: { readonly name: string; readonly preStop?: "sleep" | "other" };
  /** That container's other images, in earlier revisions. */
  readonly earlierImages?: readonly string[];
  /** The template's version; see `PodView.version`. */
  readonly version?: Version;
  readonly rollback?: Rollback;
  readonly pods: readonly string[];
  readonly replicaSets: readonly ReplicaSetView[];
  /** The rollout's bounds: the maximum number of pods, and the minimum number of available pods. */
  readonly maxTotal: number;
  readonly minAvailable: number;
  readonly progress: Progress;
  /** True while replicas of an earlier template remain. */
  readonly rolling: boolean;
  /** The limit that blocks the rollout, or "". */
  readonly blockedBy: RolloutBlocker | "";
  /** Set while a StatefulSet's next change waits for one of its pods. */
  readonly orderedWait?: OrderedWait;
  readonly system: boolean;
  /** An installed extension of the cluster, such as an ingress controller. The views do not turn to it unasked. */
  readonly isAddOn?: true;
  /** A system workload on which no other workload depends. */
  readonly unused?: true;
  readonly given?: WorkloadSettings;
  readonly autoscaler?: AutoscalerView;
  readonly budget?: BudgetView;
  /** A Job's `status.succeeded`. */
  readonly succeeded?: number;
  /** A Job's `status.failed`. */
  readonly failed?: number;
  /** The id of the CronJob that controls a Job. */
  readonly cronJob?: string;
  /** Set for a CronJob, whose own counts are 0. */
  readonly cron?: {
    readonly schedule: string;
    readonly activeJobs: number;
    /** The next scheduled time, as in `Scene.time`. Absent if there is none, as while it is suspended. */
    readonly nextRunAt?: number;
  };
  /** The number of a DaemonSet's pods on nodes that would not get a new one. */
  readonly misscheduled?: number;
  /** A Job's `spec.completions`. Without it, one pod that succeeds completes the Job. */
  readonly completions?: number;
}

/** A claim and its volume, drawn at the last pod's position until another pod uses it. */
export interface VolumeView {
  /** An ID derived from the claim, for example `Volume/default/data-db-0`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** Capacity, or the requested size while unbound: `1Gi`. */
  readonly size: string;
  readonly state: "waiting" | "attaching" | "used" | "free" | "lost";
  /** The volume's node ("" for none) and its pod's slot on that node (-1 for none). */
  readonly node: string;
  readonly slot: number;
  /** The UID of the pod that uses or waits for the volume, or "". */
  readonly pod: string;
  /** True for a node-local volume, which cannot move. */
  readonly tied: boolean;
  /** The event message that explains why the claim is unbound. */
  readonly why: string;
  /** Set if pods on several nodes use a folder of this path. Each node has its own, with its own files. */
  readonly folders?: readonly Pick<VolumeView, "node" | "slot" | "pod">[];
  /** The previous position, if the volume followed its pod to another machine. */
  readonly from?: { readonly node: string; readonly slot: number };
}
