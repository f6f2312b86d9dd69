/** The values of the beats that tell a rollout in free play. */
import type { FailureCause } from "../model/health";

export type HookChange = "added" | "removed";

interface OfRollout {
  readonly name: string;
  /** The label of the new version, unless the images stay the same. */
  readonly version?: string;
  /** The number of old pods that are ready. */
  readonly serving: number;
}

export interface RolloutMessages {
  "rollout-step": OfRollout & {
    /** `last`: one old pod is left, and must stay. `progress` only counts. */
    readonly phase: "start" | "ready" | "replace" | "stop" | "last" | "progress";
    /** The numbers of new pods that this step creates, and of old ones that it deletes. */
    readonly created: number;
    readonly deleted: number;
    /** The number of new pods that are ready. */
    readonly ready: number;
    readonly want: number;
  };
  "rollout-stuck": OfRollout & {
    /** `old-pod`: a StatefulSet waits for `pod`, which fails with an earlier template. */
    readonly failure: "crash" | "image" | "start" | "unschedulable" | "not-ready" | "old-pod";
    readonly pod?: string;
    /** The number of new pods that fail in this way. */
    readonly count: number;
    /** Kubernetes' own message about one of them, or "". */
    readonly message: string;
    /** The crashing pods count as ready while they run, so the rollout may go on. */
    readonly lacksProbe?: true;
    /** The progress deadline has passed. */
    readonly isOverdue?: true;
  };
}

/** The values that a closing beat has if it ends a rollout. */
export interface RolloutResult {
  readonly version?: string;
  readonly isRollback?: true;
  readonly hook?: HookChange;
  /** The users' requests that failed meanwhile. Absent if they do not use this workload. */
  readonly failed?: number;
  /** The cause of the last of them. */
  readonly cause?: FailureCause;
}
