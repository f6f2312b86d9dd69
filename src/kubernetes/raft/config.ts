import type { Entry, HardState, NodeId, RandomSource, Snapshot } from "./types";

export interface RaftConfig {
  readonly id: NodeId;
  /** Ticks without a leader before a member campaigns: uniform in [electionTicks, 2 × electionTicks − 1]. */
  readonly electionTicks: number;
  /** Ticks between a leader's heartbeats; about a tenth of `electionTicks`. */
  readonly heartbeatTicks: number;
  /** Check that an election can be won before incrementing the term. */
  readonly preVote: boolean;
  /** A leader without an active quorum steps down, and a follower with an active leader grants no votes. */
  readonly checkQuorum: boolean;
  /** The maximum number of entries per append. */
  readonly maxAppendEntries: number;
  /** The maximum number of in-flight appends per follower. */
  readonly maxInflight: number;
  readonly random: RandomSource;
}

/** etcd's settings with its default tick of 100 ms. Models etcd: server/embed/config.go, etcdserver/raft.go. */
export const DEFAULT_RAFT_CONFIG = {
  electionTicks: 10,
  heartbeatTicks: 1,
  preVote: true,
  checkQuorum: true,
  maxAppendEntries: 1024,
  maxInflight: 512,
} as const;

/** The state recovered from disk at startup. A founding member has `bootstrapEntries`, all committed. */
export interface Restored {
  readonly hardState: HardState | undefined;
  readonly snapshot: Snapshot | undefined;
  readonly entries: readonly Entry[];
}

/** Whether a proposal was accepted, or why it was dropped. An accepted proposal may still fail to commit. */
export type ProposeResult = "accepted" | "no-leader" | "transferring" | "removed" | "conf-change-pending";
