/**
 * The subset of SPDY/3.1 that Kubernetes clients use for port forwarding: client-opened streams, data in both
 * directions, and pings. They use neither flow control nor priorities.
 */
import { HeaderReader, HeaderWriter } from "./header-blocks";

const TYPE = { synStream: 1, synReply: 2, rstStream: 3, ping: 6, goAway: 7 } as const;
const FIN = 0x01;
const HEADER = 8;
/** Maximum client frame size. Go clients send 32 KiB at a time. */
const MAX_FRAME = 1024 * 1024;

/** A stream that the client has opened. */
export interface SpdyStream {
  readonly id: number;
  readonly headers: ReadonlyMap<string, string>;
}

export interface SpdyEvents {
  readonly onOpen: (stream: SpdyStream) => void;
  readonly onData: (id: number, data: Buffer) => void;
  /** The client finished sending. With `reset`, it also stopped receiving. */
  readonly onEnd: (id: number, reset: boolean) => void;
}

export class Spdy {
  readonly #write: (bytes: Buffer) => void;
  readonly #events: SpdyEvents;
  readonly #reader = new HeaderReader();
  readonly #writer = new HeaderWriter();
  #pending: Buffer[] = [];
  #size = 0;

  constructor(write: (bytes: Buffer) => void, events: SpdyEvents) {
    this.#write = write;
    this.#events = events;
  }

  /**
   * Accepts incoming bytes, split at any boundary.
   * @throws on a malformed frame
   */
  receive(bytes: Buffer): void {
    this.#pending.push(bytes);
    this.#size += bytes.length;
    let all: Buffer | undefined;
    while (this.#size >= HEADER) {
      all ??= Buffer.concat(this.#pending);
      const length = all.readUIntBE(5, 3);
      if (length > MAX_FRAME) throw new Error("a frame is too long");
      if (all.length < HEADER + length) break;
      const frame = all.subarray(0, HEADER + length);
      all = all.subarray(HEADER + length);
      this.#size = all.length;
      this.#handleFrame(frame);
    }
    if (all !== undefined) this.#pending = [all];
  }

  send(id: number, data: Buffer, last = false): void {
    const head = Buffer.alloc(HEADER);
    head.writeUInt32BE(id, 0);
    head.writeUInt8(last ? FIN : 0, 4);
    head.writeUIntBE(data.length, 5, 3);
    this.#write(Buffer.concat([head, data]));
  }

  /** Sends a GOAWAY frame. */
  goAway(): void {
    this.#control(TYPE.goAway, Buffer.alloc(8));
  }

  #handleFrame(frame: Buffer): void {
    const flags = frame.readUInt8(4);
    const body = frame.subarray(HEADER);
    const isControl = (frame.readUInt8(0) & 0x80) !== 0;
    const id = isControl ? (body.length < 4 ? 0 : body.readUInt32BE(0) & 0x7fff_ffff) : frame.readUInt32BE(0);
    if (!isControl) {
      if (body.length > 0) this.#events.onData(id, body);
      if ((flags & FIN) !== 0) this.#events.onEnd(id, false);
      return;
    }
    switch (frame.readUInt16BE(2)) {
      case TYPE.synStream:
        // The stream id, associated stream id and priority precede the headers.
        this.#open({ id, headers: this.#reader.read(body.subarray(10)) }, flags);
        break;
      case TYPE.rstStream:
        this.#events.onEnd(id, true);
        break;
      case TYPE.ping:
        this.#control(TYPE.ping, body);
        break;
      default:
    }
  }

  #open(stream: SpdyStream, flags: number): void {
    const head = Buffer.alloc(4);
    head.writeUInt32BE(stream.id);
    this.#control(TYPE.synReply, Buffer.concat([head, this.#writer.empty()]));
    this.#events.onOpen(stream);
    if ((flags & FIN) !== 0) this.#events.onEnd(stream.id, false);
  }

  #control(type: number, body: Buffer): void {
    const head = Buffer.alloc(HEADER);
    head.writeUInt16BE(0x8003, 0);
    head.writeUInt16BE(type, 2);
    head.writeUIntBE(body.length, 5, 3);
    this.#write(Buffer.concat([head, body]));
  }
}
