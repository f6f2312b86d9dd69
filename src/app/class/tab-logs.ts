/**
 * Class logs shared between the windows of one browser. The leading window hosts them, and the others poll it every
 * second for missed entries, so windows can open, reload and close in any order.
 */
import { ConnectionState } from "./connection-state";
import type { ClassEntry, ConsoleEntry, LogName, StudentEntry } from "./entry";
import { AppendRefusedError } from "./memory-log";
import type { ClassLogs, Log } from "./log";
import { isTransientAppend, TabLeader, type TabMessage } from "./tab-leader";

const CHANNEL = "kubarium.class";
const POLL_MS = 1000;
/**
 * The leader is considered gone after this many missed polls. A timeout would not work, because hidden windows poll
 * rarely.
 */
const MAX_MISSED_POLLS = 3;
/** Time for an existing leader to respond. Randomized to break ties between simultaneous candidates. */
const ELECTION_DELAY_MS = 200;

interface Reader {
  readonly log: LogName;
  readonly heard: (entry: unknown, number: number) => void;
  /** The leader that assigned the sequence numbers, and the last number read. */
  leader: number;
  last: number;
}

/** An append that the leader has not acknowledged. */
interface PendingAppend {
  readonly message: Extract<TabMessage, { t: "add" }>;
  readonly added: (number: number) => void;
  readonly failed: (error: Error) => void;
}

class TabLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = {
    append: (entry, after) => this.#lead(entry, after),
    read: (from, listener) => this.#read("class", from, listener as Reader["heard"]),
  };
  readonly students: Log<StudentEntry> = {
    append: (entry) => this.#add("students", entry),
    read: (from, listener) => this.#read("students", from, listener as Reader["heard"]),
  };
  readonly desk: Log<ConsoleEntry> = {
    append: (entry) => this.#add("desk", entry),
    read: (from, listener) => this.#read("desk", from, listener as Reader["heard"]),
  };

  #channel: BroadcastChannel | null = new BroadcastChannel(CHANNEL);
  readonly #timer = setInterval(() => this.#tick(), POLL_MS);
  readonly #electionDelay = new Promise<void>((resolve) => {
    setTimeout(resolve, ELECTION_DELAY_MS * (1 + Math.random()));
  });
  readonly #readers = new Set<Reader>();
  readonly #pending = new Map<string, PendingAppend>();
  readonly #connected = new ConnectionState();
  /** ID of the known leader; 0 for none. */
  #leader = 0;
  #missedPolls = 0;
  /** Set while this window leads. */
  #localLeader: TabLeader | undefined;

  constructor() {
    if (this.#channel)
      this.#channel.onmessage = ({ data }: MessageEvent<TabMessage>) => this.#handleMessage(data);
    this.#poll();
  }

  onConnected(listener: (connected: boolean) => void): () => void {
    return this.#connected.listen(listener);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#channel?.close();
    this.#channel = null;
    this.#readers.clear();
    this.#localLeader = undefined;
    this.#rejectPending(() => true);
  }

  async #lead(entry: ClassEntry, after?: number): Promise<number> {
    if (this.#localLeader === undefined) {
      const begins = entry.t === "begin" && after === undefined;
      if (begins) await this.#electionDelay;
      if (!begins || this.#leader !== 0) throw new AppendRefusedError("another window leads this class");
      this.#localLeader ??= new TabLeader((message) => this.#post(message));
      this.#follow(this.#localLeader.leader);
    }
    return this.#localLeader.logs.class.append(entry, after);
  }

  #add(log: LogName, entry: unknown): Promise<number> {
    return new Promise((added, failed) => {
      const message = { t: "add", id: `${Math.random()}`, log, entry } as const;
      this.#pending.set(message.id, { message, added, failed });
      if (this.#leader !== 0) this.#post(message);
      else this.#rejectPending(isTransientAppend);
    });
  }

  /** Rejects the matching appends as undeliverable. */
  #rejectPending(which: (message: PendingAppend["message"]) => boolean): void {
    for (const [id, { message, failed }] of this.#pending) {
      if (!which(message)) continue;
      this.#pending.delete(id);
      failed(new Error("no window leads a class"));
    }
  }

  #read(log: LogName, from: number, listener: Reader["heard"]): () => void {
    const reader = { log, heard: listener, leader: from === 0 ? 0 : this.#leader, last: from };
    this.#readers.add(reader);
    this.#poll();
    return () => void this.#readers.delete(reader);
  }

  /** Broadcasts to all windows, including this one. */
  #post(message: TabMessage): void {
    this.#channel?.postMessage(message);
    queueMicrotask(() => this.#handleMessage(message));
  }

  #poll(): void {
    const from: Partial<Record<LogName, number>> = {};
    for (const { log, leader, last } of this.#readers)
      from[log] = Math.min(from[log] ?? Infinity, leader === this.#leader ? last : 0);
    this.#post({ t: "ask", leader: this.#leader, from });
  }

  #tick(): void {
    if (this.#missedPolls++ === MAX_MISSED_POLLS) this.#follow(0);
    this.#poll();
  }

  #handleMessage(message: TabMessage): void {
    if (this.#channel === null) return;
    if (message.t === "ask") this.#localLeader?.handlePoll(message);
    else if (message.t === "add") void this.#localLeader?.add(message);
    else if (message.t === "added") {
      this.#pending.get(message.id)?.added(message.number);
      this.#pending.delete(message.id);
    } else if (message.leader >= this.#leader) {
      // If two windows lead, the newer one wins.
      this.#follow(message.leader);
      if (message.t === "told") this.#deliver(message);
    }
  }

  #follow(leader: number): void {
    if (leader !== 0) this.#missedPolls = 0;
    if (leader === this.#leader) return;
    this.#leader = leader;
    if (this.#localLeader?.leader !== leader) this.#localLeader = undefined;
    // A new leader must not run actions that were sent to its predecessor.
    this.#rejectPending(isTransientAppend);
    if (leader !== 0) {
      this.#poll();
      for (const { message } of this.#pending.values()) this.#post(message);
    }
    this.#connected.set(leader !== 0);
  }

  #deliver({ leader, log, from, to, entries }: Extract<TabMessage, { t: "told" }>): void {
    for (const reader of this.#readers) {
      if (reader.log !== log) continue;
      // Earlier entries are missing; the next poll fetches them too.
      if (from > (reader.leader === leader ? reader.last : 0)) continue;
      if (reader.leader !== leader) Object.assign(reader, { leader, last: 0 });
      for (const { entry, number } of entries) {
        if (number <= reader.last || !this.#readers.has(reader)) continue;
        reader.last = number;
        reader.heard(entry, number);
      }
      reader.last = Math.max(reader.last, to);
    }
  }
}

export const openTabLogs = (): ClassLogs => new TabLogs();
