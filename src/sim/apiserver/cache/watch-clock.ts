/**
 * Ends watches at their deadlines and sends bookmarks about once a minute. All that are due in a second share a timer.
 */
import type { Process } from "../../kernel/process";
import { MINUTE, SECOND } from "../../kernel/time";
import type { Watcher } from "./watcher";

const BOOKMARK_PERIOD = 1 * MINUTE;
/** The last bookmark comes so long before the end: the next watch begins there. */
const LAST_BOOKMARK = 2 * SECOND;
/** So often it is seen whether anybody still listens. */
const LOOK_PERIOD = 30 * MINUTE;

export class WatchClock {
  readonly #process: Process;
  readonly #revision: () => number;
  /** By the second at which something is due. */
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
    // Time alone has brought it, not the watch that was the first to be due.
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
