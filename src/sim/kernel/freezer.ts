import type { Connection } from "./connection";
import type { KernelEvent } from "./event-queue";
import type { Kernel } from "./kernel";
import type { Message } from "./message";
import type { Thread } from "./thread";
import type { Micros } from "./time";

/** A socket's buffer has room for so many datagrams; later ones are lost. */
const DATAGRAMS = 256;

interface Held {
  readonly run: () => void;
  readonly context: KernelEvent;
  readonly message: Message | undefined;
}

/** What came over a connection goes with it. */
const isDue = ({ message }: Held): boolean => message?.exchange?.connection.state !== "closed";

/** Keeps what comes for something that stands still, and hands it over in order when that goes on. */
export class Freezer {
  readonly since: Micros;
  /** False once it goes on: it then catches up, within one instant. */
  holds = true;
  /** Called when what it holds has ended. */
  onEnd: (() => void) | undefined;
  readonly #kernel: Kernel;
  readonly #threads = new Set<Thread>();
  readonly #connections = new WeakSet<Connection>();
  readonly #unsent: (() => void)[] = [];
  #held: Held[] = [];
  #sweepAt = DATAGRAMS;
  #datagrams = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.since = kernel.now;
  }

  /** What has arrived and was not read, the oldest first. */
  get unread(): readonly Message[] {
    return this.#held.filter(isDue).flatMap(({ message }) => message ?? []);
  }

  /** These stand still. What others start in a process later (`exec`) is a program of its own, and runs. */
  freeze(threads: Iterable<Thread>, connections: Iterable<Connection> = []): void {
    this.holds = true;
    for (const thread of threads) {
      thread.freezer ??= this;
      this.#threads.add(thread);
    }
    for (const connection of connections) this.#connections.add(connection);
  }

  hold(run: () => void, message?: Message): void {
    if (this.#held.push({ run, context: this.#kernel.context, message }) < this.#sweepAt) return;
    this.#held = this.#held.filter(isDue);
    this.#sweepAt = 2 * this.#held.length + DATAGRAMS;
  }

  /** As `hold`, for what may be a timer: until its turn it can still be cancelled. */
  holdCall<A extends unknown[]>(code: (...args: A) => unknown, args: A): void {
    const { overdue, context } = this.#kernel;
    overdue.add(context);
    this.hold(() => void (overdue.has(context) && code(...args)));
  }

  /** @returns false: it is for a program that runs */
  holdIncoming(connection: Connection, message: Message): boolean {
    const isHeld = message.to === connection.server || this.#connections.has(connection);
    if (isHeld) this.hold(() => connection.read(message), message);
    return isHeld;
  }

  /** @returns false: it is from a program that runs */
  holdOutgoing(connection: Connection, ...what: Parameters<Connection["transmit"]>): boolean {
    const isHeld = this.holds && this.#connections.has(connection);
    if (isHeld) this.#unsent.push(() => connection.transmit(...what));
    return isHeld;
  }

  holdDatagram(read: (payload: unknown, message: Message) => void, message: Message): void {
    if (this.#datagrams++ < DATAGRAMS) this.hold(() => read(message.payload, message), message);
    else message.dropped = true;
  }

  /** Each thing that waits is an event, in the name of what brought it. */
  thaw(caughtUp?: () => void): void {
    const kernel = this.#kernel;
    this.holds = false;
    for (const thread of this.#threads) if (thread.freezer === this) thread.freezer = undefined;
    this.#threads.clear();
    for (const send of this.#unsent.splice(0)) send();
    const next = (): void => {
      if (this.holds) return;
      const held = this.#held.shift();
      if (held === undefined) {
        caughtUp?.();
        return;
      }
      kernel.schedule(0, next, undefined);
      kernel.adopt(held.context);
      if (isDue(held)) held.run();
    };
    kernel.schedule(0, next, undefined);
  }

  /** Nothing comes of what waits. */
  end(): void {
    this.#held = [];
    this.holds = false;
    this.onEnd?.();
  }
}
