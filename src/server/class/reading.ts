import type { WebSocket } from "ws";
import type { MemoryLog } from "../../class/kept-log";

/** A serialized log entry, which the server never parses again. */
export interface Line {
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
export class Reading {
  readonly #log: MemoryLog<Line>;
  readonly #id: number;
  readonly #socket: WebSocket;
  readonly #gather: number;
  readonly #stop: () => void;
  #sent: number;
  #waits = false;
  #ended = false;

  /** @param id the page's id for this subscription */
  constructor(log: MemoryLog<Line>, from: number, id: number, socket: WebSocket, gather = 0) {
    this.#log = log;
    this.#sent = from;
    this.#id = id;
    this.#socket = socket;
    this.#gather = gather;
    this.#stop = log.read(Infinity, (line, number) => this.#hear(line, number));
    this.#catchUp();
  }

  stop(): void {
    this.#ended = true;
    this.#stop();
  }

  #hear(line: Line, number: number): void {
    if (this.#waits) return;
    if (this.#gather === 0) this.#send(line, number);
    else {
      this.#waits = true;
      setTimeout(() => this.#goOn(), this.#gather);
    }
  }

  #goOn(): void {
    this.#waits = false;
    if (!this.#ended) this.#catchUp();
  }

  #catchUp(): void {
    this.#log.read(this.#sent, (line, number) => this.#waits || this.#send(line, number))();
  }

  #send({ bytes }: Line, number: number): void {
    this.#sent = number;
    this.#waits = this.#socket.bufferedAmount >= MAX_BACKLOG_BYTES;
    // One message in two fragments.
    this.#socket.send(`{"t":"entry","id":${this.#id},"number":${number},"entry":`, { fin: false });
    // The callback runs once the data is flushed.
    this.#socket.send(bytes, { fin: true }, this.#waits ? () => this.#goOn() : undefined);
  }
}
