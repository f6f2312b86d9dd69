/** WebSocket client for the logs on the class server that served this page. */
import { ConnectionState } from "./connection-state";
import {
  COMPACTION_KEYS,
  type ClassEntry,
  type ConsoleEntry,
  type LogName,
  type StudentEntry,
} from "./entry";
import { AppendRefusedError, type CompactionKeyOf } from "./memory-log";
import type { ClassLogs, Log } from "./log";
import { LOG_HEARTBEAT_MS, LOG_PATH, LOG_PROTOCOL, type ToPage, type ToServer } from "./wire";

/** Initial and maximum retry delay. */
const RETRY_MS = 500;
const RETRY_MAX_MS = 10_000;
/** A connection idle for this long is considered dead, since network loss raises no event. */
const IDLE_TIMEOUT_MS = 3 * LOG_HEARTBEAT_MS;

interface Reader {
  readonly log: LogName;
  readonly heard: (entry: unknown, number: number) => void;
  last: number;
}

/** An append that has not been acknowledged. */
interface PendingAppend {
  readonly message: Extract<ToServer, { t: "append" }>;
  readonly word: string | undefined;
  readonly added: (number: number) => void;
  readonly failed: (error: Error) => void;
}

export class ServerLogs implements ClassLogs {
  readonly class: Log<ClassEntry> = this.#log("class");
  readonly students: Log<StudentEntry> = this.#log("students");
  readonly desk: Log<ConsoleEntry> = this.#log("desk");

  readonly #url: string;
  readonly #protocols: string[];
  /** The open or connecting socket. */
  #socket: WebSocket | undefined;
  readonly #connected = new ConnectionState();
  /** Identifies the log instance that the known sequence numbers belong to. */
  #epoch = "";
  readonly #readers = new Map<number, Reader>();
  /** One queue per log. Only the head is in flight, which preserves order across failures. */
  readonly #pending: Record<LogName, PendingAppend[]> = { class: [], students: [], desk: [] };
  /** Starts at a random value, because the server deduplicates appends by ID across all clients. */
  #ids = Math.floor(Math.random() * 2 ** 40);
  #retryDelay = RETRY_MS;
  #retry: ReturnType<typeof setTimeout> | undefined;
  /** Wall-clock time, which unlike timers advances while a device sleeps. */
  #lastMessageAt = Date.now();
  readonly #watchdog = setInterval(() => this.#checkIdleTimeout(), LOG_HEARTBEAT_MS / 4);
  readonly #online = (): void => this.#connect();

  /** @param origin the class server's origin */
  constructor(origin: string, token: string) {
    this.#url = origin.replace(/^http/, "ws") + LOG_PATH;
    this.#protocols = [LOG_PROTOCOL, token];
    globalThis.addEventListener?.("online", this.#online);
    this.#connect();
  }

  onConnected(listener: (connected: boolean) => void): () => void {
    return this.#connected.listen(listener);
  }

  close(): void {
    globalThis.removeEventListener?.("online", this.#online);
    clearInterval(this.#watchdog);
    clearTimeout(this.#retry);
    this.#readers.clear();
    this.#connected.close();
    const socket = this.#socket;
    this.#socket = undefined;
    socket?.close();
    for (const waiting of Object.values(this.#pending))
      for (const { failed } of waiting.splice(0)) failed(new Error("the logs were closed"));
  }

  #log<Entry>(log: LogName): Log<Entry> {
    const word = COMPACTION_KEYS[log] as CompactionKeyOf<unknown>;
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
          this.#add({ message: message as PendingAppend["message"], word: word(entry), added, failed });
        }),
      read: (from, listener) => {
        const id = ++this.#ids;
        this.#readers.set(id, { log, heard: listener as Reader["heard"], last: from });
        if (this.#connected.isConnected) this.#send({ t: "read", id, log, from });
        return () => {
          if (this.#readers.delete(id) && this.#connected.isConnected) this.#send({ t: "stop", id });
        };
      },
    };
  }

  #add(pending: PendingAppend): void {
    const waiting = this.#pending[pending.message.log];
    if (pending.word === "passing" && !this.#connected.isConnected) {
      pending.failed(new Error("there is no connection to the class"));
      return;
    }
    // Coalesce queued entries: after a long outage only the latest state matters.
    const old = waiting.findIndex(({ word }, i) => i > 0 && word === pending.word && isCompactable(word));
    const [replaced] = old < 0 ? [] : waiting.splice(old, 1);
    const added = (number: number): void => {
      replaced?.added(number);
      pending.added(number);
    };
    const failed = (error: Error): void => {
      replaced?.failed(error);
      pending.failed(error);
    };
    waiting.push({ ...pending, added, failed });
    if (waiting.length === 1 && this.#connected.isConnected) this.#send(pending.message);
  }

  #connect(): void {
    clearTimeout(this.#retry);
    if (this.#connected.isConnected) return;
    const socket = new WebSocket(this.#url, this.#protocols);
    this.#socket?.close();
    this.#socket = socket;
    this.#lastMessageAt = Date.now();
    socket.onmessage = ({ data }: MessageEvent<string>) => {
      if (socket !== this.#socket) return;
      this.#lastMessageAt = Date.now();
      this.#handleMessage(JSON.parse(data) as ToPage);
    };
    socket.onclose = () => socket === this.#socket && this.#onDisconnect();
  }

  #onDisconnect(): void {
    this.#socket = undefined;
    this.#connected.set(false);
    // Drop transient entries: a click must not take effect later.
    for (const waiting of Object.values(this.#pending))
      for (const pending of waiting.filter(({ word }) => word === "passing")) {
        waiting.splice(waiting.indexOf(pending), 1);
        pending.failed(new Error("the connection to the class was lost"));
      }
    // Jitter keeps a whole class from reconnecting at once.
    this.#retry = setTimeout(() => this.#connect(), this.#retryDelay * (0.5 + Math.random() / 2));
    this.#retryDelay = Math.min(this.#retryDelay * 2, RETRY_MAX_MS);
  }

  #checkIdleTimeout(): void {
    const socket = this.#socket;
    if (socket === undefined || Math.abs(Date.now() - this.#lastMessageAt) < IDLE_TIMEOUT_MS) return;
    this.#onDisconnect();
    socket.close();
  }

  #send(message: ToServer): void {
    this.#socket?.send(JSON.stringify(message));
  }

  #handleMessage(message: ToPage): void {
    switch (message.t) {
      case "hello":
        this.#resume(message.life);
        return;
      case "alive":
        // Reset only on a heartbeat, so that a client that is dropped immediately keeps backing off.
        this.#retryDelay = RETRY_MS;
        return;
      case "entry": {
        const reader = this.#readers.get(message.id);
        if (reader === undefined) return;
        reader.last = message.number;
        reader.heard(message.entry, message.number);
        return;
      }
      case "added":
        this.#acknowledge(message.id)?.added(message.number);
        return;
      case "refused":
        this.#acknowledge(message.id)?.failed(new AppendRefusedError(message.why));
    }
  }

  /** Resumes reads and pending appends from the previous connection. */
  #resume(epoch: string): void {
    if (this.#epoch !== epoch && this.#epoch !== "")
      for (const reader of this.#readers.values()) reader.last = 0;
    this.#epoch = epoch;
    for (const [id, { log, last }] of this.#readers) this.#send({ t: "read", id, log, from: last });
    for (const [first] of Object.values(this.#pending)) if (first) this.#send(first.message);
    this.#connected.set(true);
  }

  /** Dequeues the in-flight append and sends the next. */
  #acknowledge(id: number): PendingAppend | undefined {
    const waiting = Object.values(this.#pending).find(([first]) => first?.message.id === id);
    const pending = waiting?.shift();
    if (waiting?.[0]) this.#send(waiting[0].message);
    return pending;
  }
}

/** True if the latest entry with this key supersedes the earlier ones. */
const isCompactable = (word: string | undefined): boolean =>
  word !== undefined && word !== "all" && word !== "passing";
