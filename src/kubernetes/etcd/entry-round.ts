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

/** The times of an event on each host, oldest first. */
class HostTimes {
  readonly #times = new Map<string, [Micros, ...Micros[]]>();

  add(host: string, at: Micros): void {
    const earlier = this.#times.get(host);
    if (earlier) earlier.push(at);
    else this.#times.set(host, [at]);
  }

  first(host: string): Micros | undefined {
    return this.#times.get(host)?.[0];
  }

  firstOfEach(): readonly (readonly [host: string, at: Micros])[] {
    return Array.from(this.#times, ([host, [at]]) => [host, at]);
  }

  latestBy(host: string, time: Micros): Micros | undefined {
    return this.#times.get(host)?.findLast((at) => at <= time);
  }
}

/** Starts at the member that receives the client's request. */
export class EntryRound extends Round {
  readonly body: ReplicatedBody;
  /** undefined until a leader has it in its log. */
  appended:
    | { readonly entry: Entry; readonly leader: string; readonly voters: number; readonly at: Micros }
    | undefined;
  /** The times at which each host appended, persisted and applied the entry. These repeat if it loses the entry. */
  readonly receivedAt = new HostTimes();
  readonly storedAt = new HostTimes();
  readonly appliedAt = new HostTimes();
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
    this.appliedAt.add(host.name, now);
    this.reply ??= reply;
    this.endedAt ??= now;
  }
}

export function entryRound({ quiet, data }: Entry): EntryRound | undefined {
  return !quiet && isRecord(data) && isRecord(data["body"]) ? rounds.get(data["body"]) : undefined;
}
