import type { Cluster } from "../../../cluster/cluster";
import type { StandbyDemand } from "../../../cluster/standby/standby-pool";
import type { HistoryPublisher } from "./history-publisher";
import type { Replayer } from "./replayer";

/** Gives the worker's idle time to the standby clusters. */
export class BackgroundReplay {
  isTabHidden = false;
  viewed: StandbyDemand["viewed"];
  readonly #clock: () => number;
  readonly #replayer: Replayer;
  readonly #publisher: HistoryPublisher;

  constructor(clock: () => number, replayer: Replayer, publisher: HistoryPublisher) {
    this.#clock = clock;
    this.#replayer = replayer;
    this.#publisher = publisher;
  }

  /** Updates the standbys' targets, which also frees those that are no longer needed. */
  hasWork(displayed: Cluster): boolean {
    this.#publisher.updateMarks(displayed);
    const demand = { displayed, actions: this.#publisher.marks, viewed: this.viewed };
    return this.#replayer.standbys?.update(demand) === true && !this.isTabHidden;
  }

  /** Replays for `ms` of wall time. */
  work(ms: number): void {
    const { standbys } = this.#replayer;
    const deadline = this.#clock() + ms;
    while (this.#clock() < deadline && standbys?.step());
  }
}
