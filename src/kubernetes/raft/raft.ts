import { assert } from "../../shared/assert";
import type { ProposeResult, RaftConfig, Restored } from "./config";
import { campaign, handleVoteRequest, recordVote, stepCandidate } from "./election";
import { stepFollower } from "./follower";
import { flushAppends, handleProposals, maybeCommit, stepLeader, tickLeader } from "./leader";
import { RaftLog } from "./log";
import { changeMembership, NO_MEMBERS } from "./membership";
import { Progress } from "./progress";
import { ReadQueue } from "./reads";
import type { Ready } from "./ready";
import type { ConfChange, Entry, Membership, Message, MessageType } from "./types";
import type { NodeId, Proposal, ReadState, Role, Snapshot } from "./types";
import { MessageFields, NO_ENTRIES, NONE } from "./types";

/** Shared empty array. Must not be mutated. */
const NO_MESSAGES: Message[] = [];
const NO_READS: readonly ReadState[] = [];

/**
 * A Raft member as a pure state machine: `tick`, `step` and `propose` in, `ready` out. It has no clock, disk or
 * network; see `Ready` for the host's responsibilities. Fields are public for the election, leader and follower
 * modules. Models etcd-io/raft: raft.go and rawnode.go.
 */
export class Raft {
  readonly id: NodeId;
  readonly config: RaftConfig;
  readonly log = new RaftLog();
  term = 0;
  vote: NodeId = NONE;
  role: Role = "follower";
  lead: NodeId = NONE;
  membership: Membership = NO_MEMBERS;
  /** Each member's progress, sorted by ID. Only meaningful on the leader. */
  progress: readonly Progress[] = [];
  /** Vote responses in the current campaign. */
  votes = new Map<NodeId, boolean>();
  /** The number of votes that elected this leader. */
  electedBy = 0;
  /** Ticks since the last election timeout or message from the leader. */
  electionElapsed = 0;
  heartbeatElapsed = 0;
  randomizedTimeout = 0;
  /** No further configuration change may be proposed before this index is applied. */
  pendingConfIndex = 0;
  /** The target of a leadership transfer in progress. */
  transferee: NodeId = NONE;
  readQueue = new ReadQueue();
  /** Reads that came before the leader committed anything in its term. */
  earlyReads: Message[] = [];
  /** A snapshot from the leader, not yet passed to the host. */
  incomingSnapshot: Snapshot | undefined;
  #messages: Message[] = NO_MESSAGES;
  #afterSync: Message[] = [];
  #reads: ReadState[] = [];
  #savedTerm = 0;
  #savedVote: NodeId = NONE;
  #savedCommit = 0;
  /** The durable term and vote, and those of each in-flight write. */
  #syncedTerm = 0;
  #syncedVote: NodeId = NONE;
  readonly #writes: { term: number; vote: NodeId }[] = [];

  constructor(config: RaftConfig, restored: Restored) {
    assert(config.id !== NONE, "a member needs an id");
    assert(config.electionTicks > config.heartbeatTicks, "electionTicks must exceed heartbeatTicks");
    this.id = config.id;
    this.config = config;
    const hard = restored.hardState;
    this.log.load(restored.snapshot, restored.entries, hard?.commit ?? 0);
    if (hard !== undefined) {
      this.term = this.#savedTerm = this.#syncedTerm = hard.term;
      this.vote = this.#savedVote = this.#syncedVote = hard.vote;
    }
    this.#savedCommit = this.log.committed;
    if (restored.snapshot !== undefined) this.#setMembership(restored.snapshot.membership);
    this.becomeFollower(this.term, NONE);
  }

  // ---- host API ----

  /** Advances the logical clock by one tick. */
  tick(): void {
    if (this.role === "leader") {
      tickLeader(this);
      return;
    }
    this.electionElapsed++;
    if (this.promotable && this.electionElapsed >= this.randomizedTimeout) {
      this.electionElapsed = 0;
      this.campaign();
    }
  }

  /**
   * The number of ticks that the host may skip: a follower's ticks only count toward its election timeout. After
   * skipping, call `slept` before anything else.
   */
  get restingTicks(): number {
    if (this.role !== "follower" || this.lead === NONE) return 1;
    return Math.max(1, this.randomizedTimeout - this.electionElapsed);
  }

  /** Accounts for ticks that the host skipped. */
  slept(ticks: number): void {
    this.electionElapsed += ticks;
  }

  /** Campaigns at once, as if the election timeout had passed. */
  campaign(): void {
    if (this.role === "leader" || !this.promotable || this.#confChangeUnapplied()) return;
    campaign(this, this.config.preVote ? "pre-vote" : "vote");
  }

  /** Handles a message from another member. */
  step(m: Message): void {
    if (m.term !== 0 && m.term !== this.term && !this.#stepOtherTerm(m)) return;
    if (m.type === "MsgVote" || m.type === "MsgPreVote") handleVoteRequest(this, m);
    else if (this.role === "leader") stepLeader(this, m);
    else if (this.role === "follower") stepFollower(this, m);
    else stepCandidate(this, m);
  }

  /** Proposes entries, all or none. A follower forwards them to its leader. */
  propose(proposals: readonly Proposal[]): ProposeResult {
    assert(proposals.length > 0, "nothing was proposed");
    if (this.role === "leader") return handleProposals(this, proposals);
    if (this.role !== "follower" || this.lead === NONE) return "no-leader";
    let quiet = true;
    const entries = proposals.map(({ kind, data, cause, quiet: q }): Entry => {
      quiet &&= q;
      return { term: 0, index: 0, kind, data, cause, quiet: q };
    });
    const m = new MessageFields("MsgProp", this.id, this.lead, 0);
    m.entries = entries;
    m.quiet = quiet;
    this.send(m);
    return "accepted";
  }

  /**
   * Requests the index that must be applied for a read starting now to be linearizable. The result arrives in
   * `Ready.reads` with the same `context`; it may be lost, so callers must retry. Returns false without a leader.
   */
  readIndex(context: number, quiet: boolean): boolean {
    if (this.lead === NONE) return false;
    const m = new MessageFields("MsgReadIndex", this.id, this.lead, 0);
    m.context = context;
    m.quiet = quiet;
    if (this.role === "leader") stepLeader(this, m);
    else this.send(m);
    return true;
  }

  /** Transfers leadership to a voter once it has caught up. Aborts after an election timeout. */
  transferLeadership(to: NodeId): void {
    if (this.lead === NONE) return;
    const m = new MessageFields("MsgTransferLeader", this.id, this.lead, 0);
    m.hint = to;
    if (this.role === "leader") stepLeader(this, m);
    else this.send(m);
  }

  /** Applies a committed configuration change and returns the new membership. */
  applyConfChange(change: ConfChange): Membership {
    this.#setMembership(changeMembership(this.membership, change));
    if (this.role !== "leader") return this.membership;
    if (!this.membership.voters.includes(this.id)) {
      this.becomeFollower(this.term, NONE);
      return this.membership;
    }
    // The quorum may be smaller than before.
    maybeCommit(this);
    for (const p of this.progress) p.appendDue = true;
    if (this.transferee !== NONE && !this.membership.voters.includes(this.transferee)) this.transferee = NONE;
    return this.membership;
  }

  /** Stores `data`, the state at the applied index, as the snapshot for lagging followers. */
  takeSnapshot(data: unknown): Snapshot {
    const index = this.log.applied;
    const snapshot = { index, term: this.log.term(index), membership: this.membership, data };
    this.log.snapshot = snapshot;
    return snapshot;
  }

  /** Drops the log up to `index`, which the newest snapshot must cover. */
  compact(index: number): void {
    this.log.compact(index);
  }

  /** Whether the host has pending work. */
  hasReady(): boolean {
    if (this.role === "leader") flushAppends(this);
    const { log } = this;
    return (
      this.#messages.length > 0 ||
      this.#afterSync.length > 0 ||
      log.offered < log.lastIndex ||
      log.applied < log.applicable ||
      this.incomingSnapshot !== undefined ||
      this.#reads.length > 0 ||
      this.#hardStateChanged()
    );
  }

  /** Returns and clears all pending work. */
  ready(): Ready {
    if (this.role === "leader") flushAppends(this);
    const { log } = this;
    const entries = log.offered < log.lastIndex ? log.takeUnwritten() : NO_ENTRIES;
    const snapshot = this.incomingSnapshot;
    const votesChanged = this.term !== this.#savedTerm || this.vote !== this.#savedVote;
    const hardState = this.#hardStateChanged()
      ? { term: this.term, vote: this.vote, commit: log.committed }
      : undefined;
    this.#savedTerm = this.term;
    this.#savedVote = this.vote;
    this.#savedCommit = log.committed;
    const sync = entries.length > 0 || snapshot !== undefined || votesChanged || this.#afterSync.length > 0;
    if (sync) {
      log.writeStarted();
      this.#writes.push({ term: this.term, vote: this.vote });
    }
    const messages = this.#messages;
    const afterSync = this.#afterSync;
    const reads = this.#reads;
    this.#messages = NO_MESSAGES;
    if (afterSync.length > 0) this.#afterSync = [];
    if (reads.length > 0) this.#reads = [];
    this.incomingSnapshot = undefined;
    return {
      hardState,
      entries,
      snapshot,
      messages,
      afterSync: afterSync.length > 0 ? afterSync : NO_MESSAGES,
      committed:
        snapshot === undefined && log.applied < log.applicable
          ? log.slice(log.applied + 1, log.applicable)
          : NO_ENTRIES,
      reads: reads.length > 0 ? reads : NO_READS,
      sync,
    };
  }

  /** Reports that the oldest `Ready` with `sync` set is durable. */
  persisted(): void {
    const write = this.#writes.shift();
    assert(write !== undefined, "no write is under way");
    this.log.writeDone();
    this.#syncedTerm = write.term;
    this.#syncedVote = write.vote;
    if (this.role === "candidate" && !this.votes.has(this.id) && this.#voteIsSynced()) {
      recordVote(this, this.id, true);
    } else if (this.role === "leader") {
      // The leader's own durable log counts toward the quorum like any follower's.
      const own = this.progressOf(this.id);
      if (own?.maybeUpdate(this.log.stable)) maybeCommit(this);
    }
  }

  /** Reports that entries up to `index` have been applied. */
  appliedTo(index: number): void {
    this.log.appliedTo(index);
  }

  // ---- internal API for the role modules ----

  /** Returns undefined for an unknown member. */
  progressOf(id: NodeId): Progress | undefined {
    for (const p of this.progress) if (p.id === id) return p;
    return undefined;
  }

  /** Whether this member may become leader. */
  get promotable(): boolean {
    const p = this.progressOf(this.id);
    return p !== undefined && !p.isLearner && this.incomingSnapshot === undefined;
  }

  send(m: Message): void {
    assert(m.to !== this.id, () => `${m.type} to oneself`);
    // Usually the only message. Pushing onto an empty array would allocate 16 extra slots.
    if (this.#messages.length === 0) this.#messages = [m];
    else this.#messages.push(m);
  }

  /** Sends a message after all pending state is durable, for votes and acknowledgments. */
  sendAfterSync(m: Message): void {
    assert(m.to !== this.id, () => `${m.type} to oneself`);
    this.#afterSync.push(m);
  }

  /** Whether the current term and all entries up to `index` are durable. */
  isDurable(index: number): boolean {
    return index <= this.log.stable && this.#syncedTerm === this.term && this.#afterSync.length === 0;
  }

  message(type: MessageType, to: NodeId): MessageFields {
    return new MessageFields(type, this.id, to, this.term);
  }

  addReadState(index: number, context: number): void {
    this.#reads.push({ index, context });
  }

  becomeFollower(term: number, lead: NodeId): void {
    this.#reset(term);
    this.role = "follower";
    this.lead = lead;
  }

  becomePreCandidate(): void {
    assert(this.role !== "leader", "impossible transition: leader → pre-candidate");
    // A pre-vote does not increment the term.
    this.votes = new Map();
    this.lead = NONE;
    this.role = "pre-candidate";
  }

  becomeCandidate(): void {
    assert(this.role !== "leader", "impossible transition: leader → candidate");
    this.#reset(this.term + 1);
    this.vote = this.id;
    this.role = "candidate";
  }

  becomeLeader(): void {
    assert(this.role === "candidate", () => `impossible transition: ${this.role} → leader`);
    this.electedBy = [...this.votes.values()].filter(Boolean).length;
    this.#reset(this.term);
    this.role = "leader";
    this.lead = this.id;
    const own = this.progressOf(this.id) as Progress;
    own.becomeReplicate();
    own.recentActive = true;
    // Inherited entries may include configuration changes, so wait until all are applied.
    this.pendingConfIndex = this.log.lastIndex;
    // Append an empty entry: older entries commit only with one from the current term (§5.4.2).
    this.appendAsLeader([{ kind: "normal", data: null, cause: 0, quiet: false }]);
  }

  /** Appends proposals to the leader's log. The next flush replicates them. */
  appendAsLeader(proposals: readonly Proposal[]): void {
    let index = this.log.lastIndex;
    const entries = proposals.map(({ kind, data, cause, quiet }): Entry => {
      index++;
      return { term: this.term, index, kind, data, cause, quiet };
    });
    this.log.append(entries);
    for (const p of this.progress) p.appendDue = true;
  }

  #reset(term: number): void {
    if (term !== this.term) {
      assert(term > this.term, () => `the term goes back from ${this.term} to ${term}`);
      this.term = term;
      this.vote = NONE;
    }
    this.lead = NONE;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.randomizedTimeout = this.config.electionTicks + this.config.random.below(this.config.electionTicks);
    this.transferee = NONE;
    this.votes = new Map();
    this.pendingConfIndex = 0;
    this.readQueue = new ReadQueue();
    this.earlyReads = [];
    this.progress = this.progress.map(({ id, isLearner }) => this.#newProgress(id, isLearner));
  }

  #newProgress(id: NodeId, isLearner: boolean): Progress {
    const window = id === this.id ? 1 : this.config.maxInflight;
    const p = new Progress(id, this.log.lastIndex + 1, isLearner, window);
    if (id === this.id) p.match = this.log.stable;
    return p;
  }

  #setMembership(membership: Membership): void {
    this.membership = membership;
    const all = [...membership.voters, ...membership.learners].sort((a, b) => a - b);
    this.progress = all.map((id) => {
      const isLearner = membership.learners.includes(id);
      const known = this.progressOf(id);
      if (known !== undefined && known.isLearner === isLearner) return known;
      const p = this.#newProgress(id, isLearner);
      if (known !== undefined) p.match = known.match;
      // Count it as active at the next quorum check, since it has had no time to respond.
      p.recentActive = true;
      return p;
    });
  }

  /** Restores the log and membership from a leader's snapshot. */
  restoreSnapshot(snapshot: Snapshot): void {
    this.log.restore(snapshot);
    this.incomingSnapshot = snapshot;
    this.#setMembership(snapshot.membership);
  }

  #hardStateChanged(): boolean {
    return (
      this.term !== this.#savedTerm ||
      this.vote !== this.#savedVote ||
      this.log.committed !== this.#savedCommit
    );
  }

  #voteIsSynced(): boolean {
    return this.#syncedTerm === this.term && this.#syncedVote === this.id;
  }

  #confChangeUnapplied(): boolean {
    for (let i = this.log.applied + 1; i <= this.log.committed; i++) {
      if (i >= this.log.firstIndex && this.log.entry(i).kind === "conf") return true;
    }
    return false;
  }

  /** Handles a message from a different term. Returns false if it needs no further processing. */
  #stepOtherTerm(m: Message): boolean {
    const isVote = m.type === "MsgVote" || m.type === "MsgPreVote";
    if (m.term > this.term) {
      const byTransfer = m.context === 1;
      const inLease =
        this.config.checkQuorum && this.lead !== NONE && this.electionElapsed < this.config.electionTicks;
      // Ignore vote requests while the leader is active (§6 of the paper, §4.2.3 of the thesis).
      if (isVote && inLease && !byTransfer) return false;
      // Requesting or granting a pre-vote for a higher term does not change the term.
      if (m.type === "MsgPreVote" || (m.type === "MsgPreVoteResp" && !m.reject)) return true;
      const fromLeader = m.type === "MsgApp" || m.type === "MsgHeartbeat" || m.type === "MsgSnap";
      this.becomeFollower(m.term, fromLeader ? m.from : NONE);
      return true;
    }
    const guarded = this.config.checkQuorum || this.config.preVote;
    if (guarded && (m.type === "MsgHeartbeat" || m.type === "MsgApp")) {
      // Notify the stale leader of the new term. Vote requests cannot, because the lease or pre-vote suppresses
      // them.
      this.send(this.message("MsgAppResp", m.from));
    } else if (m.type === "MsgPreVote") {
      const response = this.message("MsgPreVoteResp", m.from);
      response.reject = true;
      this.send(response);
    }
    return false;
  }
}
