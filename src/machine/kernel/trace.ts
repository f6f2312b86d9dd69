import type { FaultName } from "../../shared/contracts/faults";
import type { LinkFault } from "./links";
import type { Message } from "./message";
import type { ExitStatus } from "./process";
import type { Micros } from "./time";

/** The payload of each kind of fact. `cluster/facts.ts` adds the Kubernetes kinds. */
export interface FactData {
  readonly "power-on": { readonly boots: number };
  readonly "power-off": object;
  readonly "process-start": { readonly pid: number };
  readonly "process-exit": ExitStatus;
  readonly "port-in-use": { readonly port: number | string };
  readonly link: LinkFault;
  readonly fault: { readonly fault: FaultName; readonly on: boolean };
}

export type FactKind = keyof FactData;

interface FactOf<K extends FactKind> {
  /** A sequential id. */
  readonly id: number;
  /** The fact that led to this one; 0 for a user action or the passing of time. */
  readonly cause: number;
  /** Kernel event during which it was recorded. */
  readonly event: number;
  readonly at: Micros;
  /** The host and process that recorded the fact; "" for none. */
  readonly host: string;
  readonly process: string;
  readonly kind: K;
  /** The affected entity, e.g. `pods/default/web-2` or `worker-1`. */
  readonly subject: string;
  readonly data: FactData[K];
}

/** A long-lived record of a decision, or of a change to an object, host, process or link. */
export type Fact<K extends FactKind = FactKind> = { [Kind in K]: FactOf<Kind> }[K];

/** Facts are evicted in bulk once their count exceeds the limit by this factor. */
const EVICTION_FACTOR = 1.25;

/** The quiet ring is smaller by this factor: most messages are quiet, and the newest few suffice. */
const QUIET_RING_DIVISOR = 4;

/** When sequence diagrams may be drawn, `loudSince` reaches back further by this factor. */
const EXTENDED_RING_FACTOR = 8;

export interface TraceOptions {
  /** The number of non-quiet messages to keep. */
  readonly messages: number;
  /** See `EXTENDED_RING_FACTOR`. */
  readonly longer?: boolean | undefined;
  /** The minimum number of facts to keep. */
  readonly facts: number;
  /**
   * Shrinks a fact once it is no longer among the newest `fresh`. Facts that hold whole objects would otherwise keep
   * every version in memory.
   */
  readonly slim?: ((fact: Fact) => Fact) | undefined;
  /** The number of recent facts that are kept in full; default 4000. */
  readonly fresh?: number;
}

/** A ring buffer of messages with their global sequence numbers. */
class MessageRing {
  readonly #capacity: number;
  readonly #messages: (Message | undefined)[];
  readonly #numbers: Float64Array;
  #added = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
    this.#messages = Array.from({ length: capacity });
    this.#numbers = new Float64Array(capacity);
  }

  add(message: Message, number: number): void {
    if (this.#capacity === 0) return;
    const at = this.#added++ % this.#capacity;
    this.#messages[at] = message;
    this.#numbers[at] = number;
  }

  /** Send time of the oldest message once the ring is full; otherwise -1. */
  get forgottenAt(): Micros {
    return this.#messages[this.#added % this.#capacity]?.sent ?? -1;
  }

  /** Messages from number `cursor` on, newest first. */
  *since(
    cursor: number,
    max = this.#capacity,
  ): Generator<{ message: Message; number: number }, void, undefined> {
    const oldest = Math.max(0, this.#added - max);
    for (let i = this.#added - 1; i >= oldest; i--) {
      const at = i % this.#capacity;
      const number = this.#numbers[at] as number;
      if (number < cursor) return;
      yield { message: this.#messages[at] as Message, number };
    }
  }
}

/**
 * The record of a run: bounded rings of messages, and the longer-lasting facts. Readers keep a cursor and fetch
 * newer entries.
 */
export class Trace {
  readonly #loud: MessageRing;
  readonly #quiet: MessageRing;
  readonly #recent: number;
  #messages = 0;
  readonly #factsKept: number;
  #facts: Fact[] = [];
  #firstFact = 1;
  readonly #slim: ((fact: Fact) => Fact) | undefined;
  readonly #fresh: number;

  constructor(options: TraceOptions) {
    this.#recent = options.messages;
    this.#loud = new MessageRing(options.messages * (options.longer ? EXTENDED_RING_FACTOR : 1));
    this.#quiet = new MessageRing(Math.ceil(options.messages / QUIET_RING_DIVISOR));
    this.#factsKept = options.facts;
    this.#slim = options.slim;
    this.#fresh = options.fresh ?? 4000;
  }

  /** The total number of messages, including evicted ones. */
  get messageCount(): number {
    return this.#messages;
  }

  /** Id of the newest fact; 0 before the first. */
  get lastFact(): number {
    return this.#firstFact + this.#facts.length - 1;
  }

  addMessage(message: Message): void {
    (message.quiet ? this.#quiet : this.#loud).add(message, this.#messages++);
  }

  /** The kept messages from number `cursor` (a former `messageCount`) on, oldest first. */
  messagesSince(cursor: number): Message[] {
    if (cursor >= this.#messages) return [];
    const found = [...this.#loud.since(cursor, this.#recent), ...this.#quiet.since(cursor)];
    return found.sort((a, b) => a.number - b.number).map(({ message }) => message);
  }

  /** Non-quiet messages sent since `time`, oldest first; undefined if some were evicted. */
  loudSince(time: Micros): Message[] | undefined {
    if (this.#loud.forgottenAt >= time) return undefined;
    const found: Message[] = [];
    for (const { message } of this.#loud.since(0)) {
      if (message.sent < time) break;
      found.push(message);
    }
    return found.reverse();
  }

  addFact<K extends FactKind>(fact: Omit<FactOf<K>, "id">): Fact {
    const { cause, event, at, host, process, kind, subject, data } = fact;
    const of: FactOf<K> = { id: this.lastFact + 1, cause, event, at, host, process, kind, subject, data };
    // The compiler cannot see that `FactOf<K>` is a member of the union for a generic `K`.
    const stored = of as Fact;
    this.#facts.push(stored);
    const aged = this.#facts.length - 1 - this.#fresh;
    const old = aged < 0 ? undefined : this.#facts[aged];
    if (old !== undefined && this.#slim !== undefined) this.#facts[aged] = this.#slim(old);
    if (this.#facts.length > this.#factsKept * EVICTION_FACTOR) {
      const drop = this.#facts.length - this.#factsKept;
      this.#facts = this.#facts.slice(drop);
      this.#firstFact += drop;
    }
    return stored;
  }

  /** The kept facts with an id above `id`, oldest first. */
  factsAfter(id: number): readonly Fact[] {
    return this.#facts.slice(Math.max(0, id + 1 - this.#firstFact));
  }

  /** Returns a fact by id, or undefined if it is unknown or was evicted. */
  fact(id: number): Fact | undefined {
    return this.#facts[id - this.#firstFact];
  }
}
