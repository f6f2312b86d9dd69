import type { FaultName } from "../../shared/faults";

/** What is frozen has a backlog instead, and what has no power feels nothing. */
export type FeltFault =
  | Exclude<FaultName, "process-frozen" | "machine-frozen" | "zone-outage">
  | "slow-disk"
  | "slow-link"
  | "lossy-link";

/** What piles up before a frozen process. */
export interface Backlog {
  readonly process: string;
  /** Its whole machine is frozen, so nothing even arrives. */
  readonly isMachine: boolean;
  readonly since: number;
  /** Messages whose sender has not hung up. */
  readonly unread: number;
  /** The first few kinds of them, and the most frequent of the rest. */
  readonly kinds: readonly { readonly label: string; readonly count: number }[];
  /** Of a member of etcd. */
  readonly revisionsBehind: number;
}
