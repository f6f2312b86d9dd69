import { shortHash } from "../../sim/cluster/checkpoints";
import type { Cluster } from "../../sim/cluster/cluster";
import type { ClockView, HistoryEntry, Lead, PageRequest, Stand } from "../protocol/protocol";
import { isAction } from "./actions";
import { CLOSE, type Film } from "./film";
import { MOMENT } from "./pacer";

/** Wall time in which to replay an update: slightly longer than the interval between updates. */
const BEHIND_MS = 1250;
/** Virtual time (µs) between deadline checks. */
const STRETCH = 20_000;

/** The leader's position after `done` entries. */
interface Mark extends Stand {
  readonly done: number;
}

/** Replays a leader's run as updates arrive: slightly behind it, and never past its last known position. */
export class Follower {
  readonly #clock: () => number;
  #entries: HistoryEntry[];
  #stand: Stand;
  /** Leader positions still to be reached, in order. */
  #marks: Mark[] = [];
  /** Wall time left to reach the leader's position. */
  #left = 0;
  #behind = 0;
  /** Virtual seconds per wall second in the last tick. */
  speed = 0;
  /** Until this time, beats are close together and each needs its own frame. */
  #moment = 0;
  #repeats = false;
  #differs = false;

  /** The cluster must already have replayed `entries`. `clock` returns wall time in milliseconds. */
  constructor({ entries, stand }: Lead, clock: () => number) {
    this.#clock = clock;
    this.#entries = [...entries];
    this.#stand = stand;
    this.#marks = [{ ...stand, done: entries.length }];
  }

  /** True while the cluster is advancing or has yet to catch up. */
  get moving(): boolean {
    return this.#marks.length > 0 || this.speed > 0;
  }

  /** True while one of the leader's commands is being applied. */
  get repeats(): boolean {
    return this.#repeats;
  }

  /** Clock state for the page. `playing` is false if paused locally. */
  clock(playing: boolean): Partial<ClockView> {
    const led = { behind: this.#behind, differs: this.#differs };
    if (!playing) return { led };
    const { speed } = this;
    return { playing: this.#stand.playing || this.moving, pace: { mode: "director" }, speed, led };
  }

  /** @returns the instant to rewind to, if the leader has diverged from the local run */
  hear(
    { kept, entries, stand }: Extract<PageRequest, { t: "led" }>,
    { kernel, history }: Cluster,
  ): { readonly done: number; readonly time: number } | undefined {
    const lived = history.entries.length;
    const left = this.#entries[kept]?.at;
    if (kept < this.#entries.length) this.#marks = this.#marks.filter(({ done }) => done <= kept);
    this.#entries.splice(kept, Infinity, ...entries);
    // The leader may have rewound and advanced again between two updates.
    const known = Math.min(stand.time, entries[0]?.at ?? Infinity);
    this.#marks = [
      ...this.#marks.filter(({ time }) => time <= known),
      { ...stand, done: this.#entries.length },
    ];
    this.#stand = stand;
    this.#behind = Math.max(0, stand.time - kernel.now);
    this.#left = Math.min(BEHIND_MS, this.#behind / 1000);
    if (kept >= lived && known >= kernel.now) return undefined;
    const done = Math.min(kept, lived);
    const time = Math.min(known, kernel.now, left ?? Infinity);
    return { done, time };
  }

  /** Lets `wallMs` pass, with at most `budgetMs` of work. */
  advance(cluster: Cluster, wallMs: number, budgetMs: number, film: Film): void {
    const { kernel } = cluster;
    const deadline = this.#clock() + budgetMs;
    const before = kernel.now;
    const way = this.#stand.time - before;
    const share = this.#left <= wallMs ? 1 : wallMs / this.#left;
    this.#left = Math.max(0, this.#left - wallMs);
    const told = this.#run(cluster, before + Math.ceil(way * share), deadline, film);
    this.#behind = this.#stand.time - kernel.now;
    // Report speed 0 in the same frame as a beat that the leader is holding.
    const stands = told && this.#behind === 0 && this.#stand.speed === 0;
    this.speed = stands ? 0 : (kernel.now - before) / 1000 / Math.max(1, wallMs);
  }

  /** Captures each beat at the same instant as the leader. @returns whether the beat changed */
  #run(cluster: Cluster, until: number, deadline: number, film: Film): boolean {
    let told = false;
    for (;;) {
      const mark = this.#marks[0];
      const done = cluster.history.entries.length;
      const entry = mark !== undefined && done < mark.done ? this.#entries[done] : undefined;
      const next = Math.min(until, (entry ?? { at: mark?.time ?? until }).at);
      const pictured = mark?.beat?.until ?? 0;
      if (pictured > cluster.kernel.now && pictured < next) {
        if (!this.#pass(cluster, pictured, deadline, film)) return told;
        film.take();
        this.#moment = pictured + MOMENT;
        continue;
      }
      if (!this.#pass(cluster, next, deadline, film)) return told;
      if (entry !== undefined && entry.at <= until) this.#repeat(cluster, entry, film);
      else if (entry === undefined && mark !== undefined && mark.time <= until) {
        this.#marks.shift();
        this.#differs ||= shortHash(cluster.kernel) !== mark.hash;
        told = film.repeat(mark.beat) || told;
      } else return told;
    }
  }

  #repeat(cluster: Cluster, { command }: HistoryEntry, film: Film): void {
    if (isAction({ command })) film.acted();
    this.#repeats = true;
    const { ok } = cluster.apply(command);
    this.#repeats = false;
    this.#moment = cluster.kernel.now + MOMENT;
    if (ok) return;
    this.#differs = true;
    // The run has diverged, so later positions cannot be compared.
    this.#marks = [];
  }

  /** @returns whether `until` was reached before the deadline */
  #pass({ kernel }: Cluster, until: number, deadline: number, film: Film): boolean {
    while (kernel.now < until) {
      if (this.#clock() > deadline) return false;
      const isClose = kernel.now < this.#moment;
      const { lastFact } = kernel.trace;
      kernel.runUntil(Math.min(until, kernel.now + (isClose ? CLOSE : STRETCH)));
      if (!isClose) film.look();
      else if (kernel.trace.lastFact !== lastFact) film.note();
    }
    kernel.runUntil(until);
    return true;
  }
}
