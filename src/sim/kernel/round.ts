import type { RpcResult } from "./exchange";
import type { Process } from "./process";
import type { Micros } from "./time";

/** A request that a round sent to another process. */
export interface Call {
  readonly round: Round;
  readonly request: unknown;
  readonly at: Micros;
  /** Undefined while the response is pending. */
  answer: RpcResult | undefined;
  answeredAt: Micros | undefined;
}

/**
 * One pass of a request, key or pod through one component. Each component's subclass adds the data of its steps.
 * Holds references to immutable objects, and no display text.
 */
export abstract class Round {
  readonly process: Process;
  /** Which of the process's loops it belongs to; "" where there is only one. */
  readonly loop: string;
  /** `namespace/name`, or a name. */
  subject: string;
  readonly at: Micros;
  /** The newest fact that led to it. */
  readonly cause: number;
  /** The round whose call it serves. */
  readonly caller: Round | undefined;
  /** Positive and stable across replays. Negative for a sampled quiet round; 0 if not kept. */
  id = 0;
  /** Undefined while in progress, and forever if its process ended first. */
  endedAt: Micros | undefined;
  /** The first calls and the newest one, from its thread and that thread's children. */
  readonly calls: Call[] = [];
  /** Includes the calls that were not kept. */
  callCount = 0;

  constructor(process: Process, loop: string, subject: string, caller?: Round) {
    this.process = process;
    this.loop = loop;
    this.subject = subject;
    this.at = process.now;
    this.cause = process.kernel.context.story;
    this.caller = caller;
  }
}
