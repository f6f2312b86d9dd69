import { assert } from "../../shared/assert";
import type { NodeId } from "./types";

/**
 * - `probe`: the follower's match index is unknown; one append at a time.
 * - `replicate`: appends are pipelined, up to the window.
 * - `snapshot`: the follower needs compacted entries; appends pause until the snapshot arrives.
 */
export type ProgressState = "probe" | "replicate" | "snapshot";

/**
 * A member's replication progress, as tracked by the leader. Invariant: `match < next`. Models etcd-io/raft:
 * tracker/progress.go and inflights.go.
 */
export class Progress {
  readonly id: NodeId;
  /** Highest index known to be on the member's disk. */
  match = 0;
  /** The next index to send. */
  next: number;
  state: ProgressState = "probe";
  /** In `probe`: an append is in flight. */
  probeSent = false;
  /** In `snapshot`: the index of the in-flight snapshot. */
  pendingSnapshot = 0;
  /** In `snapshot`: ticks since it was sent. */
  snapshotTicks = 0;
  /** True if the member has responded since the last quorum check. */
  recentActive = false;
  readonly isLearner: boolean;
  /** An append is due at the next flush. `forceAppend` sends it even if empty. */
  appendDue = false;
  forceAppend = false;
  /** The highest commit index sent to the member. */
  sentCommit = 0;
  /** Highest read round that the member confirmed. */
  readRound = 0;
  /** Last indexes of the appends in flight, from `#head` on, oldest first. */
  readonly #window: number[] = [];
  #head = 0;
  readonly #windowSize: number;

  constructor(id: NodeId, next: number, isLearner: boolean, windowSize: number) {
    assert(windowSize > 0, "the window needs a place");
    this.id = id;
    this.next = next;
    this.isLearner = isLearner;
    this.#windowSize = windowSize;
  }

  get inFlight(): number {
    return this.#window.length - this.#head;
  }

  /** Whether appends to this member are paused. */
  get paused(): boolean {
    if (this.state === "probe") return this.probeSent;
    if (this.state === "replicate") return this.windowFull;
    return true;
  }

  /** Switches to `probe`, keeping only `match`. */
  becomeProbe(): void {
    // Probe after the pending snapshot, which the follower may already have.
    const behind = this.state === "snapshot" ? this.pendingSnapshot : 0;
    this.#reset("probe");
    this.next = Math.max(this.match, behind) + 1;
  }

  becomeReplicate(): void {
    this.#reset("replicate");
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.#reset("snapshot");
    this.pendingSnapshot = index;
    this.next = index + 1;
  }

  /** Records a sent append that ends at `lastIndex`. */
  sent(lastIndex: number, entries: number): void {
    if (this.state === "probe") {
      this.probeSent = true;
      return;
    }
    assert(this.state === "replicate", () => `an append was sent in state ${this.state}`);
    if (entries === 0) return;
    this.next = lastIndex + 1;
    assert(!this.windowFull, "the window is full");
    this.#window.push(lastIndex);
  }

  /** Advances `match` to `index`. Returns false if the acknowledgment is stale. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.probeSent = false;
    return true;
  }

  /** Frees the window up to `index`. */
  acknowledged(index: number): void {
    while (this.inFlight > 0 && (this.#window[this.#head] as number) <= index) this.freeOldest();
  }

  /** Frees one slot, so that a full window can advance after lost responses. */
  freeOldest(): void {
    if (this.inFlight === 0) return;
    this.#head++;
    if (this.#head < this.#windowSize && this.inFlight > 0) return;
    this.#window.splice(0, this.#head);
    this.#head = 0;
  }

  get windowFull(): boolean {
    return this.inFlight === this.#windowSize;
  }

  /**
   * Handles a rejected append after index `rejected`; the logs may match up to `hint`. Returns false if the
   * rejection is stale.
   */
  maybeDecrement(rejected: number, hint: number): boolean {
    if (this.state === "replicate") {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
      return true;
    }
    if (this.next - 1 !== rejected) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
    this.probeSent = false;
    return true;
  }

  #reset(state: ProgressState): void {
    this.state = state;
    this.probeSent = false;
    this.pendingSnapshot = 0;
    this.snapshotTicks = 0;
    this.#window.length = 0;
    this.#head = 0;
  }
}
