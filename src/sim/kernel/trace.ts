import type { FaultName } from "../../shared/faults";
import type { LinkFault } from "./links";
import type { Message } from "./message";
import type { ExitStatus } from "./process";
import type { Micros } from "./time";

/** The kinds of facts, and what each says. Those of Kubernetes join them in `cluster/facts.ts`. */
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
  /** Grows by one with each fact. */
  readonly id: number;
  /** The fact that led to this one; 0 when a person did it or time alone. */
  readonly cause: number;
  /** Kernel event during which it was recorded. */
  readonly event: number;
  readonly at: Micros;
  /** Where: host and process, "" for none. */
  readonly host: string;
  readonly process: string;
  /** What kind of thing happened. */
  readonly kind: K;
  /** What it is about, e.g. `pods/default/web-2`, `worker-1`. */
  readonly subject: string;
  readonly data: FactData[K];
}

/** A lasting record of something that changed: an object, a host, a process, a link, a decision. */
export type Fact<K extends FactKind = FactKind> = { [Kind in K]: FactOf<Kind> }[K];

/** Facts are forgotten in bulk, when there are so many times as many as are kept. */
const SLACK = 1.25;

/** Of quiet messages so many times fewer are kept: most are quiet, and the newest few will do. */
const QUIET_SHARE = 4;

/** Where sequences may be drawn, `loudSince` reaches so many times farther back. */
const LONGER = 8;

export interface TraceOptions {
  /** Messages that are kept, quiet ones not counted. */
  readonly messages: number;
  /** See `LONGER`. */
  readonly longer?: boolean | undefined;
  /** Facts that are kept at least. */
  readonly facts: number;
  /**
   * What stays of a fact when it is no longer among the newest `fresh`: facts that hold on to whole
   * objects would keep every version of everything in memory.
   */
  readonly slim?: ((fact: Fact) => Fact) | undefined;
  /** Default 4000. */
  readonly fresh?: number;
}

/** The newest of some messages, each with its number among all. */
class Ring {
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

  /** When the oldest one was sent, if any before it is forgotten. */
  get forgottenAt(): Micros {
    return this.#messages[this.#added % this.#capacity]?.sent ?? -1;
  }

  /** Those from number `cursor` on, the newest first. */
  *since(
    cursor: number,
    most = this.#capacity,
  ): Generator<{ message: Message; number: number }, void, undefined> {
    const oldest = Math.max(0, this.#added - most);
    for (let i = this.#added - 1; i >= oldest; i--) {
      const at = i % this.#capacity;
      const number = this.#numbers[at] as number;
      if (number < cursor) return;
      yield { message: this.#messages[at] as Message, number };
    }
  }
}

/**
 * What has happened: bounded rings of the messages that travelled, and the facts, which last.
 * Readers keep a cursor (a count) and ask for what came since.
 */
export class Trace {
  readonly #loud: Ring;
  readonly #quiet: Ring;
  readonly #recent: number;
  #messages = 0;
  readonly #factsKept: number;
  #facts: Fact[] = [];
  #firstFact = 1;
  readonly #slim: ((fact: Fact) => Fact) | undefined;
  readonly #fresh: number;

  constructor(options: TraceOptions) {
    this.#recent = options.messages;
    this.#loud = new Ring(options.messages * (options.longer ? LONGER : 1));
    this.#quiet = new Ring(Math.ceil(options.messages / QUIET_SHARE));
    this.#factsKept = options.facts;
    this.#slim = options.slim;
    this.#fresh = options.fresh ?? 4000;
  }

  /** Messages seen so far, those already forgotten included. */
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

  /** The messages from a time on that are not quiet, oldest first; undefined when some of them are forgotten. */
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
    // Each kind has its own data, which is all that a `Fact` promises; the compiler does not see it of any one `K`.
    const stored = of as Fact;
    this.#facts.push(stored);
    const aged = this.#facts.length - 1 - this.#fresh;
    const old = aged < 0 ? undefined : this.#facts[aged];
    if (old !== undefined && this.#slim !== undefined) this.#facts[aged] = this.#slim(old);
    if (this.#facts.length > this.#factsKept * SLACK) {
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

  /** One fact by its id; undefined when forgotten or not there. */
  fact(id: number): Fact | undefined {
    return this.#facts[id - this.#firstFact];
  }
}
