/**
 * Raft protocol types, all plain data. The host persists entries, hard state and snapshots, and transports messages.
 * Models etcd-io/raft: raftpb/raft.proto.
 */

/** A positive member ID, or `NONE`. */
export type NodeId = number;
export const NONE: NodeId = 0;

/** One slot of the replicated log. Immutable, and shared by reference between members. */
export interface Entry {
  readonly term: number;
  readonly index: number;
  readonly kind: EntryKind;
  /** The proposed payload: a `ConfChange` in a `conf` entry, or null in a new leader's empty entry. */
  readonly data: unknown;
  /** Opaque to the protocol: the host's tag for what caused the proposal. */
  readonly cause: number;
  /** Opaque to the protocol: the host's tag for background traffic such as heartbeats. */
  readonly quiet: boolean;
}

export type EntryKind = "normal" | "conf";

/** An entry to replicate. The leader assigns its term and index. */
export interface Proposal {
  readonly kind: EntryKind;
  readonly data: unknown;
  readonly cause: number;
  readonly quiet: boolean;
}

export type ConfChangeType = "add-voter" | "add-learner" | "remove";

/** A single-member configuration change. `add-voter` on a learner promotes it. */
export interface ConfChange {
  readonly type: ConfChangeType;
  readonly id: NodeId;
  /** Opaque to the protocol: the host's description of the member. */
  readonly context: unknown;
}

/** The voters and learners, each sorted by ID. */
export interface Membership {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** State that must be durable before a member responds. */
export interface HardState {
  readonly term: number;
  readonly vote: NodeId;
  /** Highest index known to be committed. Losing it is harmless: it is learned again. */
  readonly commit: number;
}

/** A snapshot of the state machine, which replaces the entries up to `index`. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly membership: Membership;
  readonly data: unknown;
}

export type MessageType =
  | "MsgProp"
  | "MsgApp"
  | "MsgAppResp"
  | "MsgHeartbeat"
  | "MsgHeartbeatResp"
  | "MsgPreVote"
  | "MsgPreVoteResp"
  | "MsgVote"
  | "MsgVoteResp"
  | "MsgSnap"
  | "MsgReadIndex"
  | "MsgReadIndexResp"
  | "MsgTransferLeader"
  | "MsgTimeoutNow";

/**
 * A message between two members. Every message has every field, so that all have one hidden class.
 *
 * | type | index | logTerm | commit | context | hint |
 * |---|---|---|---|---|---|
 * | MsgApp | entry before `entries` | its term | leader's commit | | |
 * | MsgAppResp | last matching index, or the rejected index | term at `hint` | | | where to try next |
 * | MsgHeartbeat(Resp) | | | commit index, capped at match | read round | |
 * | Msg(Pre)Vote | candidate's last index | its term | | 1 for a leadership transfer | |
 * | MsgReadIndex(Resp) | index to wait for | | | requester's tag | |
 * | MsgTransferLeader | | | | | transferee's ID |
 */
export class MessageFields {
  type: MessageType;
  from: NodeId;
  to: NodeId;
  /** The sender's term; 0 for MsgProp, MsgReadIndex and MsgTransferLeader. */
  term: number;
  index = 0;
  logTerm = 0;
  commit = 0;
  context = 0;
  hint = 0;
  reject = false;
  /** In MsgProp these have term and index 0. */
  entries = NO_ENTRIES;
  snapshot: Snapshot | null = null;
  /** The host's group tag, used to reject other groups' messages. Opaque to the protocol. */
  group = 0;
  /** True for heartbeats, and for appends whose new content is all quiet. */
  quiet = false;

  /** Other fields start at their zero values. The sender sets those that the type uses. */
  constructor(type: MessageType, from: NodeId, to: NodeId, term: number) {
    this.type = type;
    this.from = from;
    this.to = to;
    this.term = term;
  }
}

/** A message that was sent. */
export type Message = Readonly<MessageFields>;

export const NO_ENTRIES: readonly Entry[] = [];

/** Result of a linearizable read request: serve the read once `index` is applied. */
export interface ReadState {
  readonly index: number;
  /** The tag that the host gave to `readIndex`. */
  readonly context: number;
}

export type Role = "follower" | "pre-candidate" | "candidate" | "leader";

/** Integers from the host's seeded stream. */
export interface RandomSource {
  /** A uniform integer in [0, n). */
  below(n: number): number;
}

/**
 * Thrown when a leader contradicts the member's log, because a disk lost synced writes or data was deleted.
 * Corresponds to the panics in etcd-io/raft.
 */
export class RaftPanic extends Error {}
