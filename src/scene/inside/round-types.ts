/** What is said alike of the rounds of all components. */

export interface RoundHead {
  readonly id: number;
  readonly at: number;
  readonly subject: string;
  /** `broken`: its process ended before it did. */
  readonly state: "open" | "ended" | "broken";
}

/** A component's own copy lacks writes that etcd has. */
export interface StaleCopy {
  /** When the oldest of them was made. */
  readonly since: number;
  readonly missed: number;
}
