import { ERR_LEADER_CHANGED } from "./client/wire";
import type { Exchange } from "../../machine/kernel/connection";
import type { Micros } from "../../machine/kernel/time";
import { MS } from "../../machine/kernel/time";
import type { Raft } from "../raft/raft";
import type { ReadState } from "../raft/types";
import { ERR_TIMEOUT } from "./errors";
import type { MemberLog } from "./member-log";
import { REQUEST_TIMEOUT } from "./options";
import type { EtcdError } from "./records";

/**
 * The retry interval when the leader does not respond. Models etcd: server/etcdserver/read_index
 * (readIndexRetryTime).
 */
const RETRY: Micros = 500 * MS;

interface WaitingRead {
  readonly exchange: Exchange;
  readonly deadline: Micros;
  /** The event that delivered the read. The response is attributed to it, not to the confirming heartbeat. */
  readonly cause: number;
  readonly quiet: boolean;
}

/** Shared empty array. Must not be mutated. */
const NOTHING: WaitingRead[] = [];

/**
 * Linearizable reads: one ReadIndex request at a time, covering all reads that were waiting when it was sent. Models
 * etcd: v3_server.go (linearizableReadLoop).
 */
export class ReadBarrier {
  readonly #raft: Raft;
  readonly #serve: (exchange: Exchange, cause: number, quiet: boolean) => void;
  readonly #fail: (exchange: Exchange, error: EtcdError, quiet: boolean) => void;
  readonly #log: MemberLog;
  #waiting: WaitingRead[] = NOTHING;
  #inFlight: WaitingRead[] = NOTHING;
  #context: number;
  #requestedAt: Micros = 0;
  /** The index that must be applied before the in-flight reads are served; 0 until known. */
  #index = 0;

  constructor(
    raft: Raft,
    pid: number,
    serve: (exchange: Exchange, cause: number, quiet: boolean) => void,
    fail: (exchange: Exchange, error: EtcdError, quiet: boolean) => void,
    log: MemberLog,
  ) {
    this.#log = log;
    this.#raft = raft;
    // A response meant for this host's previous process must not match.
    this.#context = pid * 0x1000000;
    this.#serve = serve;
    this.#fail = fail;
  }

  get size(): number {
    return this.#waiting.length + this.#inFlight.length;
  }

  add(exchange: Exchange, deadline: Micros, cause: number, quiet: boolean, now: Micros): void {
    const read: WaitingRead = { exchange, deadline, cause, quiet };
    if (this.#waiting.length === 0) this.#waiting = [read];
    else this.#waiting.push(read);
    this.#requestReadIndex(now);
  }

  /** Handles the leader's ReadIndex response. */
  onReadState(read: ReadState): void {
    // A response to either the original request or a retry is valid.
    if (this.#inFlight.length > 0 && read.context === this.#context && this.#index === 0)
      this.#index = read.index;
  }

  /** Serves the reads that are ready. Called after entries are applied or a ReadIndex response arrives. */
  advance(now: Micros): void {
    while (this.#index > 0 && this.#raft.log.applied >= this.#index) {
      const ready = this.#inFlight;
      this.#inFlight = NOTHING;
      this.#index = 0;
      for (const r of ready) {
        this.#log.served(r.exchange.request, now - r.deadline + REQUEST_TIMEOUT);
        if (r.exchange.open) this.#serve(r.exchange, r.cause, r.quiet);
      }
      this.#requestReadIndex(now);
    }
  }

  /** Expires timed-out reads and retries the ReadIndex request. */
  tick(now: Micros): void {
    this.#waiting = this.#expire(this.#waiting, now);
    if (this.#inFlight.length === 0) {
      this.#requestReadIndex(now);
      return;
    }
    this.#inFlight = this.#expire(this.#inFlight, now);
    if (this.#inFlight.length === 0) {
      this.#index = 0;
      this.#requestReadIndex(now);
    } else if (this.#index === 0 && now - this.#requestedAt >= RETRY) this.#send(now);
  }

  /** Fails the reads still awaiting the old leader, and starts the next request. */
  leaderChanged(now: Micros): void {
    const lost = this.#inFlight;
    if (lost.length > 0 && this.#index === 0) {
      this.#inFlight = NOTHING;
      for (const r of lost) this.#fail(r.exchange, ERR_LEADER_CHANGED, r.quiet);
    }
    this.#requestReadIndex(now);
  }

  #requestReadIndex(now: Micros): void {
    if (this.#inFlight.length > 0 || this.#waiting.length === 0 || this.#raft.lead === 0) return;
    this.#inFlight = this.#waiting;
    this.#waiting = NOTHING;
    this.#context++;
    this.#send(now);
  }

  #send(now: Micros): void {
    this.#requestedAt = now;
    this.#raft.readIndex(
      this.#context,
      this.#inFlight.every((r) => r.quiet),
    );
  }

  #expire(reads: WaitingRead[], now: Micros): WaitingRead[] {
    if (reads.length === 0 || (reads[0] as WaitingRead).deadline > now) return reads;
    const left: WaitingRead[] = [];
    for (const r of reads) {
      if (r.deadline > now) left.push(r);
      else {
        this.#log.served(r.exchange.request, REQUEST_TIMEOUT, ERR_TIMEOUT.message);
        this.#fail(r.exchange, ERR_TIMEOUT, r.quiet);
      }
    }
    return left;
  }
}
