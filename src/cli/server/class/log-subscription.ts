import type { WebSocket } from "ws";
import { isPartKey } from "../../../app/class/entry";
import type { MemoryLog } from "../../../app/class/memory-log";

/** A serialized log entry, which the server never parses again. */
export interface EncodedEntry {
  /** The entry's JSON plus the enclosing message's closing brace, shared by all readers. */
  readonly bytes: Buffer;
  /** The compaction key; see `Replaces`. */
  readonly word: string | undefined;
}

/** Maximum bytes in flight to a page. Further entries wait in the log. */
const MAX_BACKLOG_BYTES = 256 * 1024;

/**
 * Streams a log's existing and new entries to a page. A slow reader blocks nothing, and skips entries that are
 * replaced meanwhile.
 */
export class LogSubscription {
  readonly #log: MemoryLog<EncodedEntry>;
  readonly #id: number;
  readonly #socket: WebSocket;
  readonly #batchMs: number;
  readonly #stop: () => void;
  /** Each slide begins the log anew, and then has its images again for late joiners. */
  readonly #sentParts = new Set<string | undefined>();
  #sent: number;
  #paused = false;
  #ended = false;

  /** @param id the page's id for this subscription */
  constructor(log: MemoryLog<EncodedEntry>, from: number, id: number, socket: WebSocket, batchMs = 0) {
    this.#log = log;
    this.#sent = from;
    this.#id = id;
    this.#socket = socket;
    this.#batchMs = batchMs;
    this.#stop = log.read(Infinity, (line, number) => this.#onEntry(line, number));
    this.#catchUp();
  }

  stop(): void {
    this.#ended = true;
    this.#stop();
  }

  #onEntry(line: EncodedEntry, number: number): void {
    if (this.#paused) return;
    if (this.#batchMs === 0) this.#send(line, number);
    else {
      this.#paused = true;
      setTimeout(() => this.#resume(), this.#batchMs);
    }
  }

  #resume(): void {
    this.#paused = false;
    if (!this.#ended) this.#catchUp();
  }

  #catchUp(): void {
    this.#log.read(this.#sent, (line, number) => this.#paused || this.#send(line, number))();
  }

  #send({ bytes, word }: EncodedEntry, number: number): void {
    this.#sent = number;
    if (this.#sentParts.has(word)) return;
    if (isPartKey(word)) this.#sentParts.add(word);
    this.#paused = this.#socket.bufferedAmount >= MAX_BACKLOG_BYTES;
    // One message in two fragments.
    this.#socket.send(`{"t":"entry","id":${this.#id},"number":${number},"entry":`, { fin: false });
    // The callback runs once the data is flushed.
    this.#socket.send(bytes, { fin: true }, this.#paused ? () => this.#resume() : undefined);
  }
}
