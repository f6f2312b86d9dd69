import type { Cluster } from "../../sim/cluster/cluster";
import type { Film } from "./film";
import type { Pacer } from "./pacer";

/** Wall time of work before the worker handles messages again. */
export const SLICE_MS = 30;
/** Virtual µs between deadline checks. */
const STRIDE = 20_000;

/** Runs the cluster to a target time at full speed, then pauses. */
export class Goal {
  readonly #clock: () => number;
  readonly #pacer: Pacer;
  #aim: { readonly time: number; readonly done: () => void } | undefined;

  constructor(clock: () => number, pacer: Pacer) {
    this.#clock = clock;
    this.#pacer = pacer;
  }

  get isSet(): boolean {
    return this.#aim !== undefined;
  }

  /** Finishes any previous target on `cluster` first. */
  set(time: number, done: () => void, cluster: Cluster | undefined): void {
    this.finish(cluster);
    this.#aim = { time, done };
  }

  chase(cluster: Cluster, film: Film): void {
    const aim = this.#aim;
    if (aim === undefined) return;
    const deadline = this.#clock() + SLICE_MS;
    while (cluster.kernel.now < aim.time && this.#clock() < deadline) {
      cluster.kernel.runUntil(Math.min(aim.time, cluster.kernel.now + STRIDE));
      film.look();
    }
    if (cluster.kernel.now >= aim.time) this.finish(cluster);
  }

  /** Pauses and calls `done`, whether the target was reached or abandoned. */
  finish(cluster: Cluster | undefined): void {
    const aim = this.#aim;
    this.#aim = undefined;
    if (aim === undefined) return;
    this.#pacer.playing = false;
    if (cluster !== undefined) this.#pacer.reset(cluster);
    aim.done();
  }
}
