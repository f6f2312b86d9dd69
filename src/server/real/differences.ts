/** Where the simulation answers otherwise than the record, and why it may. */

export interface Difference {
  readonly in: "stories" | "requests";
  /** Over the text of a difference, as a failing test prints it. */
  readonly pattern: RegExp;
  /** A feature gate, or another change, between the recorded version and ours; or words that stand in Help. */
  readonly reason: { readonly gate: string } | { readonly change: string } | { readonly help: string };
}

const IN_STORIES: readonly Difference[] = [];

/** These are about the generated requests. */
const IN_REQUESTS: readonly Difference[] = [];

export const DIFFERENCES: readonly Difference[] = [...IN_STORIES, ...IN_REQUESTS];
