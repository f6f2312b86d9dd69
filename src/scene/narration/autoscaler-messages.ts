/** The values of the captions about autoscalers. `name` is that of the workload. */
import type { ScalingCalculation } from "../../shared/contracts/autoscaling";

/** An autoscaler's part in the caption of a changed number of replicas. */
export interface OfAutoscaler {
  /** Set if the autoscaler made the change. */
  readonly calculation?: ScalingCalculation;
  /** Otherwise, what it will do about it. `min` and `max`: it restores that bound. */
  readonly override?: "min" | "max" | "certain" | "possible" | "disabled";
}

export interface AutoscalerMessages {
  /** `cpu` is the target, if utilization of the CPU is the only metric. */
  "autoscaler-set": {
    readonly name: string;
    readonly min: number;
    readonly max: number;
    readonly cpu?: number;
  };
  "autoscaler-gone": { readonly name: string };
  /** The autoscaler has measured a change of its inputs, and leaves the count as it is. */
  "autoscaler-keeps": {
    readonly name: string;
    readonly replicas: number;
    readonly keptBy: "fits" | "min" | "max" | "window" | "policy" | "failed" | "no-server";
    /** The direction of the change that the window or the policy holds back. */
    readonly way?: "up" | "down";
    readonly message?: string;
  };
}
