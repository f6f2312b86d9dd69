/** The class's WebSocket endpoint: admission and heartbeats. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type WebSocket } from "ws";
import type { Role } from "../../../shared/contracts/class-offer";
import { LOG_HEARTBEAT_MS } from "../../../app/class/wire";
import { ConnectionLimiter } from "./limits";
import { Member } from "./member";
import { ClassLogStore } from "./log-store";

/** Student devices in total and per address. A whole classroom may share one address behind NAT. */
const MAX_STUDENTS = 600;
const MAX_PER_ADDRESS = 120;
/** Counted separately, so the teacher can join a full class. */
const MAX_TEACHERS = 16;
/** A page is disconnected after missing this many pings. */
const MAX_MISSED_PINGS = 3;
const DEVICE_BYTES = 4 * 1024;
const TEACHER_BYTES = 16 * 1024 * 1024;

const serverFor = (maxPayload: number): WebSocketServer =>
  new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });

export class LogServer {
  readonly #store = new ClassLogStore();
  readonly #devices = serverFor(DEVICE_BYTES);
  readonly #teachers = serverFor(TEACHER_BYTES);
  readonly #studentLimiter: ConnectionLimiter;
  readonly #teacherLimiter = new ConnectionLimiter(MAX_TEACHERS, MAX_TEACHERS);
  readonly #missed = new WeakMap<WebSocket, number>();
  readonly #heartbeat = setInterval(() => this.#ping(), LOG_HEARTBEAT_MS);

  /** @param isProxied whether all clients connect through one proxy or tunnel */
  constructor(isProxied: boolean) {
    this.#studentLimiter = new ConnectionLimiter(MAX_STUDENTS, isProxied ? MAX_STUDENTS : MAX_PER_ADDRESS);
  }

  /**
   * Accepts a page's WebSocket. The caller has checked Host, Origin and role.
   *
   * @returns false if the class is full
   */
  admit(request: IncomingMessage, socket: Duplex, head: Buffer, role: Role): boolean {
    const limiter = role === "student" ? this.#studentLimiter : this.#teacherLimiter;
    const release = limiter.take(request.socket.remoteAddress ?? "");
    if (release === undefined) return false;
    socket.once("close", release);
    const server = role === "teacher" ? this.#teachers : this.#devices;
    server.handleUpgrade(request, socket, head, (opened) => {
      opened.on("pong", () => this.#missed.delete(opened));
      new Member(opened, role, this.#store).listen();
    });
    return true;
  }

  close(): void {
    clearInterval(this.#heartbeat);
    for (const client of this.#clients()) client.terminate();
  }

  #clients(): WebSocket[] {
    return [...this.#devices.clients, ...this.#teachers.clients];
  }

  #ping(): void {
    for (const client of this.#clients()) {
      const missed = this.#missed.get(client) ?? 0;
      if (missed === MAX_MISSED_PINGS) client.terminate();
      this.#missed.set(client, missed + 1);
      client.ping();
      // Browsers do not expose pings to scripts.
      client.send('{"t":"alive"}');
    }
  }
}
