/** View types for a controller that the user wrote. */
import type { ControllerCall, ControllerProblem } from "../../shared/contracts/controller";
import type { ControllerPicture, SyncView } from "./controller-types";

export interface ControllerStatus {
  /**
   * `starting`: until its caches have synced. `crashed`: its container has exited. `stopped`: its machine has no
   * power, or its Deployment has no replicas.
   */
  readonly state: "absent" | "starting" | "running" | "frozen" | "crashed" | "stopped";
  /** The pod's node and kubectl's STATUS column; "" without a pod. */
  readonly host: string;
  readonly podStatus: string;
  /** This and the following fields describe the pod's newest attempt. Undefined before the first. */
  readonly source: string | undefined;
  readonly kinds: readonly string[];
  readonly problem: ControllerProblem | undefined;
  readonly output: readonly {
    readonly at: number;
    readonly line: number | undefined;
    readonly text: string;
  }[];
}

export interface CallView extends ControllerCall {
  /** The number of calls merged into this row, all from the same line and with the same outcome. */
  readonly count: number;
  /** `spec.replicas` of the object that `get` returned. */
  readonly replicas: number | undefined;
}

export interface ReconcileView extends Pick<SyncView, "change" | "retryAfter"> {
  readonly key: string;
  readonly source: string;
  readonly pod: string;
  /** Set if the process has ended. `code`: its source has been replaced too. */
  readonly earlier: "attempt" | "code" | undefined;
  /** True if the key was enqueued because the process had just started. */
  readonly isInitial: boolean;
  readonly retries: number;
  readonly cached: readonly { readonly kind: string; readonly count: number }[];
  readonly calls: readonly CallView[];
  /** The number of calls omitted from `calls`. */
  readonly unlisted: number;
  /** The index of the row selected by `InsidePlace.call`. */
  readonly focus: number | undefined;
  /** `killed`: the process ended first, for a reason outside its code. */
  readonly outcome: "running" | "returned" | "threw" | "crashed" | "killed";
  readonly problem: ControllerProblem | undefined;
  readonly requeueAfter: number | undefined;
}

export interface ReconcileBrief extends Pick<ReconcileView, "outcome" | "pod"> {
  readonly id: number;
  readonly at: number;
  /** The number of successful writes. `method` is set if they all used the same one. */
  readonly writes: number;
  readonly method: ControllerCall["method"] | undefined;
  readonly hasFailedCall: boolean;
}

export interface CustomPicture extends Pick<ControllerPicture, "waiting" | "backoff"> {
  readonly kind: "custom";
  /** Undefined if a past time is shown. */
  readonly status: ControllerStatus | undefined;
  /** The number of processes that run now. */
  readonly replicas: number;
  readonly reconcile: ReconcileView | undefined;
  readonly rounds: readonly ReconcileBrief[];
  /** The controller keeps writing, so the view shows its newest write and narrates nothing. */
  readonly followsNewest: boolean;
}
