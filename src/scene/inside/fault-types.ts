import type { FaultName } from "../../shared/contracts/faults";

/** Faults that affect a running component. Frozen ones have a backlog instead; powered-off ones show nothing. */
export type ComponentFault =
  | Exclude<FaultName, "process-frozen" | "machine-frozen" | "zone-outage">
  | "slow-disk"
  | "slow-link"
  | "lossy-link";

/** Messages queued for a frozen process. */
export interface Backlog {
  readonly process: string;
  /** True if the whole machine is frozen, so that no messages arrive. */
  readonly isMachine: boolean;
  readonly since: number;
  /** The number of messages whose sender is still connected. */
  readonly unread: number;
  /** The first few message kinds, and the most frequent of the rest. */
  readonly kinds: readonly { readonly label: string; readonly count: number }[];
  /** Only for etcd members. */
  readonly revisionsBehind: number;
}
