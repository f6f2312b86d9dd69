/** An active timer, drawn as a draining ring. */
export interface TimerView {
  /** The Kubernetes term: "node lease", "node-monitor-grace-period", "toleration", "crash-loop back-off", … */
  readonly name: string;
  /** The container's name, for a back-off timer. */
  readonly container?: string;
  readonly start: number;
  readonly end: number;
}

/** The timer for which a story waits. */
export type WaitReason =
  | "not-ready"
  | "eviction"
  | "lease"
  | "restart"
  | "pull"
  | "grace-period"
  | "pre-stop"
  | "probe"
  | "min-ready"
  | "progress-deadline"
  | "job-back-off"
  | "cron"
  | "drain"
  | "autoscaler"
  | "scale-up"
  | "scale-down"
  | "memory"
  | "kubelet";

/** A wait with a known end. One without a reason is skipped without a countdown. */
export interface Wait {
  readonly reason?: WaitReason | undefined;
  readonly end: number;
}
