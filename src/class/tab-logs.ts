/**
 * Class logs shared between the windows of one browser. The leading window hosts them, and the others poll it every
 * second for missed entries, so windows can open, reload and close in any order.
 */
import { Connected } from "./connected";
import type { ClassEntry, DeskEntry, LogName, StudentEntry } from "./entry";
import { Refused } from "./kept-log";
import type { ClassLogs, Log } from "./log";
import { isPassing, Keeper, type Message } from "./tab-keeper";

const CHANNEL = "kubarium.class";
const ASK_MS = 1000;
/** Missed polls until the leader is considered gone. Not a timeout, because hidden windows poll rarely. */
const PATIENCE = 3;
/** Time for an existing leader to respond. Randomized to break ties between simultaneous candidates. */
const BEFORE_LEADING_MS = 200;

interface Reader {
  readonly log: LogName;
  readonly heard: (entry: unknown, number: number) => void;
  /** The leader that assigned the sequence numbers, and the last number read. */
  leader: number;
  last: number;
}

/** An append that the leader has not acknowledged. */
interface Adding {
  readonly message: Extract<Message, { t: "add" }>;
  readonly added: (number: number) => void;
  readonly failed: (error: Error) => void;
}

class TabLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = {
    append: (entry, after) => this.#lead(entry, after),
    read: (from, heard) => this.#read("class", from, heard as Reader["heard"]),
  };
  readonly students: Log<StudentEntry> = {
    append: (entry) => this.#add("students", entry),
    read: (from, heard) => this.#read("students", from, heard as Reader["heard"]),
  };
  readonly desk: Log<DeskEntry> = {
    append: (entry) => this.#add("desk", entry),
    read: (from, heard) => this.#read("desk", from, heard as Reader["heard"]),
  };

  #channel: BroadcastChannel | null = new BroadcastChannel(CHANNEL);
  readonly #timer = setInterval(() => this.#pulse(), ASK_MS);
  readonly #othersSpoke = new Promise<void>((resolve) => {
    setTimeout(resolve, BEFORE_LEADING_MS * (1 + Math.random()));
  });
  readonly #readers = new Set<Reader>();
  readonly #adding = new Map<string, Adding>();
  readonly #connected = new Connected();
  /** ID of the known leader; 0 for none. */
  #leader = 0;
  #unanswered = 0;
  /** Set while this window leads. */
  #keeper: Keeper | undefined;

  constructor() {
    if (this.#channel) this.#channel.onmessage = ({ data }: MessageEvent<Message>) => this.#hear(data);
    this.#ask();
  }

  onConnected(tell: (connected: boolean) => void): () => void {
    return this.#connected.listen(tell);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#channel?.close();
    this.#channel = null;
    this.#readers.clear();
    this.#keeper = undefined;
    this.#giveUp(() => true);
  }

  async #lead(entry: ClassEntry, after?: number): Promise<number> {
    if (this.#keeper === undefined) {
      const begins = entry.t === "begin" && after === undefined;
      if (begins) await this.#othersSpoke;
      if (!begins || this.#leader !== 0) throw new Refused("another window leads this class");
      this.#keeper ??= new Keeper((message) => this.#post(message));
      this.#follow(this.#keeper.leader);
    }
    return this.#keeper.logs.class.append(entry, after);
  }

  #add(log: LogName, entry: unknown): Promise<number> {
    return new Promise((added, failed) => {
      const message = { t: "add", id: `${Math.random()}`, log, entry } as const;
      this.#adding.set(message.id, { message, added, failed });
      if (this.#leader !== 0) this.#post(message);
      else this.#giveUp(isPassing);
    });
  }

  /** Rejects the matching appends as undeliverable. */
  #giveUp(which: (message: Adding["message"]) => boolean): void {
    for (const [id, { message, failed }] of this.#adding) {
      if (!which(message)) continue;
      this.#adding.delete(id);
      failed(new Error("no window leads a class"));
    }
  }

  #read(log: LogName, from: number, heard: Reader["heard"]): () => void {
    const reader = { log, heard, leader: from === 0 ? 0 : this.#leader, last: from };
    this.#readers.add(reader);
    this.#ask();
    return () => void this.#readers.delete(reader);
  }

  /** Broadcasts to all windows, including this one. */
  #post(message: Message): void {
    this.#channel?.postMessage(message);
    queueMicrotask(() => this.#hear(message));
  }

  #ask(): void {
    const from: Partial<Record<LogName, number>> = {};
    for (const { log, leader, last } of this.#readers)
      from[log] = Math.min(from[log] ?? Infinity, leader === this.#leader ? last : 0);
    this.#post({ t: "ask", leader: this.#leader, from });
  }

  #pulse(): void {
    if (this.#unanswered++ === PATIENCE) this.#follow(0);
    this.#ask();
  }

  #hear(message: Message): void {
    if (this.#channel === null) return;
    if (message.t === "ask") this.#keeper?.answer(message);
    else if (message.t === "add") void this.#keeper?.add(message);
    else if (message.t === "added") {
      this.#adding.get(message.id)?.added(message.number);
      this.#adding.delete(message.id);
    } else if (message.leader >= this.#leader) {
      // If two windows lead, the newer one wins.
      this.#follow(message.leader);
      if (message.t === "told") this.#tell(message);
    }
  }

  #follow(leader: number): void {
    if (leader !== 0) this.#unanswered = 0;
    if (leader === this.#leader) return;
    this.#leader = leader;
    if (this.#keeper?.leader !== leader) this.#keeper = undefined;
    // A new leader must not run actions that were sent to its predecessor.
    this.#giveUp(isPassing);
    if (leader !== 0) {
      this.#ask();
      for (const { message } of this.#adding.values()) this.#post(message);
    }
    this.#connected.set(leader !== 0);
  }

  #tell({ leader, log, from, to, entries }: Extract<Message, { t: "told" }>): void {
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
