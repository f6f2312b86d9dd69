/**
 * Replays history in a second cluster to recover data that the trace has dropped. The displayed cluster is
 * unaffected.
 */
import { Cluster } from "../../cluster/cluster";
import { ATTRIBUTION_WINDOW } from "./attribution";
import type { Root } from "./types";

/** One slice of this size takes a few milliseconds. */
const EVENTS_PER_SLICE = 1500;
/** The replay stops this many facts after the root, before its own trace starts dropping data. */
const MAX_FACTS = 2500;
const OPTIONS = { rounds: true, traceMessages: 16_384, onFault: (): void => undefined };

export class Replay {
  readonly root: Root;
  /** Set once the replay has finished. */
  cluster: Cluster | undefined;
  progress = 0;
  isCut = false;
  readonly #until: number;
  readonly #run: Generator<Cluster, Cluster, undefined>;
  #factsBefore = 0;
  #executed = 0;

  constructor({ history, kernel }: Cluster, root: Root) {
    this.root = root;
    this.#until = Math.min(kernel.now, root.at + ATTRIBUTION_WINDOW);
    this.#run = Cluster.replayInSteps({ ...history, entries: [...history.entries] }, this.#until, OPTIONS);
  }

  /** True if the replay has finished and ends before `time`. */
  endsBefore(time: number): boolean {
    return this.cluster !== undefined && this.#until < time;
  }

  /** True if a later replay would get no further. */
  get isFinal(): boolean {
    return this.isCut || this.#until === this.root.at + ATTRIBUTION_WINDOW;
  }

  work(): void {
    const limit = this.#executed + EVENTS_PER_SLICE;
    while (!this.cluster && this.#executed < limit) {
      const { done, value } = this.#run.next();
      const { now, executed, trace } = value.kernel;
      if (now <= this.root.at) this.#factsBefore = trace.lastFact;
      this.#executed = executed;
      this.progress = now / this.#until;
      this.isCut = trace.lastFact - this.#factsBefore > MAX_FACTS;
      if (done === true || this.isCut) this.cluster = value;
    }
  }
}
