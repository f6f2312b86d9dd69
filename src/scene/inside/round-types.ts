/** Types shared by the rounds of all components. */

export interface RoundHead {
  readonly id: number;
  readonly at: number;
  readonly subject: string;
  /** `broken`: the process exited during the round. */
  readonly state: "open" | "ended" | "broken";
}

/** A component's informer cache is missing writes that etcd has. */
export interface StaleCache {
  /** The time of the oldest missed write. */
  readonly since: number;
  readonly missed: number;
}
