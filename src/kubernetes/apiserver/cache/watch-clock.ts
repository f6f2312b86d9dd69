/** Ends watches at their deadlines and sends bookmarks about once a minute. Timers are bucketed by second. */
import type { Process } from "../../../machine/kernel/process";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import type { Watcher } from "./watcher";

const BOOKMARK_PERIOD = 1 * MINUTE;
/** A final bookmark is sent this long before the deadline, so that the next watch can resume from it. */
const LAST_BOOKMARK = 2 * SECOND;
/** The interval for checking that the client is still connected. */
const LOOK_PERIOD = 30 * MINUTE;

export class WatchClock {
  readonly #process: Process;
  readonly #revision: () => number;
  /** Watchers by the second in which they are next due. */
  readonly #due = new Map<number, Watcher[]>();

  constructor(process: Process, revision: () => number) {
    this.#process = process;
    this.#revision = revision;
  }

  add(watcher: Watcher): void {
    const { now } = this.#process;
    const period = watcher.bookmarks ? BOOKMARK_PERIOD : LOOK_PERIOD;
    const last = watcher.deadline - LAST_BOOKMARK;
    const next = Math.min(now + period, watcher.bookmarks && last > now ? last : watcher.deadline);
    const second = Math.ceil(next / SECOND);
    const due = this.#due.get(second);
    if (due !== undefined) {
      due.push(watcher);
      return;
    }
    this.#due.set(second, [watcher]);
    this.#process.after(second * SECOND - now, (at: number) => this.#tick(at), second, true);
  }

  #tick(second: number): void {
    const due = this.#due.get(second) ?? [];
    this.#due.delete(second);
    // The timer is shared, so do not attribute it to the watch that scheduled it.
    this.#process.kernel.follow(0);
    for (const watcher of due) this.#serve(watcher);
  }

  #serve(watcher: Watcher): void {
    if (!watcher.exchange.open) return;
    if (this.#process.now >= watcher.deadline) {
      watcher.settled();
      watcher.exchange.end();
      return;
    }
    if (watcher.bookmarks) watcher.sendBookmark(this.#revision(), false);
    this.add(watcher);
  }
}
