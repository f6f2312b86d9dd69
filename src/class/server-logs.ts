/** WebSocket client for the logs on the class server that served this page. */
import { Connected } from "./connected";
import { REPLACED, type ClassEntry, type DeskEntry, type LogName, type StudentEntry } from "./entry";
import { Refused, type Replaces } from "./kept-log";
import type { ClassLogs, Log } from "./log";
import { BEAT_MS, LOG_PATH, LOG_PROTOCOL, type ToPage, type ToServer } from "./wire";

/** Initial and maximum retry delay. */
const RETRY_MS = 500;
const RETRY_MAX_MS = 10_000;
/** A connection idle for this long is considered dead, since network loss raises no event. */
const SILENCE_MS = 3 * BEAT_MS;

interface Reader {
  readonly log: LogName;
  readonly heard: (entry: unknown, number: number) => void;
  last: number;
}

/** An append that has not been acknowledged. */
interface Adding {
  readonly message: Extract<ToServer, { t: "append" }>;
  readonly word: string | undefined;
  readonly added: (number: number) => void;
  readonly failed: (error: Error) => void;
}

export class ServerLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = this.#log("class");
  readonly students: Log<StudentEntry> = this.#log("students");
  readonly desk: Log<DeskEntry> = this.#log("desk");

  readonly #url: string;
  readonly #protocols: string[];
  /** The open or connecting socket. */
  #socket: WebSocket | undefined;
  readonly #connected = new Connected();
  /** Identifies the log instance that the known sequence numbers belong to. */
  #life = "";
  readonly #readers = new Map<number, Reader>();
  /** One queue per log. Only the head is in flight, which preserves order across failures. */
  readonly #adding: Record<LogName, Adding[]> = { class: [], students: [], desk: [] };
  /** Starts at a random value, because the server deduplicates appends by ID across all clients. */
  #ids = Math.floor(Math.random() * 2 ** 40);
  #pause = RETRY_MS;
  #retry: ReturnType<typeof setTimeout> | undefined;
  /** Wall-clock time, which unlike timers advances while a device sleeps. */
  #heardAt = Date.now();
  readonly #watch = setInterval(() => this.#checkSilence(), BEAT_MS / 4);
  readonly #online = (): void => this.#connect();

  /** @param origin of the server */
  constructor(origin: string, token?: string) {
    this.#url = origin.replace(/^http/, "ws") + LOG_PATH;
    this.#protocols = token === undefined ? [LOG_PROTOCOL] : [LOG_PROTOCOL, token];
    globalThis.addEventListener?.("online", this.#online);
    this.#connect();
  }

  onConnected(tell: (connected: boolean) => void): () => void {
    return this.#connected.listen(tell);
  }

  close(): void {
    globalThis.removeEventListener?.("online", this.#online);
    clearInterval(this.#watch);
    clearTimeout(this.#retry);
    this.#readers.clear();
    this.#connected.close();
    const socket = this.#socket;
    this.#socket = undefined;
    socket?.close();
    for (const waiting of Object.values(this.#adding))
      for (const { failed } of waiting.splice(0)) failed(new Error("the logs were closed"));
  }

  #log<Entry>(log: LogName): Log<Entry> {
    const word = REPLACED[log] as Replaces<unknown>;
    return {
      append: (entry, after) =>
        new Promise((added, failed) => {
          const message = {
            t: "append",
            id: ++this.#ids,
            log,
            entry,
            ...(after === undefined ? {} : { after }),
          };
          this.#add({ message: message as Adding["message"], word: word(entry), added, failed });
        }),
      read: (from, heard) => {
        const id = ++this.#ids;
        this.#readers.set(id, { log, heard: heard as Reader["heard"], last: from });
        if (this.#connected.is) this.#send({ t: "read", id, log, from });
        return () => {
          if (this.#readers.delete(id) && this.#connected.is) this.#send({ t: "stop", id });
        };
      },
    };
  }

  #add(adding: Adding): void {
    const waiting = this.#adding[adding.message.log];
    if (adding.word === "passing" && !this.#connected.is) {
      adding.failed(new Error("there is no connection to the class"));
      return;
    }
    // Coalesce queued entries: after a long outage only the latest state matters.
    const old = waiting.findIndex(({ word }, i) => i > 0 && word === adding.word && isState(word));
    const [replaced] = old < 0 ? [] : waiting.splice(old, 1);
    const added = (number: number): void => {
      replaced?.added(number);
      adding.added(number);
    };
    const failed = (error: Error): void => {
      replaced?.failed(error);
      adding.failed(error);
    };
    waiting.push({ ...adding, added, failed });
    if (waiting.length === 1 && this.#connected.is) this.#send(adding.message);
  }

  #connect(): void {
    clearTimeout(this.#retry);
    if (this.#connected.is) return;
    const socket = new WebSocket(this.#url, this.#protocols);
    this.#socket?.close();
    this.#socket = socket;
    this.#heardAt = Date.now();
    socket.onmessage = ({ data }: MessageEvent<string>) => {
      if (socket !== this.#socket) return;
      this.#heardAt = Date.now();
      this.#hear(JSON.parse(data) as ToPage);
    };
    socket.onclose = () => socket === this.#socket && this.#lose();
  }

  #lose(): void {
    this.#socket = undefined;
    this.#connected.set(false);
    // Drop transient entries: a click must not take effect later.
    for (const waiting of Object.values(this.#adding))
      for (const adding of waiting.filter(({ word }) => word === "passing")) {
        waiting.splice(waiting.indexOf(adding), 1);
        adding.failed(new Error("the connection to the class broke"));
      }
    // Jitter keeps a whole class from reconnecting at once.
    this.#retry = setTimeout(() => this.#connect(), this.#pause * (0.5 + Math.random() / 2));
    this.#pause = Math.min(this.#pause * 2, RETRY_MAX_MS);
  }

  #checkSilence(): void {
    const socket = this.#socket;
    if (socket === undefined || Math.abs(Date.now() - this.#heardAt) < SILENCE_MS) return;
    this.#lose();
    socket.close();
  }

  #send(message: ToServer): void {
    this.#socket?.send(JSON.stringify(message));
  }

  #hear(message: ToPage): void {
    switch (message.t) {
      case "hello":
        this.#begin(message.life);
        return;
      case "alive":
        // Reset only on a heartbeat, so that a client that is dropped immediately keeps backing off.
        this.#pause = RETRY_MS;
        return;
      case "entry": {
        const reader = this.#readers.get(message.id);
        if (reader === undefined) return;
        reader.last = message.number;
        reader.heard(message.entry, message.number);
        return;
      }
      case "added":
        this.#answered(message.id)?.added(message.number);
        return;
      case "refused":
        this.#answered(message.id)?.failed(new Refused(message.why));
    }
  }

  /** Resumes reads and pending appends from the previous connection. */
  #begin(life: string): void {
    if (this.#life !== life && this.#life !== "")
      for (const reader of this.#readers.values()) reader.last = 0;
    this.#life = life;
    for (const [id, { log, last }] of this.#readers) this.#send({ t: "read", id, log, from: last });
    for (const [first] of Object.values(this.#adding)) if (first) this.#send(first.message);
    this.#connected.set(true);
  }

  /** Dequeues the in-flight append and sends the next. */
  #answered(id: number): Adding | undefined {
    const waiting = Object.values(this.#adding).find(([first]) => first?.message.id === id);
    const adding = waiting?.shift();
    if (waiting?.[0]) this.#send(waiting[0].message);
    return adding;
  }
}

/** True if the latest entry with this key supersedes the earlier ones. */
const isState = (word: string | undefined): boolean =>
  word !== undefined && word !== "all" && word !== "passing";
