import type { Micros } from "../../machine/kernel/time";
import type { EtcdMember } from "./member";
import { DATA_DIR } from "./options";
import type { KeyValue, MemberInfo, WatchEvent } from "./records";
import { prefixRange } from "./records";

/** A member's Raft role. A learner is a non-voting follower. */
export type EtcdRole = "leader" | "follower" | "candidate" | "pre-candidate" | "learner";

/** A start with other data than the machine's previous member had. */
interface Replacement {
  readonly at: Micros;
  readonly isEmpty: boolean;
}

/** The member that last started on each machine. */
const lastViews = new WeakMap<object, EtcdView>();

/** etcd state exposed to read models (`process.view`). Simulated components must not use it. */
export class EtcdView {
  readonly kind = "etcd";
  /** Set if this data has replaced other data on the machine. */
  readonly replacement: Replacement | undefined;
  readonly #member: EtcdMember;

  constructor(member: EtcdMember) {
    this.#member = member;
    const { host, now: at } = member.process;
    const last = lastViews.get(host);
    const isEmpty = this.revision <= 1 && this.appended <= member.options.members.length;
    this.replacement = last && (last.sharesData(this) ? last.replacement : { at, isEmpty });
    lastViews.set(host, this);
  }

  /** The data directory on the machine. */
  get dataDir(): string {
    return this.#member.options.dataDir ?? DATA_DIR;
  }

  get id(): number {
    return this.#member.id;
  }

  get clusterId(): number {
    return this.#member.clusterId;
  }

  /** True if the process has exited and its data directory was removed. */
  get lost(): boolean {
    return !this.#member.process.alive && !this.#member.dataInPlace;
  }

  /** Whether two views, such as those before and after a restart, use the same data. */
  sharesData(other: EtcdView): boolean {
    return this.#member.dataIdentity === other.#member.dataIdentity;
  }

  get term(): number {
    return this.#member.raft.term;
  }

  get role(): EtcdRole {
    return this.#member.isLearner ? "learner" : this.#member.raft.role;
  }

  /** Voters and learners, as this member knows them. An unstarted member has no name. */
  get members(): readonly MemberInfo[] {
    return this.#member.state.memberList();
  }

  /** The IDs of the voting members. */
  get voters(): readonly number[] {
    return this.#member.raft.membership.voters;
  }

  /** Id of the leader it follows; 0 for none. */
  get leader(): number {
    return this.#member.raft.lead;
  }

  get commit(): number {
    return this.#member.raft.log.committed;
  }

  /** Index of the last entry in its log. */
  get appended(): number {
    return this.#member.raft.log.lastIndex;
  }

  /** Index of the last entry on its disk. */
  get durable(): number {
    return this.#member.raft.log.stable;
  }

  get applied(): number {
    return this.#member.raft.log.applied;
  }

  /** The current latency of writes through this member. */
  get writeTime(): Micros {
    return this.#member.writeTime;
  }

  get revision(): number {
    return this.#member.state.store.revision;
  }

  /** The oldest revision whose changes are kept. */
  get compactRevision(): number {
    return this.#member.state.store.compactRevision;
  }

  /** Open watches. */
  get watches(): number {
    return this.#member.watches.size;
  }

  /** The current number of keys. */
  get keys(): number {
    return this.#member.state.store.size;
  }

  /** The newest entries, oldest first. */
  log(limit: number): { readonly index: number; readonly term: number; readonly committed: boolean }[] {
    const { log } = this.#member.raft;
    const out = [];
    for (let i = Math.max(log.firstIndex, log.lastIndex - limit + 1); i <= log.lastIndex; i++) {
      out.push({ index: i, term: log.term(i), committed: i <= log.committed });
    }
    return out;
  }

  /** Returns the keys with a prefix from this member's local state, sorted. */
  list(prefix: string): readonly KeyValue[] {
    const result = this.#member.state.store.range(prefixRange(prefix));
    return result.ok ? result.value.kvs : [];
  }

  /** All changes from `revision` on, oldest first; undefined when they are compacted away. */
  changesSince(revision: number): readonly WatchEvent[] | undefined {
    const result = this.#member.state.store.changesSince(prefixRange("/"), revision);
    return result.ok ? result.value : undefined;
  }

  /** Term of an entry that is still in the log; undefined when it is compacted away or not there. */
  termAt(index: number): number | undefined {
    const { log } = this.#member.raft;
    return index < log.firstIndex || index > log.lastIndex ? undefined : log.term(index);
  }

  get(key: string): KeyValue | undefined {
    return this.#member.state.store.get(key);
  }
}
