import type { Exchange } from "../../machine/kernel/connection";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { Proposal } from "../raft/types";
import type { EtcdReply } from "./records";

/** A request that waits until its entry is applied here. */
export interface PendingRequest {
  readonly exchange: Exchange;
  readonly started: Micros;
  readonly deadline: Micros;
  readonly quiet: boolean;
}

const NOTHING: readonly PendingRequest[] = [];

/** A latency sample expires after this long. A running API server writes at least every 10 s. */
const FORGOTTEN: Micros = 30 * SECOND;

/** Tracks in-flight requests, and queues proposals while the leader's disk is busy or there is no leader. */
export class Proposals {
  /** Keyed by sequence number. All requests have the same timeout, so this is also deadline order. */
  readonly #pending = new Map<number, PendingRequest>();
  #queue: Proposal[] = [];
  #seqs: number[] = [];
  #lastSeq = 0;
  #took: Micros = 0;
  #settled: Micros = 0;

  /** Requests whose outcome is not known yet. */
  get pending(): number {
    return this.#pending.size;
  }

  get queued(): number {
    return this.#queue.length;
  }

  /** The current write latency: the larger of the last write's duration and the oldest pending write's age. */
  writeTime(now: Micros): Micros {
    const took = now - this.#settled < FORGOTTEN ? this.#took : 0;
    for (const { started } of this.#pending.values()) return Math.max(took, now - started);
    return took;
  }

  /** Registers a request and returns its sequence number. */
  open(request: PendingRequest): number {
    this.#pending.set(++this.#lastSeq, request);
    return this.#lastSeq;
  }

  /**
   * Completes a request with `reply`.
   * @returns the request's duration
   */
  settle(seq: number, reply: EtcdReply, now: Micros): Micros {
    const request = this.#pending.get(seq);
    if (request === undefined) return 0;
    this.#took = now - request.started;
    this.#settled = now;
    this.#pending.delete(seq);
    request.exchange.respond(reply, request.quiet);
    return this.#took;
  }

  /** Queues a proposal. `seq` is 0 if no local request awaits it. */
  push(proposal: Proposal, seq: number): void {
    this.#queue.push(proposal);
    this.#seqs.push(seq);
  }

  /** Drains the queue, skipping proposals that have already timed out. */
  take(): readonly Proposal[] {
    const queue = this.#queue;
    const seqs = this.#seqs;
    this.#queue = [];
    this.#seqs = [];
    for (let i = 0; i < seqs.length; i++) {
      const seq = seqs[i] as number;
      if (seq !== 0 && !this.#pending.has(seq)) {
        return queue.filter((_, j) => seqs[j] === 0 || this.#pending.has(seqs[j] as number));
      }
    }
    return queue;
  }

  /** Removes and returns the timed-out requests. */
  expired(now: Micros): readonly PendingRequest[] {
    if (this.#pending.size === 0) return NOTHING;
    const out: PendingRequest[] = [];
    for (const [seq, request] of this.#pending) {
      if (request.deadline > now) break;
      this.#pending.delete(seq);
      out.push(request);
    }
    return out;
  }
}
