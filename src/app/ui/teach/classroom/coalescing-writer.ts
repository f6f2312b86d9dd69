/** Appends status entries to a log. While an append is in flight, only the newest pending entry is kept. */
import type { Log } from "../../../class/log";

export class CoalescingWriter<Entry> {
  readonly #log: Log<Entry>;
  readonly #onWritten: ((entry: Entry) => void) | undefined;
  #waiting: Entry | undefined;
  #busy = false;

  constructor(log: Log<Entry>, onWritten?: (entry: Entry) => void) {
    this.#onWritten = onWritten;
    this.#log = log;
  }

  async write(entry: Entry): Promise<void> {
    this.#waiting = entry;
    if (this.#busy) return;
    this.#busy = true;
    while (this.#waiting !== undefined) {
      const next = this.#waiting;
      this.#waiting = undefined;
      // Ignore failures: callers resend periodically.
      await this.#log.append(next).then(
        () => this.#onWritten?.(next),
        () => undefined,
      );
    }
    this.#busy = false;
  }
}
