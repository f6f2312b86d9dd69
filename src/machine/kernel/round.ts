import type { RpcResult } from "./exchange";
import type { Process } from "./process";
import type { Micros } from "./time";

/** A request that a round sent to another process. */
export interface Call {
  readonly round: Round;
  readonly request: unknown;
  readonly at: Micros;
  /** Undefined while the response is pending. */
  response: RpcResult | undefined;
  respondedAt: Micros | undefined;
}

/** A change that a server pushed to a process that watches it. */
export interface Notification {
  readonly from: Process;
  readonly to: Process;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/**
 * One pass of a request, key or pod through one component. Each component's subclass adds the data of its steps.
 * Holds references to immutable objects, and no display text.
 */
export abstract class Round {
  readonly process: Process;
  /** The loop that the round belongs to; "" if the process has only one. */
  readonly loop: string;
  /** The key being processed: `namespace/name` or `name`. */
  subject: string;
  readonly at: Micros;
  /** The latest fact in the round's causal chain. */
  readonly cause: number;
  /** The notification that started the round; undefined after a timer, a retry or a request. */
  readonly notification: Notification | undefined;
  /** The round that sent the request that this round handles. */
  readonly caller: Round | undefined;
  /** The round's ID: positive and stable across replays if kept, negative for a sampled quiet round, otherwise 0. */
  id = 0;
  /** The end time; undefined if the round is in progress or its process exited before it finished. */
  endedAt: Micros | undefined;
  /** The first few calls and the latest call made by the round's thread and its child threads. */
  readonly calls: Call[] = [];
  /** The total number of calls, including those omitted from `calls`. */
  callCount = 0;

  constructor(process: Process, loop: string, subject: string, caller?: Round) {
    this.process = process;
    this.loop = loop;
    this.subject = subject;
    this.at = process.now;
    this.cause = process.kernel.context.story;
    this.notification = process.kernel.rounds?.notificationOf(process);
    this.caller = caller;
  }
}
