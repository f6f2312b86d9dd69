/** Records a controller's sync of one key, for the inside view. */
import type { AddressDiff } from "../../shared/contracts/address-diff";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Process } from "../../machine/kernel/process";
import { Round } from "../../machine/kernel/round";
import type { Task } from "../../machine/kernel/task";
import type { Micros } from "../../machine/kernel/time";
import type { Phrase } from "./phrases";

/** A change delivered by a watch. `old` is undefined for an add, and `next` for a delete. */
export interface WatchChange {
  readonly def: ResourceDefinition;
  readonly old: ApiObject | undefined;
  readonly next: ApiObject | undefined;
}

/** A lookup in an informer's cache. */
export interface CacheRead {
  readonly def: ResourceDefinition;
  readonly key: string;
  readonly object: ApiObject | undefined;
  /** The informer's revision at the time. */
  readonly revision: string;
}

const LIMITS = { reads: 3, members: 24 };

export class SyncRound extends Round {
  /** The change that triggered the round; undefined for a timer. */
  change: WatchChange | undefined;
  /** The queue length and the key's consecutive failures; undefined for a loop without a queue. */
  queue: { readonly waiting: number; readonly retries: number } | undefined;
  readonly reads: CacheRead[] = [];
  /** The first few objects that belong to the synced object, such as its pods. */
  readonly members: ApiObject[] = [];
  memberCount: number | undefined;
  compared: { readonly want: Phrase; readonly have: Phrase; readonly action: Phrase } | undefined;
  /** For a Service: its ready addresses. */
  addresses: AddressDiff | undefined;
  /** For a node: the time since its last heartbeat, and the allowed time. */
  silence: { readonly age: Micros; readonly limit: Micros } | undefined;
  /** The requeue delay, if the sync failed. */
  retryAfter: Micros | undefined;

  /** Records only reads before the first API call, which show the cache that the sync started from. */
  read(read: CacheRead): void {
    const isNew = this.reads.every(({ def }) => def !== read.def);
    if (isNew && this.callCount === 0 && this.reads.length < LIMITS.reads) this.reads.push(read);
  }

  count(members: Iterable<ApiObject>, all: number): void {
    if (this.memberCount !== undefined) return;
    this.memberCount = all;
    for (const member of members) if (this.members.push(member) === LIMITS.members) break;
  }

  /** Records a decision. The first one with an action is kept. */
  compare(want: Phrase, have: Phrase, action: Phrase): void {
    if ((this.compared?.action ?? "nothing") === "nothing") this.compared = { want, have, action };
  }
}

/** Returns the current thread's round, or undefined if rounds are not recorded. */
export function syncRound({ kernel }: Process): SyncRound | undefined {
  const round = kernel.rounds?.current;
  return round instanceof SyncRound ? round : undefined;
}

/** Runs work that has no queue in a round. The round is kept only if the work writes something. */
export function* inRound<T>(process: Process, loop: string, key: string, work: Task<T>): Task<T> {
  const { rounds } = process.kernel;
  const round = rounds?.begin(new SyncRound(process, loop, key), true);
  const result = yield* work;
  rounds?.end(round);
  return result;
}
