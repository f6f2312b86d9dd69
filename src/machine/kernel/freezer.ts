import type { Connection } from "./connection";
import type { KernelEvent } from "./event-queue";
import type { Kernel } from "./kernel";
import type { Message } from "./message";
import type { Thread } from "./thread";
import type { Micros } from "./time";

/** A socket buffer's capacity. Further datagrams are dropped. */
const MAX_DATAGRAMS = 256;

interface HeldWork {
  readonly run: () => void;
  readonly context: KernelEvent;
  readonly message: Message | undefined;
}

/** Messages are discarded when their connection closes. */
const isDeliverable = ({ message }: HeldWork): boolean => message?.exchange?.connection.state !== "closed";

/** Queues the work of a frozen process or machine, and runs it in order on resume. */
export class Freezer {
  readonly since: Micros;
  /** False once resumed. The backlog then runs within one instant. */
  holds = true;
  /** Called when the frozen process or machine ends. */
  onEnd: (() => void) | undefined;
  readonly #kernel: Kernel;
  readonly #threads = new Set<Thread>();
  readonly #connections = new WeakSet<Connection>();
  readonly #unsent: (() => void)[] = [];
  #held: HeldWork[] = [];
  #sweepAt = MAX_DATAGRAMS;
  #datagrams = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.since = kernel.now;
  }

  /** Messages that have arrived but were not read, oldest first. */
  get unread(): readonly Message[] {
    return this.#held.filter(isDeliverable).flatMap(({ message }) => message ?? []);
  }

  /** Freezes these threads and connections. Threads started later (`exec`) are separate programs and keep running. */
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
    this.#held = this.#held.filter(isDeliverable);
    this.#sweepAt = 2 * this.#held.length + MAX_DATAGRAMS;
  }

  /** Like `hold`, for callbacks that may be timers: they stay cancellable until they run. */
  holdCall<A extends unknown[]>(code: (...args: A) => unknown, args: A): void {
    const { overdue, context } = this.#kernel;
    overdue.add(context);
    this.hold(() => {
      if (overdue.has(context)) code(...args);
    });
  }

  /** @returns false if the receiving program is not frozen */
  holdIncoming(connection: Connection, message: Message): boolean {
    const isHeld = message.to === connection.server || this.#connections.has(connection);
    if (isHeld) this.hold(() => connection.read(message), message);
    return isHeld;
  }

  /** @returns false if the sending program is not frozen */
  holdOutgoing(connection: Connection, ...what: Parameters<Connection["transmit"]>): boolean {
    const isHeld = this.holds && this.#connections.has(connection);
    if (isHeld) this.#unsent.push(() => connection.transmit(...what));
    return isHeld;
  }

  holdDatagram(read: (payload: unknown, message: Message) => void, message: Message): void {
    if (this.#datagrams++ < MAX_DATAGRAMS) this.hold(() => read(message.payload, message), message);
    else message.dropped = true;
  }

  /** Runs each queued item as its own event, in its original causal context. */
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
      if (isDeliverable(held)) held.run();
    };
    kernel.schedule(0, next, undefined);
  }

  /** Discards the queued work. */
  end(): void {
    this.#held = [];
    this.holds = false;
    this.onEnd?.();
  }
}
