/** An active timer, drawn as a draining ring. */
export interface TimerView {
  /** The Kubernetes term: "node lease", "node-monitor-grace-period", "toleration", "crash-loop back-off", … */
  readonly name: string;
  /** The container's name, for a back-off timer. */
  readonly container?: string;
  readonly start: number;
  readonly end: number;
}
