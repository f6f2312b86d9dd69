/**
 * The rounds of all processes, for who looks inside them. They are no facts: they enter no hash, schedule nothing,
 * and no process reads them. They outlive their process.
 */
import type { Process } from "./process";
import type { Call, Round } from "./round";
import type { Micros } from "./time";

const KEPT = { rounds: 64, quiet: 8, calls: 32, facts: 4000, trail: 2000 };

/** The newest rounds of one loop of one process, the oldest first. */
export interface Ring {
  readonly rounds: Round[];
  readonly quiet: Round[];
  /** When the newest one began that is forgotten; -1: none is. */
  forgottenAt: Micros;
}

export class RoundLog {
  /** The round of the thread that runs. Threads keep it while they wait. */
  current: Round | undefined;
  /** Name of the processes that somebody looks into: their quiet rounds are kept, too. */
  watched = "";
  /** By the id of the process, then by loop. */
  readonly rings = new Map<string, Map<string, Ring>>();
  /** By the id of a fact: the round that brought it about. */
  readonly behind = new Map<number, Round>();
  /** The fact of the user's last action, and the first rounds since. */
  trail: { readonly fact: number; readonly rounds: Round[] } | undefined;
  #lastId = 0;
  #lastQuietId = 0;

  /** For hot paths: the log, if a round is worth making. A quiet one that nobody looks at is only counted. */
  wanted(process: Process, quiet: boolean): this | undefined {
    if (!quiet || this.watched === process.name) return this;
    process.quietRounds++;
    return undefined;
  }

  /** Notes a round that no single thread works on. */
  add<R extends Round>(round: R, quiet: boolean): R {
    if (!quiet) return this.keep(round);
    round.process.quietRounds++;
    return this.watched === round.process.name ? this.sample(round) : round;
  }

  /** Keeps a quiet round for a short while, whether somebody looks or not. */
  sample<R extends Round>(round: R): R {
    round.id = --this.#lastQuietId;
    const { quiet: ring } = this.#ringOf(round);
    if (ring.push(round) > KEPT.quiet) ring.shift();
    return round;
  }

  /** Notes a round that the running thread works on from now on. A quiet one is kept once it makes a loud call. */
  begin<R extends Round>(round: R, quiet: boolean): R {
    this.current = round;
    return this.add(round, quiet);
  }

  end(round: Round | undefined): void {
    if (round) round.endedAt ??= round.process.now;
    if (this.current === round) this.current = undefined;
  }

  /** Keeps a round, also one that began quietly. */
  keep<R extends Round>(round: R): R {
    if (round.id > 0) return round;
    round.id = ++this.#lastId;
    const ring = this.#ringOf(round);
    if (ring.rounds.push(round) > KEPT.rounds) ring.forgottenAt = ring.rounds.shift()?.at ?? -1;
    if (this.trail && this.trail.rounds.length < KEPT.trail) this.trail.rounds.push(round);
    return round;
  }

  /** Called for each request that is sent. */
  call(request: unknown, quiet: boolean): Call | undefined {
    const round = this.current;
    if (round === undefined || round.endedAt !== undefined) return undefined;
    if (!quiet) this.keep(round);
    const call: Call = { round, request, at: round.process.now, answer: undefined, answeredAt: undefined };
    if (round.callCount++ < KEPT.calls) round.calls.push(call);
    return call;
  }

  /** This round brought that fact about. */
  explain(fact: number, round: Round | undefined): void {
    if (round === undefined || round.id <= 0) return;
    this.behind.set(fact, round);
    if (this.behind.size < 1.25 * KEPT.facts) return;
    for (const old of this.behind.keys()) if (this.behind.size > KEPT.facts) this.behind.delete(old);
  }

  #ringOf({ process: { id }, loop }: Round): Ring {
    let loops = this.rings.get(id);
    if (loops === undefined) this.rings.set(id, (loops = new Map()));
    let ring = loops.get(loop);
    if (ring === undefined) loops.set(loop, (ring = { rounds: [], quiet: [], forgottenAt: -1 }));
    return ring;
  }
}
