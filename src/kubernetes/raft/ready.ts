import type { Entry, HardState, Message, ReadState, Snapshot } from "./types";

/**
 * A member's pending work. For each `Ready`, the host must, in order:
 *
 * 1. Send `messages` (a leader replicates in parallel with its own disk write).
 * 2. Write `snapshot`, `entries` (replacing the log from their first index) and `hardState`.
 *    If `sync` is set, make them durable, call `persisted()` and send `afterSync`.
 *    Several writes may be in flight, but must be reported in order.
 * 3. Apply `snapshot`, then `committed` (calling `applyConfChange` for conf entries),
 *    and call `appliedTo` before taking the next `Ready`.
 * 4. Serve `reads` once their index is applied.
 *
 * Models etcd-io/raft: node.go (Ready), with asynchronous storage writes.
 */
export interface Ready {
  /** Set when term, vote or commit changed. */
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
  /** A snapshot from the leader: replaces the state machine's content and the log. */
  readonly snapshot: Snapshot | undefined;
  readonly messages: readonly Message[];
  readonly afterSync: readonly Message[];
  readonly committed: readonly Entry[];
  readonly reads: readonly ReadState[];
  readonly sync: boolean;
}
