import { reportFault } from "../report-fault";
import { Cluster } from "../../sim/cluster/cluster";
import { ENGINE, HISTORY_VERSION } from "../../sim/cluster/engine";
import { MS, SECOND, type Micros } from "../../sim/kernel/time";
import type { CaptionView } from "../protocol/protocol";
import { isAction } from "./actions";
import { gapLogOf } from "../../scene/gap/recorder";
import { Film } from "./film";
import { MOMENT } from "./pacer";

/** Number of upcoming beats to find. */
const BEATS = 6;
/** Maximum time to search ahead. */
const HORIZON: Micros = 15 * 60 * SECOND;
/** Above this size a second simulation is too expensive. */
const MOST_PODS = 300;
const STRETCH: Micros = 100 * MS;

/** Runs to the end of a beat's window and captures every new fact, since each beat needs its own frame. */
function pictureMoment(kernel: Cluster["kernel"], film: Film, end: Micros): void {
  film.note();
  while ((kernel.nextTime() ?? Infinity) <= end) {
    const { lastFact } = kernel.trace;
    kernel.step();
    if (kernel.trace.lastFact !== lastFact) film.note();
  }
  kernel.runUntil(end);
}

/**
 * Predicts the next beats by replaying the history in a second cluster and running ahead. Runs are deterministic, so
 * the prediction holds unless the user acts.
 */
export class Scout {
  readonly #clock: () => number;
  /** The tracked cluster, and its action count when the lookahead started. */
  #of: Cluster | undefined;
  #actions = 0;
  #way: Generator<void, void, undefined> | undefined;
  #beats: CaptionView[] = [];
  #reached: Micros = 0;
  #changed = false;
  /** The time reached as of the last update. */
  #told: Micros = 0;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** True if there is more to compute. */
  get busy(): boolean {
    // Not started yet; the session's next tick starts it.
    if (this.#of === undefined) return true;
    if (this.#way === undefined) return false;
    const { now } = this.#of.kernel;
    return this.#beats.length < BEATS && this.#reached < now + HORIZON;
  }

  /** Drops past beats, and restarts if the cluster or its number of actions has changed. */
  goBefore(cluster: Cluster, actions: number): void {
    const { now } = cluster.kernel;
    if (cluster !== this.#of || actions !== this.#actions) {
      this.#of = cluster;
      this.#actions = actions;
      this.#beats = [];
      this.#reached = now;
      this.#changed = true;
      this.#way = cluster.recorded.pods.size > MOST_PODS ? undefined : this.#ahead(cluster);
    }
    const known = this.#beats.length;
    this.#beats = this.#beats.filter(({ at }) => at > now);
    this.#changed ||= this.#beats.length !== known;
  }

  /** Runs for `ms` of wall time. */
  work(ms: number): void {
    const deadline = this.#clock() + ms;
    while (this.busy && this.#clock() < deadline) if (this.#way?.next().done === true) this.#way = undefined;
  }

  /** Returns the prediction if it has changed, or extends a minute further, since the last call. */
  takeNews(): { readonly beats: readonly CaptionView[]; readonly until: Micros } | undefined {
    if (!this.#changed && this.#reached < this.#told + 60 * SECOND) return undefined;
    this.#changed = false;
    this.#told = this.#reached;
    return { beats: this.#beats, until: this.#reached };
  }

  *#ahead({ config, history, openedAt, kernel: { now } }: Cluster): Generator<void, void, undefined> {
    const entries = [...history.entries];
    const last = entries.findLastIndex(isAction);
    const before = last < 0 ? [] : entries.slice(0, last);
    const run = {
      version: HISTORY_VERSION,
      config,
      engine: ENGINE,
      entries: before,
      checkpoints: [],
    } as const;
    const life = Cluster.replayInSteps(run, entries[last]?.at ?? openedAt, {
      onFault: reportFault,
      onOpen: gapLogOf,
    });
    let step = life.next();
    for (; step.done !== true; step = life.next()) yield;
    const cluster = step.value;
    // Record from the last action, since beat selection depends on the captions since then.
    const film = new Film(cluster);
    film.directed = true;
    film.acted();
    for (const entry of entries.slice(before.length)) {
      yield* this.#look(cluster, film, entry.at, now);
      cluster.apply(entry.command);
    }
    for (;;) yield* this.#look(cluster, film, cluster.kernel.now + SECOND, now);
  }

  /** Runs to `until`, collecting the beats after `since`. */
  *#look({ kernel }: Cluster, film: Film, until: Micros, since: Micros): Generator<void, void, undefined> {
    let pause = kernel.now + STRETCH;
    for (;;) {
      const next = kernel.nextTime();
      if (next === undefined || next > until) break;
      const { lastFact } = kernel.trace;
      kernel.step();
      if (kernel.trace.lastFact !== lastFact && film.listen()) {
        pictureMoment(kernel, film, Math.min(until, kernel.now + MOMENT));
        while (film.tell()) this.#note(film.beat, since);
        film.takePassed();
      }
      if (kernel.now < pause) continue;
      pause = kernel.now + STRETCH;
      this.#reached = Math.max(this.#reached, kernel.now);
      yield;
    }
    kernel.runUntil(until);
    this.#reached = Math.max(this.#reached, kernel.now);
  }

  #note(beat: CaptionView | null, since: Micros): void {
    if (beat === null || beat.at <= since) return;
    this.#beats = [...this.#beats, beat];
    this.#changed = true;
  }
}
