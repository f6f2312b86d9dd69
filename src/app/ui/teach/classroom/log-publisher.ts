/** Publishes the stage's log to a class, entry by entry. Only one stage can publish at a time. */
import type { ClassEntry } from "../../../class/entry";
import { AppendRefusedError, type NumberedEntry, type MemoryLog } from "../../../class/memory-log";
import type { Log } from "../../../class/log";

/** After a reload, the old page may still count as the leader for a while, so retry. */
const RETRY_MS = 1000;
const MAX_TRIES = 6;

/**
 * `refused`: another stage leads, and this one retries until it gives up (`elsewhere`). `stuck`: this stage leads,
 * but the class log rejects the next entry, for the reason `why`.
 */
export type PublisherStatus =
  | { readonly t: "leads" | "refused" | "elsewhere" }
  | { readonly t: "stuck"; readonly why: string };

export class LogPublisher {
  readonly #source: MemoryLog<ClassEntry>;
  readonly #target: Log<ClassEntry>;
  readonly #onStatus: (status: PublisherStatus) => void;
  readonly #onBusy: (isBusy: boolean) => void;
  readonly #stop: () => void;
  /** The last published entry's number in the source log, and in the target log. */
  #published = 0;
  #last = 0;
  #tries = MAX_TRIES;
  /** Source number of the last rejected entry, until it or a later one is accepted; 0 for none. */
  #rejected = 0;
  #stuck = false;
  #busy = false;
  #open = true;

  /**
   * @param source holds all that a late joiner needs, starting with `begin`
   * @param onBusy called before each append, and when no entry is left
   */
  constructor(
    source: MemoryLog<ClassEntry>,
    target: Log<ClassEntry>,
    onStatus: (status: PublisherStatus) => void,
    onBusy: (isBusy: boolean) => void = () => undefined,
  ) {
    this.#onBusy = onBusy;
    this.#source = source;
    this.#target = target;
    this.#onStatus = onStatus;
    this.#stop = source.read(source.last, (entry) => {
      // A new cluster supersedes the rejected entry.
      if (entry.t === "begin") this.retry();
      else void this.#publish();
    });
    void this.#publish();
  }

  close(): void {
    this.#open = false;
    this.#stop();
  }

  /** Retries the rejected entry. */
  retry(): void {
    this.#rejected = 0;
    if (this.#stuck) this.#onStatus({ t: "leads" });
    this.#stuck = false;
    void this.#publish();
  }

  /** The next unpublished entry. The log keeps only the last of entries that supersede each other. */
  #next(): NumberedEntry<ClassEntry> | undefined {
    let next: NumberedEntry<ClassEntry> | undefined;
    this.#source.read(this.#published, (entry, number) => (next ??= { entry, number }))();
    return next;
  }

  async #publish(): Promise<void> {
    if (this.#busy || this.#stuck) return;
    this.#busy = true;
    for (let next = this.#next(); this.#open && !this.#stuck && next; next = this.#next()) {
      const begins = next.entry.t === "begin";
      this.#onBusy(true);
      try {
        this.#last = await this.#target.append(next.entry, begins ? undefined : this.#last);
        this.#published = next.number;
        this.#tries = MAX_TRIES;
        if (next.number >= this.#rejected) this.#rejected = 0;
        if (begins) this.#onStatus({ t: "leads" });
      } catch (error) {
        if (begins ? this.#isElsewhere(error) : this.#isStuck(error, next.number)) break;
        // Either the log was reset or another stage leads. Publishing from `begin` again shows which.
        if (error instanceof AppendRefusedError) this.#published = 0;
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    this.#busy = false;
    if (this.#open) this.#onBusy(false);
  }

  #isElsewhere(error: unknown): boolean {
    if (!(error instanceof AppendRefusedError)) return false;
    this.#tries -= 1;
    if (this.#tries === 0) this.close();
    this.#onStatus({ t: this.#tries > 0 ? "refused" : "elsewhere" });
    return this.#tries === 0;
  }

  /** Each `begin` restarts the cluster on every device, so stop after an attempt that made no progress. */
  #isStuck(error: unknown, number: number): boolean {
    if (!this.#open) return true;
    this.#stuck = this.#rejected !== 0;
    this.#rejected ||= number;
    if (this.#stuck)
      this.#onStatus({ t: "stuck", why: error instanceof Error ? error.message : String(error) });
    return this.#stuck;
  }
}
