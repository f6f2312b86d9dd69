import type { RpcResult } from "./exchange";
import type { Process } from "./process";
import type { Micros } from "./time";

/** What a round asked of another process. */
export interface Call {
  readonly round: Round;
  readonly request: unknown;
  readonly at: Micros;
  /** undefined while it waits. */
  answer: RpcResult | undefined;
  answeredAt: Micros | undefined;
}

/**
 * One thing that passes once through one component: a request, a key, a pod. Each component extends it by what it had
 * at its stations. It holds references to immutable objects, and no words.
 */
export abstract class Round {
  readonly process: Process;
  /** Which of the process's loops it belongs to; "" where there is only one. */
  readonly loop: string;
  /** What it is about: `namespace/name`, or a name. */
  subject: string;
  readonly at: Micros;
  /** The newest fact that led to it. */
  readonly cause: number;
  /** The round whose call it serves. */
  readonly caller: Round | undefined;
  /** Above 0, and the same in every life of a history. Below 0 for a quiet one that somebody saw; 0: not kept. */
  id = 0;
  /** undefined while it goes on, and for ever if its process ended first. */
  endedAt: Micros | undefined;
  /** The first calls and the newest, of its thread and of the threads that this started. */
  readonly calls: Call[] = [];
  /** Of all its calls. */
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
