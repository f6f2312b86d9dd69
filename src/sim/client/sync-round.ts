/** One sync of one key by a controller, as those see it who look inside. */
import type { AddressDiff } from "../../shared/address-diff";
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Process } from "../kernel/process";
import { Round } from "../kernel/round";
import type { Task } from "../kernel/task";
import type { Micros } from "../kernel/time";
import type { Phrase } from "./phrases";

/** What a watch has brought: without `old` it is new, without `next` it is gone. */
export interface WatchChange {
  readonly def: ResourceDefinition;
  readonly old: ApiObject | undefined;
  readonly next: ApiObject | undefined;
}

/** What was sought in an informer. */
export interface CacheRead {
  readonly def: ResourceDefinition;
  readonly key: string;
  readonly object: ApiObject | undefined;
  /** How far that informer had come. */
  readonly revision: string;
}

const MOST = { reads: 3, members: 24 };

export class SyncRound extends Round {
  /** Why it began; undefined: its time had come. */
  change: WatchChange | undefined;
  /** Keys that waited behind it, and its failures in a row; undefined for a loop without a queue. */
  queue: { readonly waiting: number; readonly retries: number } | undefined;
  readonly reads: CacheRead[] = [];
  /** The first of what belongs to its object, such as pods. */
  readonly members: ApiObject[] = [];
  memberCount: number | undefined;
  compared: { readonly want: Phrase; readonly have: Phrase; readonly action: Phrase } | undefined;
  /** Of a Service: its ready addresses. */
  addresses: AddressDiff | undefined;
  /** Of a node: how long it has been silent, and how long it may be. */
  silence: { readonly age: Micros; readonly limit: Micros } | undefined;
  /** It failed, and comes back after so long. */
  retryAfter: Micros | undefined;

  /** Only what it reads before it asks anybody: that is the copy with which it began. */
  read(read: CacheRead): void {
    const isNew = this.reads.every(({ def }) => def !== read.def);
    if (isNew && this.callCount === 0 && this.reads.length < MOST.reads) this.reads.push(read);
  }

  count(members: Iterable<ApiObject>, all: number): void {
    if (this.memberCount !== undefined) return;
    this.memberCount = all;
    for (const member of members) if (this.members.push(member) === MOST.members) break;
  }

  /** Of several decisions the first one stays that does something. */
  compare(want: Phrase, have: Phrase, action: Phrase): void {
    if ((this.compared?.action ?? "nothing") === "nothing") this.compared = { want, have, action };
  }
}

/** The round that the running thread works on; undefined where none are noted. */
export function syncRound({ kernel }: Process): SyncRound | undefined {
  const round = kernel.rounds?.current;
  return round instanceof SyncRound ? round : undefined;
}

/** For work that no queue hands out. Its round is kept only if it writes something. */
export function* inRound<T>(process: Process, loop: string, key: string, work: Task<T>): Task<T> {
  const { rounds } = process.kernel;
  const round = rounds?.begin(new SyncRound(process, loop, key), true);
  const result = yield* work;
  rounds?.end(round);
  return result;
}
