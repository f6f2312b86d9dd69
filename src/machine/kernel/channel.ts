import type { Connection } from "./connection";
import type { CallOptions, Exchange, RpcResult } from "./exchange";
import type { ConnectOptions, Process } from "./process";
import type { Task } from "./task";

/** A client connection to one address that redials on the next use after it breaks. */
export class Channel {
  readonly process: Process;
  readonly ip: string;
  readonly port: number | string;
  #options: ConnectOptions;
  #connection: Connection | undefined;

  constructor(process: Process, ip: string, port: number | string, options: ConnectOptions = {}) {
    this.process = process;
    this.ip = ip;
    this.port = port;
    this.#options = options;
  }

  /** Returns the current connection, or a new one if it has closed. */
  get(): Connection {
    if (this.#connection === undefined || this.#connection.state === "closed") {
      this.#connection = this.process.connect(this.ip, this.port, this.#options);
    }
    return this.#connection;
  }

  /** Sends a request and waits for its response. */
  *call(request: unknown, options?: CallOptions): Task<RpcResult> {
    return yield this.get().start(request, options).response;
  }

  /** Sends a request and returns its exchange. */
  start(request: unknown, options?: CallOptions): Exchange {
    return this.get().start(request, options);
  }

  /** Switches to another identity, which takes a new connection. */
  reconnectAs(identity: unknown): void {
    this.#options = { ...this.#options, identity };
    this.close();
  }

  /** Closes the current connection, if any. The next call redials. */
  close(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }
}
