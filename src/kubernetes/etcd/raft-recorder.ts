/** Records a member's messages, elections and log for read models. Like a round, this is in no hash. */
import type { Round } from "../../machine/kernel/round";
import type { RoundLog } from "../../machine/kernel/round-log";
import type { Micros } from "../../machine/kernel/time";
import type { Ready } from "../raft/ready";
import type { Message } from "../raft/types";
import { EntryRound, entryRound, type SentMessage } from "./entry-round";
import type { ReplicatedBody, StateMachine } from "./state-machine";
import type { Process } from "../../machine/kernel/process";

/** One attempt of a member to get votes or pre-votes. */
interface Campaign {
  readonly candidate: string;
  readonly isPreVote: boolean;
  readonly at: Micros;
  readonly messages: SentMessage[];
  wonAt?: Micros;
}

/** A member's log ends at `index`, because it has restarted, dropped entries, or installed a snapshot. */
interface LogReset {
  readonly host: string;
  readonly at: Micros;
  readonly index: number;
  readonly snapshot: SentMessage | undefined;
}

export interface RaftHistory {
  readonly campaigns: Campaign[];
  readonly resets: LogReset[];
  /** The hosts of the voting members, as a leader has applied them. */
  readonly memberships: { readonly at: Micros; readonly voters: readonly string[] }[];
  /** The state of each host's newest member, which may have exited. */
  readonly states: Map<string, StateMachine>;
}

const MAX_RECORDS = 1000;
const MAX_MESSAGES = 64;

const histories = new WeakMap<RoundLog, RaftHistory>();
const inFlight = new WeakMap<Message, SentMessage>();

export function raftHistoryOf(log: RoundLog): RaftHistory {
  const history = histories.get(log) ?? { campaigns: [], resets: [], memberships: [], states: new Map() };
  histories.set(log, history);
  return history;
}

function keep<T>(list: T[], item: T, max = MAX_RECORDS): void {
  if (list.push(item) > max) list.shift();
}

const KINDS: Partial<Record<Message["type"], SentMessage["kind"]>> = {
  MsgProp: "forward",
  MsgApp: "append",
  MsgSnap: "append",
  MsgPreVote: "vote-request",
  MsgVote: "vote-request",
  MsgPreVoteResp: "vote",
  MsgVoteResp: "vote",
};

export class RaftRecorder {
  readonly #log: RoundLog;
  readonly #history: RaftHistory;
  readonly #process: Process;
  readonly #host: string;
  readonly #state: StateMachine;
  #lastIndex = 0;
  #snapshot: SentMessage | undefined;

  /** Undefined if the cluster records no rounds. */
  static of(process: Process, state: StateMachine, lastIndex: number): RaftRecorder | undefined {
    const { rounds } = process.kernel;
    return rounds && new RaftRecorder(rounds, process, state, lastIndex);
  }

  constructor(log: RoundLog, process: Process, state: StateMachine, lastIndex: number) {
    this.#log = log;
    this.#history = raftHistoryOf(log);
    this.#process = process;
    this.#host = process.host.name;
    this.#state = state;
    this.#history.states.set(this.#host, state);
    this.#reset(lastIndex);
  }

  proposed(body: ReplicatedBody, request: Round | undefined): void {
    const round = this.#log.keep(new EntryRound(this.#process, request, body));
    const key = round.op?.key;
    if (key === undefined) return;
    for (const [host, { store }] of this.#history.states) round.before.set(host, store.get(key)?.value);
  }

  sent(m: Message, ip: string): void {
    const kind = KINDS[m.type];
    if (!kind || m.reject || (m.type === "MsgApp" && m.entries.every(({ quiet }) => quiet))) return;
    const { now: at, kernel } = this.#process;
    const to = kernel.network.hostOf(ip)?.name ?? "";
    const message: SentMessage = { kind, from: this.#host, to, at };
    inFlight.set(m, message);
    for (const entry of m.entries) keep(entryRound(entry)?.messages ?? [], message, MAX_MESSAGES);
    if (kind !== "vote-request" && kind !== "vote") return;
    const isPreVote = m.type === "MsgPreVote" || m.type === "MsgPreVoteResp";
    const candidate = kind === "vote-request" ? this.#host : to;
    const campaign = this.#campaignOf(candidate, isPreVote);
    if (kind === "vote" || campaign?.at === at) campaign?.messages.push(message);
    else keep(this.#history.campaigns, { candidate, isPreVote, at, messages: [message] });
  }

  received(m: Message): void {
    const message = inFlight.get(m);
    if (message) message.arrivedAt ??= this.#process.now;
    if (m.type === "MsgSnap") this.#snapshot = message;
  }

  /** The first member to append an entry is the leader. */
  appended({ entries, snapshot }: Ready, voters: number): void {
    const { now } = this.#process;
    if (snapshot) this.#reset(snapshot.index, this.#snapshot);
    for (const entry of entries) {
      if (entry.index <= this.#lastIndex) this.#reset(entry.index - 1);
      this.#lastIndex = entry.index;
      const round = entryRound(entry);
      round?.receivedAt.add(this.#host, now);
      if (round) round.appended ??= { entry, leader: this.#host, voters, at: now };
    }
  }

  stored({ entries }: Ready): void {
    for (const entry of entries) entryRound(entry)?.storedAt.add(this.#host, this.#process.now);
  }

  elected(): void {
    const campaign = this.#campaignOf(this.#host, false);
    if (campaign) campaign.wonAt ??= this.#process.now;
    this.recordVoters();
  }

  /** Only for a leader, since a member that replays its log passes through earlier memberships. */
  recordVoters(): void {
    const { now: at, kernel } = this.#process;
    const voters = this.#state
      .memberList()
      .flatMap(({ ip, learner }) => (learner ? [] : (kernel.network.hostOf(ip)?.name ?? ip)));
    keep(this.#history.memberships, { at, voters });
  }

  #campaignOf(candidate: string, isPreVote: boolean): Campaign | undefined {
    return this.#history.campaigns.findLast(
      (one) => one.candidate === candidate && one.isPreVote === isPreVote,
    );
  }

  #reset(index: number, snapshot?: SentMessage): void {
    this.#lastIndex = index;
    keep(this.#history.resets, { host: this.#host, at: this.#process.now, index, snapshot });
  }
}
