/** Records the replication of one entry to all members, for the inside view. */
import { isRecord } from "../../shared/data/record";
import type { Process } from "../../machine/kernel/process";
import { Round } from "../../machine/kernel/round";
import type { Micros } from "../../machine/kernel/time";
import type { Entry } from "../raft/types";
import type { EtcdReply } from "./records";
import type { ReplicatedBody } from "./state-machine";

const rounds = new WeakMap<object, EntryRound>();

/** Starts at the member that receives the client's request. */
export class EntryRound extends Round {
  readonly body: ReplicatedBody;
  /** undefined until a leader has it in its log. */
  appended:
    | { readonly entry: Entry; readonly leader: string; readonly voters: number; readonly at: Micros }
    | undefined;
  /** The times at which each host appended, persisted and applied the entry. */
  readonly receivedAt = new Map<string, Micros>();
  readonly storedAt = new Map<string, Micros>();
  readonly appliedAt = new Map<string, Micros>();
  reply: EtcdReply | undefined;

  constructor(process: Process, subject: string, body: ReplicatedBody) {
    super(process, "", subject);
    this.body = body;
    rounds.set(body, this);
  }

  applied({ host, now }: Process, reply: EtcdReply): void {
    // A restarted member reapplies its log.
    if (!this.appliedAt.has(host.name)) this.appliedAt.set(host.name, now);
    this.reply ??= reply;
    this.endedAt ??= now;
  }
}

export function entryRound({ quiet, data }: Entry): EntryRound | undefined {
  return !quiet && isRecord(data) && isRecord(data["body"]) ? rounds.get(data["body"]) : undefined;
}

/** Records appended entries. The first member to append an entry is the leader. */
export function noteAppended({ host, now }: Process, entries: readonly Entry[], voters: number): void {
  for (const entry of entries) {
    const round = entryRound(entry);
    round?.receivedAt.set(host.name, now);
    if (round) round.appended ??= { entry, leader: host.name, voters, at: now };
  }
}

export function noteStored({ host, now }: Process, entries: readonly Entry[]): void {
  for (const entry of entries) entryRound(entry)?.storedAt.set(host.name, now);
}
