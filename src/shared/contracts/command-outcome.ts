/** The result of a command line or API request in the history. It is not saved, because a replay reproduces it. */
export interface CommandOutcome {
  /** The index of the command's history entry. */
  readonly entry: number;
  /** The time (µs) at which the command ended. */
  readonly at: number;
  /** A line's exit status. A request has 0 for a 2xx response, and otherwise 1. */
  readonly code: number;
}
