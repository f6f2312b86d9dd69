import { PORTS } from "../../shared/kubernetes/ports";
import { Future, type Waiter } from "../../machine/kernel/future";
import type { KernelEvent } from "../../machine/kernel/event-queue";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import type { Micros } from "../../machine/kernel/time";
import { DEFAULT_RAFT_CONFIG } from "../raft/config";
import { bootstrapEntries } from "../raft/membership";
import { Raft } from "../raft/raft";
import type { Ready } from "../raft/ready";
import type { ConfChange, Entry, Message, MessageFields, Proposal, Snapshot } from "../raft/types";
import { RaftPanic } from "../raft/types";
import { noteSpace } from "./alarms";
import { Backend } from "./backend";
import { ERR_DEADLINE, ERR_NO_LEADER } from "./client/wire";
import { ERR_STOPPED, ERR_TIMEOUT, ERR_TIMEOUT_LEADER_FAILED } from "./errors";
import { forceNewCluster } from "./force-new-cluster";
import { EXPIRY_CHECK } from "./lessor";
import { CATCH_UP_ENTRIES, DATA_DIR, ELECTION_TICKS, ELECTION_TIMEOUT, NO_LEADER_TICKS } from "./options";
import { REQUEST_TIMEOUT, SNAPSHOT_COUNT, TICK, type EtcdOptions } from "./options";
import { MemberLog, panicked } from "./member-log";
import { Proposals } from "./proposals";
import { ReadBarrier } from "./read-barrier";
import type { Exchange } from "../../machine/kernel/connection";
import type { EtcdError, EtcdReply, MemberInfo } from "./records";
import { founder, StateMachine } from "./state-machine";
import type { MemberChange, ReplicatedBody, ReplicatedRequest, StateImage } from "./state-machine";
import { Wal } from "./wal";
import { WatchHub } from "./watch-hub";
import { entryRound } from "./entry-round";
import { lazyMembership } from "./lazy-membership";
import { Peers } from "./peers";
import { RaftRecorder } from "./raft-recorder";

/** After the data directory is removed, the open WAL is still writable but creating a file fails. */
const DATA_GONE = "failed to save Raft snapshot: open snap: no such file or directory";

/**
 * One etcd member: connects Raft, the state machine, the disk and the network. All work runs in the event of a
 * message, a finished fsync or a tick, after which `pump` processes Raft's output. Models etcd:
 * server/etcdserver/server.go, raft.go.
 */
export class EtcdMember {
  readonly options: EtcdOptions;
  /** From the data directory, or from the options if there is no data. */
  readonly id: number;
  readonly process: Process;
  readonly raft: Raft;
  readonly state = new StateMachine();
  readonly watches = new WatchHub();
  readonly proposals = new Proposals();
  readonly backend: Backend;
  readonly reads: ReadBarrier;
  /** Settles when this member learns that it was removed. */
  readonly removed: Future<void>;
  readonly log: MemberLog;
  readonly peers: Peers;
  readonly #kernel: Kernel;
  readonly #wal: Wal;
  readonly #recorder: RaftRecorder | undefined;
  readonly #snapshotCount: number;
  /** In-flight `Ready` writes, oldest first. The current fsync covers the first `#covered`. */
  readonly #writes: Ready[] = [];
  #covered = 0;
  #syncing = false;
  #syncBegan: Micros = 0;
  #syncTook: Micros = 0;
  /** The index to trim the log to, once the pending local snapshot is durable. */
  #trimTo = 0;
  #trimAfterSync = 0;
  #snapshotIndex = 0;
  #lead = 0;
  #wasLeader = false;
  #proposedAt: Micros = 0;
  #leaderSince: Micros = 0;
  #ticksWithoutLeader = 0;
  #nextExpiryCheck: Micros = 0;
  /** The time of the last tick, including skipped ticks. */
  #tickedAt: Micros = 0;
  #nextTick: KernelEvent | undefined;
  readonly #revoking = new Set<number>();
  /** Allocated once, because it runs ten times a second. */
  readonly #tick: (member: EtcdMember) => void;
  readonly #afterSync: Waiter;

  constructor(process: Process, options: EtcdOptions, serveRead: (exchange: Exchange) => void) {
    this.process = process;
    this.options = options;
    this.#kernel = process.kernel;
    this.#tick = process.own(tickMember);
    this.#afterSync = { settled: process.own(() => this.#synced()) };
    this.removed = new Future(this.#kernel);
    this.#wal = new Wal(process.host.disk, options.dataDir ?? DATA_DIR, {
      member: options.id,
      cluster: options.initialState === "new" ? (options.cluster ?? 0) : 0,
    });
    this.id = this.#wal.owner.member;
    this.peers = new Peers(this);
    this.backend = new Backend(this.state.store, this.#wal.file, options.quotaBytes);
    this.#snapshotCount = options.snapshotCount ?? SNAPSHOT_COUNT;
    const fresh = !this.#wal.exists;
    const isFounder = fresh && options.initialState === "new";
    if (isFounder) this.#wal.bootstrap(bootstrapEntries(options.members.map(founder)));
    const isForced = options.forceNewCluster && !fresh;
    const restored = isForced ? forceNewCluster(this.#wal, options.name, process.ip) : this.#wal.recover();
    const random = this.#kernel.rng(`etcd/${options.name}`);
    this.raft = new Raft(
      { ...DEFAULT_RAFT_CONFIG, electionTicks: ELECTION_TICKS, id: this.id, random },
      restored,
    );
    this.#recorder = RaftRecorder.of(process, this.state, this.raft.log.lastIndex);
    this.log = new MemberLog(process, this.raft);
    this.log.starting(options.name, process.ip, options.dataDir ?? DATA_DIR, isFounder);
    if (!fresh) this.log.restarting(this.id, restored.hardState?.commit ?? 0, isForced);
    if (restored.snapshot !== undefined) {
      this.state.restore(restored.snapshot.data as StateImage);
      this.#snapshotIndex = restored.snapshot.index;
    }
    noteSpace(this);
    const serve = (exchange: Exchange, cause: number, quiet: boolean): void =>
      this.#kernel.withCause(cause, quiet, () => serveRead(exchange));
    this.reads = new ReadBarrier(this.raft, process.pid, serve, refuse, this.log);
  }

  /** Starts listening for peer messages and ticking. */
  *start(): Task {
    // After a process crash, the page cache may hold unsynced entries. Sync before acknowledging any.
    yield* this.#wal.sync();
    this.process.listenDatagrams(PORTS.etcdPeers.port, (m, { from }) =>
      this.#received(m as Message, from.ip),
    );
    this.#tickedAt = this.#kernel.now;
    this.pump();
    this.#scheduleTick();
  }

  /** Replicates a request. Responds once it is applied locally, or after `REQUEST_TIMEOUT`. */
  replicate(exchange: Exchange, body: ReplicatedBody): void {
    const { context, now } = this.#kernel;
    const deadline = now + REQUEST_TIMEOUT;
    const seq = this.proposals.open({ exchange, started: now, deadline, quiet: context.quiet });
    if (!context.quiet) this.#recorder?.proposed(body, exchange.call?.round);
    else if (this.#recorder) this.process.quietRounds++;
    this.#enqueue(body, seq, context.id, context.quiet);
  }

  /** Proposes a request without waiting for its result. */
  propose(body: ReplicatedBody): void {
    this.#enqueue(body, 0, this.#kernel.context.id, true);
  }

  /** Queues a linearizable read, which goes to `serveRead` once this member is up to date. */
  readLinearizable(exchange: Exchange): void {
    const { context, now } = this.#kernel;
    this.reads.add(exchange, now + REQUEST_TIMEOUT, context.id, context.quiet, now);
    this.pump();
  }

  /** A member's address, from the replicated state or else from the startup options. */
  memberById(id: number): MemberInfo | undefined {
    return this.state.members.get(id) ?? this.options.members.find((m) => m.id === id);
  }

  /** Processes Raft's `Ready` batches until none is left. Called after every event. */
  pump(): void {
    const { raft } = this;
    if (this.proposals.queued > 0) this.#flushProposals();
    while (!this.#stalled && raft.hasReady()) {
      const ready = raft.ready();
      this.#send(ready.messages);
      if (ready.snapshot !== undefined && !this.dataInPlace) {
        this.#panic(DATA_GONE);
        return;
      }
      this.#wal.write(ready);
      this.#recorder?.appended(ready, raft.membership.voters.length);
      if (ready.sync) {
        this.#writes.push(ready);
        if (!this.#syncing) this.#sync();
      }
      if (ready.snapshot !== undefined) this.#install(ready.snapshot);
      for (const entry of ready.committed) this.#apply(entry);
      if (ready.committed.length > 0 || ready.snapshot !== undefined) this.process.changed();
      for (const read of ready.reads) this.reads.onReadState(read);
      this.log.note(raft);
      this.#noteLeader();
      this.reads.advance(this.#kernel.now);
      if (raft.log.applied - this.#snapshotIndex < this.#snapshotCount) continue;
      if (!this.dataInPlace) {
        this.#panic(DATA_GONE);
        return;
      }
      this.#takeSnapshot();
    }
    const next = this.#nextTick;
    if (next !== undefined && next.at > this.#kernel.now + TICK && !this.#rests) {
      this.#kernel.cancel(next);
      this.#catchUp();
      this.#scheduleTick();
    }
  }

  /**
   * One loop ticks, sends and writes the log, so a long fsync delays heartbeats and reads (raft.go: start). Stalls of
   * up to one tick are not modeled.
   */
  get #stalled(): boolean {
    return this.#syncing && this.#kernel.now - this.#syncBegan > TICK;
  }

  get clusterId(): number {
    return this.#wal.owner.cluster;
  }

  get isLearner(): boolean {
    return this.memberById(this.id)?.learner ?? false;
  }

  get writeTime(): Micros {
    return this.proposals.writeTime(this.#kernel.now);
  }

  /** Identifies this member's data by reference. */
  get dataIdentity(): object {
    return this.#wal.file;
  }

  /** Whether the data is still in the configured directory. */
  get dataInPlace(): boolean {
    return this.#wal.inPlace;
  }

  #enqueue(body: ReplicatedBody, seq: number, cause: number, quiet: boolean): void {
    const data: ReplicatedRequest = { pid: this.process.pid, seq, body };
    this.proposals.push({ kind: "normal", data, cause, quiet }, seq);
    this.pump();
  }

  /**
   * Proposes the queued requests. The leader waits for a disk write in progress, so that requests arriving meanwhile
   * share the next append, fsync and messages (group commit).
   */
  #flushProposals(): void {
    const { raft } = this;
    if (raft.lead === 0 || (raft.role === "leader" && (this.#syncing || raft.transferee !== 0))) return;
    const batch = this.proposals.take();
    if (batch.length === 0) return;
    this.#proposedAt = this.#kernel.now;
    const result = raft.propose(batch);
    if (result === "accepted") return;
    for (const p of batch) {
      const { pid, seq } = p.data as ReplicatedRequest;
      const ours = pid === this.process.pid ? seq : 0;
      if (result === "removed")
        this.proposals.settle(ours, { ok: false, error: ERR_STOPPED }, this.#kernel.now);
      else this.proposals.push(p, ours);
    }
  }

  #received(m: Message, ip: string): void {
    // Drop messages with a mismatched cluster or member ID. Models etcd: rafthttp/http.go.
    const { cluster } = this.#wal.owner;
    if (m.to !== this.id || (m.group !== cluster && cluster !== 0)) return;
    if (!this.peers.accept(m, ip)) return;
    this.#recorder?.received(m);
    if (m.type === "MsgProp" && this.raft.role === "leader" && this.#syncing && isNormal(m.entries)) {
      for (const e of m.entries) this.proposals.push(e as Proposal, 0);
      return;
    }
    if (m.group !== cluster) this.#wal.joined(m.group);
    this.#catchUp();
    try {
      this.raft.step(m);
    } catch (e) {
      if (!(e instanceof RaftPanic)) throw e;
      this.#panic(e.message);
      return;
    }
    this.pump();
  }

  /** Exits the process like a Go panic. */
  #panic(message: string): void {
    panicked(this.process, message);
    this.process.kill({ code: 2, reason: "Error" });
  }

  #send(messages: readonly Message[]): void {
    for (const m of messages) {
      const to = this.peers.addressOf(m.to);
      (m as MessageFields).group = this.#wal.owner.cluster;
      if (to === undefined) continue;
      this.#recorder?.sent(m, to);
      this.process.send(to, PORTS.etcdPeers.port, m, m.quiet);
    }
  }

  /** Runs one fsync at a time. Concurrent writes are covered by the next one. */
  #sync(): void {
    this.#syncing = true;
    this.#syncBegan = this.#kernel.now;
    this.#covered = this.#writes.length;
    this.#trimAfterSync = this.#trimTo;
    this.#wal.sync().addWaiter(this.#afterSync);
  }

  #synced(): void {
    // An fsync can complete after its process has died.
    if (!this.process.alive) return;
    this.#syncTook = this.#kernel.now - this.#syncBegan;
    this.log.synced(this.#syncTook, this.raft);
    for (; this.#covered > 0; this.#covered--) {
      const ready = this.#writes.shift() as Ready;
      this.raft.persisted();
      this.#recorder?.stored(ready);
      this.#send(ready.afterSync);
    }
    if (this.#trimAfterSync > 0) {
      this.raft.compact(this.#trimAfterSync);
      this.#wal.trim(this.#trimAfterSync);
      if (this.#trimTo === this.#trimAfterSync) this.#trimTo = 0;
      this.#trimAfterSync = 0;
    }
    this.#syncing = false;
    // Flush queued proposals first, so that the next fsync covers them.
    this.pump();
    if (!this.#syncing && (this.#writes.length > 0 || this.#trimTo > 0)) this.#sync();
  }

  #apply(entry: Entry): void {
    if (entry.kind === "conf") this.#applyConf(entry);
    else if (entry.data !== null) this.#applyRequest(entry);
    this.raft.appliedTo(entry.index);
  }

  #applyRequest(entry: Entry): void {
    const { pid, seq, body } = entry.data as ReplicatedRequest;
    // Compaction does not shrink the file.
    if (body.method === "compact" && this.backend.file.size > 0) this.backend.measure();
    const { alarms } = this.state;
    const { reply, events } = this.state.apply(body, this.#kernel.now);
    if (body.method === "alarm") {
      if (entry.index > this.backend.file.reportedIndex) this.log.alarms(alarms, this.state.alarms);
      noteSpace(this, entry.index);
    }
    if (this.#kernel.rounds) entryRound(entry)?.applied(this.process, reply);
    if (body.method === "leaseRevoke") this.#revoking.delete(body.lease);
    if (body.method === "compact" && reply.ok) this.log.compacted(body.revision);
    const waits = pid === this.process.pid && seq > 0;
    if (!waits && (events.length === 0 || this.watches.size === 0)) return;
    this.#kernel.withCause(entry.cause, entry.quiet, () => {
      if (events.length > 0) this.watches.dispatch(this.state.store.revision, events);
      if (!waits) return;
      const took = this.proposals.settle(seq, reply, this.#kernel.now);
      // Count only local disk latency: a database commit takes two fsyncs.
      this.log.served(body, Math.min(took, 2 * this.#syncTook));
    });
  }

  #applyConf(entry: Entry): void {
    const change = entry.data as ConfChange;
    const { pid, seq, member } = change.context as MemberChange;
    const error = seq > 0 && lazyMembership.get().validateChange(this, change);
    if (!error && change.type === "remove" && change.id === this.id) this.peers.prepareRemoval();
    if (!error) this.raft.applyConfChange(change);
    const reply: EtcdReply = error ? { ok: false, error } : this.state.applyMember(change);
    if (reply.ok) this.log.changed(change.type, this.id, member);
    if (this.#wasLeader) this.#recorder?.recordVoters();
    if (pid === this.process.pid && seq > 0)
      this.#kernel.withCause(entry.cause, entry.quiet, () =>
        this.proposals.settle(seq, reply, this.#kernel.now),
      );
    if (change.type === "remove") noteSpace(this, entry.index);
    if (change.type === "remove" && change.id === this.id) this.removed.resolve();
  }

  /** Replaces the local state with a snapshot from the leader. */
  #install(snapshot: Snapshot): void {
    const before = this.state.store.revision;
    this.state.restore(snapshot.data as StateImage);
    this.#snapshotIndex = snapshot.index;
    this.#trimTo = this.#trimAfterSync = 0;
    this.raft.appliedTo(snapshot.index);
    noteSpace(this);
    this.watches.resync(before, this.state.store);
  }

  #takeSnapshot(): void {
    const { raft } = this;
    const snapshot = raft.takeSnapshot(this.state.image());
    this.#snapshotIndex = snapshot.index;
    this.#wal.writeSnapshot(snapshot);
    this.#trimTo = Math.max(0, snapshot.index - (this.options.catchUpEntries ?? CATCH_UP_ENTRIES));
    if (!this.#syncing) this.#sync();
  }

  #noteLeader(): void {
    const { raft } = this;
    const now = this.#kernel.now;
    const isLeader = raft.role === "leader";
    if (isLeader !== this.#wasLeader) {
      this.#wasLeader = isLeader;
      this.#revoking.clear();
      if (isLeader) {
        this.#recorder?.elected();
        this.state.lessor.promote(now, ELECTION_TIMEOUT);
        const { term, electedBy: votes, membership } = raft;
        const members = membership.voters.length;
        this.process.fact("raft-leader", this.options.name, { member: this.id, term, votes, members });
      } else this.state.lessor.demote();
    }
    if (raft.lead === this.#lead) return;
    this.#lead = raft.lead;
    if (raft.lead === 0) return;
    this.#leaderSince = now;
    this.#ticksWithoutLeader = 0;
    this.reads.leaderChanged(now);
    this.#flushProposals();
  }

  /** Whether ticks would only advance the election timer. */
  get #rests(): boolean {
    const { raft } = this;
    return raft.restingTicks > 1 && this.reads.size === 0 && this.proposals.pending === 0;
  }

  /** An idle follower skips ticks until its election timeout, which heartbeats keep resetting. */
  #scheduleTick(): void {
    const ticks = this.#rests ? this.raft.restingTicks : 1;
    const delay = this.#tickedAt + ticks * TICK - this.#kernel.now;
    this.#nextTick = this.#kernel.schedule(delay, this.#tick, this as EtcdMember, true);
  }

  /** Feeds Raft the ticks skipped while sleeping. */
  #catchUp(): void {
    // Exclude a tick due at this instant, which has yet to fire.
    const ticks = Math.floor((this.#kernel.now - this.#tickedAt - 1) / TICK);
    if (ticks <= 0) return;
    this.#tickedAt += ticks * TICK;
    this.raft.slept(ticks);
  }

  /** Called by the clock. */
  tick(): void {
    const now = this.#kernel.now;
    this.#nextTick = undefined;
    this.#catchUp();
    this.#tickedAt = now;
    if (!this.#stalled) this.raft.tick();
    this.reads.tick(now);
    this.peers.tick(now);
    for (const request of this.proposals.expired(now)) {
      const { exchange, started, quiet } = request;
      refuse(exchange, this.#timeoutError(started), quiet);
    }
    if (this.raft.lead === 0) this.#noteNoLeader();
    if (this.raft.role === "leader" && now >= this.#nextExpiryCheck) this.#revokeExpired(now);
    this.pump();
    this.#scheduleTick();
  }

  #noteNoLeader(): void {
    this.#ticksWithoutLeader++;
    if (this.#ticksWithoutLeader === NO_LEADER_TICKS) {
      this.watches.cancelRequiringLeader(this.state.store.revision, ERR_NO_LEADER);
    }
  }

  /** Proposes revoking expired leases, so that all members delete their keys at the same revision. */
  #revokeExpired(now: Micros): void {
    this.#nextExpiryCheck = now + EXPIRY_CHECK;
    for (const lease of this.state.lessor.expired(now)) {
      if (this.#revoking.has(lease)) continue;
      this.#revoking.add(lease);
      this.propose({ method: "leaseRevoke", lease });
    }
  }

  /** Models etcd: v3_server.go (parseProposeCtxErr). */
  #timeoutError(started: Micros): EtcdError {
    // There was no leader during the request, so it never reached a log.
    if (this.raft.lead === 0 && started > this.#proposedAt) return ERR_DEADLINE;
    const lostAt = this.#leaderSince - 2 * ELECTION_TIMEOUT;
    return started > lostAt && started < this.#leaderSince ? ERR_TIMEOUT_LEADER_FAILED : ERR_TIMEOUT;
  }
}

function tickMember(member: EtcdMember): void {
  if (member.process.alive) member.tick();
}

function refuse(exchange: Exchange, error: EtcdError, quiet: boolean): void {
  exchange.respond({ ok: false, error }, quiet);
}

function isNormal(entries: readonly Entry[]): boolean {
  return entries.every((e) => e.kind === "normal");
}
