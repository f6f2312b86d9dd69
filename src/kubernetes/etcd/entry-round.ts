/** Records the replication of one entry to all members, for the inside view. */
import { isRecord } from "../../shared/data/record";
import type { Process } from "../../machine/kernel/process";
import { Round } from "../../machine/kernel/round";
import type { Micros } from "../../machine/kernel/time";
import type { Entry } from "../raft/types";
import type { EtcdReply, Op } from "./records";
import type { ReplicatedBody } from "./state-machine";

/** A message between the members on two hosts. `forward` takes a write to the leader, and `ask` requests a vote. */
export interface SentMessage {
  readonly kind: "forward" | "append" | "vote-request" | "vote";
  readonly from: string;
  readonly to: string;
  readonly at: Micros;
  arrivedAt?: Micros;
}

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
  /** The round of the client's request. */
  readonly request: Round | undefined;
  /** The key's value in each host's store when the request arrived. */
  readonly before = new Map<string, unknown>();
  readonly messages: SentMessage[] = [];
  reply: EtcdReply | undefined;

  constructor(process: Process, request: Round | undefined, body: ReplicatedBody) {
    super(process, "", request?.subject ?? "");
    this.request = request;
    this.body = body;
    rounds.set(body, this);
  }

  get op(): Op | undefined {
    return this.body.method === "txn" ? this.body.success[0] : undefined;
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
