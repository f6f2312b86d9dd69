import type { Duplex } from "node:stream";

/** Tracks open sockets that were taken over from the HTTP server. */
export class OpenSockets {
  readonly #open = new Set<Duplex>();

  add(socket: Duplex): void {
    this.#open.add(socket);
    socket.once("close", () => this.#open.delete(socket));
  }

  close(): void {
    for (const socket of this.#open) socket.destroy();
  }
}
