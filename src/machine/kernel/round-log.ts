/**
 * Records the rounds of all processes for inspection. Rounds are not facts: they enter no hash, schedule nothing,
 * and no process reads them. They outlive their process.
 */
import type { Process } from "./process";
import type { Call, Notification, Round } from "./round";
import { MINUTE, type Micros } from "./time";

export const ROUND_LOG_LIMITS = {
  rounds: 64,
  quiet: 8,
  calls: 32,
  facts: 4000,
  notifications: 4000,
  trail: 2000,
  actions: 16,
  ofDead: 60 * MINUTE,
};

/** The newest rounds of one loop of one process, the oldest first. */
export interface RoundRing {
  readonly rounds: Round[];
  readonly quiet: Round[];
  /** Start time of the newest evicted round; -1 if none was evicted. */
  forgottenAt: Micros;
}

/** A user action and the first rounds after it. */
interface Trail {
  readonly fact: number;
  readonly type: string;
  readonly at: Micros;
  readonly rounds: Round[];
}

export class RoundLog {
  /** The running thread's round. Threads save it while they wait. */
  current: Round | undefined;
  /** The name of the processes being inspected. Their quiet rounds are kept too. */
  watched = "";
  /** The rings, keyed by process ID and then by loop. */
  readonly rings = new Map<string, Map<string, RoundRing>>();
  /** The round that caused each fact, by fact id. */
  readonly roundByFact = new Map<number, Round>();
  /** By node: the node controller's newest check that found its heartbeat within the limit. */
  readonly heartbeatChecks = new Map<string, Round>();
  trail: Trail | undefined;
  /** Trails of the latest actions, newest first. */
  trails: readonly Trail[] = [];
  /** The round on display, retained even after its ring evicts it. */
  shown: Round | undefined;
  /** The newest notifications by the ID of the event that delivered each, and the batch before them. */
  #notifications = new Map<number, Notification>();
  #olderNotifications = new Map<number, Notification>();
  #lastId = 0;
  #lastQuietId = 0;
  #sweepAt = 64;

  beginTrail(action: Omit<Trail, "rounds">): void {
    this.trail = { ...action, rounds: [] };
    this.trails = [this.trail, ...this.trails].slice(0, ROUND_LOG_LIMITS.actions);
  }

  /** Records a round that is not tied to one thread. */
  add<R extends Round>(round: R, quiet: boolean): R {
    if (!quiet) return this.keep(round);
    round.process.quietRounds++;
    return this.watched === round.process.name ? this.sample(round) : round;
  }

  /** Keeps a quiet round briefly, whether or not its process is watched. */
  sample<R extends Round>(round: R): R {
    round.id = this.#quietIdOf(round);
    const { quiet: ring } = this.#ringOf(round);
    if (ring.push(round) > ROUND_LOG_LIMITS.quiet) ring.shift();
    return round;
  }

  addHeartbeatCheck(round: Round): void {
    round.id = this.#quietIdOf(round);
    this.heartbeatChecks.set(round.subject, round);
    this.end(round);
  }

  /** Derived from the event count, so that all members of a class agree on it, whenever they started watching. */
  #quietIdOf({ process }: Round): number {
    return (this.#lastQuietId = Math.min(-1024 * process.kernel.executed - 1, this.#lastQuietId - 1));
  }

  /** Starts a round on the running thread. A quiet round is kept once it makes a non-quiet call. */
  begin<R extends Round>(round: R, quiet: boolean): R {
    this.current = round;
    return this.add(round, quiet);
  }

  end(round: Round | undefined): void {
    if (round) round.endedAt ??= round.process.now;
    if (this.current === round) this.current = undefined;
  }

  /** Retains a round, even if it started as quiet. */
  keep<R extends Round>(round: R): R {
    if (round.id > 0) return round;
    round.id = ++this.#lastId;
    const ring = this.#ringOf(round);
    if (ring.rounds.push(round) > ROUND_LOG_LIMITS.rounds) ring.forgottenAt = ring.rounds.shift()?.at ?? -1;
    if (this.trail && this.trail.rounds.length < ROUND_LOG_LIMITS.trail) this.trail.rounds.push(round);
    return round;
  }

  /** Called for each request that is sent. */
  call(request: unknown, quiet: boolean): Call | undefined {
    const round = this.current;
    if (round === undefined || round.endedAt !== undefined) return undefined;
    if (!quiet) this.keep(round);
    const call: Call = { round, request, at: round.process.now, response: undefined, respondedAt: undefined };
    round.calls[Math.min(round.callCount++, ROUND_LOG_LIMITS.calls - 1)] = call;
    return call;
  }

  /** Records that the current event delivers a notification. */
  addNotification(notification: Notification): void {
    if (this.#notifications.size >= ROUND_LOG_LIMITS.notifications)
      [this.#olderNotifications, this.#notifications] = [this.#notifications, new Map()];
    this.#notifications.set(notification.to.kernel.context.id, notification);
  }

  /** The notification that a process is handling. Work from a queue adopts the event that enqueued it. */
  notificationOf(process: Process): Notification | undefined {
    const { id } = process.kernel.context;
    const found = this.#notifications.get(id) ?? this.#olderNotifications.get(id);
    return found?.to === process ? found : undefined;
  }

  /** Records that the round caused the fact. */
  attributeFact(fact: number, round: Round | undefined): void {
    if (round === undefined || round.id <= 0) return;
    this.roundByFact.set(fact, round);
    if (this.roundByFact.size < 1.25 * ROUND_LOG_LIMITS.facts) return;
    for (const old of this.roundByFact.keys())
      if (this.roundByFact.size > ROUND_LOG_LIMITS.facts) this.roundByFact.delete(old);
  }

  /** Drops the rounds of processes that ended long ago. */
  #sweep(): void {
    const isOld = ({ process, at }: Round): boolean =>
      !process.alive && process.now - at > ROUND_LOG_LIMITS.ofDead;
    for (const [id, loops] of this.rings)
      if ([...loops.values()].every(({ rounds }) => rounds.every(isOld))) this.rings.delete(id);
    this.#sweepAt = 64 + 2 * this.rings.size;
  }

  #ringOf({ process: { id }, loop }: Round): RoundRing {
    if (this.rings.size >= this.#sweepAt) this.#sweep();
    let loops = this.rings.get(id);
    if (loops === undefined) this.rings.set(id, (loops = new Map()));
    let ring = loops.get(loop);
    if (ring === undefined) loops.set(loop, (ring = { rounds: [], quiet: [], forgottenAt: -1 }));
    return ring;
  }
}
