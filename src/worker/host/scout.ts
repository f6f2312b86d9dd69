import { reportFault } from "../report-fault";
import { Cluster } from "../../sim/cluster/cluster";
import { ENGINE, HISTORY_VERSION } from "../../sim/cluster/engine";
import { MS, SECOND, type Micros } from "../../sim/kernel/time";
import type { CaptionView } from "../protocol/protocol";
import { isAction } from "./actions";
import { gapLogOf } from "../../scene/gap/recorder";
import { Film } from "./film";
import { MOMENT } from "./pacer";

/** So many beats it knows ahead… */
const BEATS = 6;
/** …and so far it looks for them. */
const HORIZON: Micros = 15 * 60 * SECOND;
/** So many pods are too many to be simulated twice. */
const MOST_PODS = 300;
const STRETCH: Micros = 100 * MS;

/** Lives through what belongs together, with a picture of whatever happens: beats are told with theirs. */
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
 * Knows what comes next if nobody does anything: a second cluster lives the same history, and runs ahead. Its beats are
 * those that the first one will come to, as a run follows from its history.
 */
export class Scout {
  readonly #clock: () => number;
  /** Whom it goes before, after so many actions. */
  #of: Cluster | undefined;
  #actions = 0;
  #way: Generator<void, void, undefined> | undefined;
  #beats: CaptionView[] = [];
  #reached: Micros = 0;
  #changed = false;
  /** So far it was known to have come. */
  #told: Micros = 0;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Is there more to find out? */
  get busy(): boolean {
    // It has not begun yet, and does with the next beat of the session.
    if (this.#of === undefined) return true;
    if (this.#way === undefined) return false;
    const { now } = this.#of.kernel;
    return this.#beats.length < BEATS && this.#reached < now + HORIZON;
  }

  /** Goes before this cluster from now on; again when something was done to it. `actions`: how much was. */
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

  /** Goes on for so many milliseconds. */
  work(ms: number): void {
    const deadline = this.#clock() + ms;
    while (this.busy && this.#clock() < deadline) if (this.#way?.next().done === true) this.#way = undefined;
  }

  /** What is known now, if that has changed since it was last asked for: that nothing happens is news, too. */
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
    const life = Cluster.relive(run, entries[last]?.at ?? openedAt, {
      onFault: reportFault,
      onOpen: gapLogOf,
    });
    let step = life.next();
    for (; step.done !== true; step = life.next()) yield;
    const cluster = step.value;
    // What is news depends on what was told since somebody did something.
    const film = new Film(cluster);
    film.directed = true;
    film.acted();
    for (const entry of entries.slice(before.length)) {
      yield* this.#look(cluster, film, entry.at, now);
      cluster.apply(entry.command);
    }
    for (;;) yield* this.#look(cluster, film, cluster.kernel.now + SECOND, now);
  }

  /** Runs to a time, and notes the beats on the way. */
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
