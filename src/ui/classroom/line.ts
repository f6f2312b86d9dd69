/** Publishes the stage's log to a class, entry by entry. Only one stage can publish at a time. */
import type { ClassEntry } from "../../class/entry";
import { AppendRefusedError, type NumberedEntry, type MemoryLog } from "../../class/kept-log";
import type { Log } from "../../class/log";

/** After a reload, the old page may still count as the leader for a while, so retry. */
const AGAIN_MS = 1000;
const TRIES = 6;

/**
 * `refused`: another stage leads, and this one retries until it gives up (`elsewhere`). `stuck`: this stage leads,
 * but the class log rejects the next entry, for the reason `why`.
 */
export type Standing =
  | { readonly t: "leads" | "refused" | "elsewhere" }
  | { readonly t: "stuck"; readonly why: string };

export class Line {
  readonly #told: MemoryLog<ClassEntry>;
  readonly #to: Log<ClassEntry>;
  readonly #tell: (standing: Standing) => void;
  readonly #stop: () => void;
  /** The last published entry's number in the source log, and in the target log. */
  #copied = 0;
  #last = 0;
  #tries = TRIES;
  /** Source number of the last rejected entry, until it or a later one is accepted; 0 for none. */
  #missed = 0;
  #stuck = false;
  #busy = false;
  #open = true;

  /** `source` holds all that a late joiner needs, starting with `begin`. */
  constructor(told: MemoryLog<ClassEntry>, to: Log<ClassEntry>, tell: (standing: Standing) => void) {
    this.#told = told;
    this.#to = to;
    this.#tell = tell;
    this.#stop = told.read(told.last, (entry) => {
      // A new cluster supersedes the rejected entry.
      if (entry.t === "begin") this.goOn();
      else void this.#copy();
    });
    void this.#copy();
  }

  close(): void {
    this.#open = false;
    this.#stop();
  }

  /** Retries the rejected entry. */
  goOn(): void {
    this.#missed = 0;
    if (this.#stuck) this.#tell({ t: "leads" });
    this.#stuck = false;
    void this.#copy();
  }

  /** The next unpublished entry. The log keeps only the last of entries that supersede each other. */
  #next(): NumberedEntry<ClassEntry> | undefined {
    let next: NumberedEntry<ClassEntry> | undefined;
    this.#told.read(this.#copied, (entry, number) => (next ??= { entry, number }))();
    return next;
  }

  async #copy(): Promise<void> {
    if (this.#busy || this.#stuck) return;
    this.#busy = true;
    for (let next = this.#next(); this.#open && !this.#stuck && next; next = this.#next()) {
      const begins = next.entry.t === "begin";
      try {
        this.#last = await this.#to.append(next.entry, begins ? undefined : this.#last);
        this.#copied = next.number;
        this.#tries = TRIES;
        if (next.number >= this.#missed) this.#missed = 0;
        if (begins) this.#tell({ t: "leads" });
      } catch (error) {
        if (begins ? this.#isElsewhere(error) : this.#isStuck(error, next.number)) break;
        // Either the log was reset or another stage leads. Publishing from `begin` again shows which.
        if (error instanceof AppendRefusedError) this.#copied = 0;
        await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
      }
    }
    this.#busy = false;
  }

  #isElsewhere(error: unknown): boolean {
    if (!(error instanceof AppendRefusedError)) return false;
    this.#tries -= 1;
    if (this.#tries === 0) this.close();
    this.#tell({ t: this.#tries > 0 ? "refused" : "elsewhere" });
    return this.#tries === 0;
  }

  /** Each `begin` restarts the cluster on every device, so stop after an attempt that made no progress. */
  #isStuck(error: unknown, number: number): boolean {
    if (!this.#open) return true;
    this.#stuck = this.#missed !== 0;
    this.#missed ||= number;
    if (this.#stuck) this.#tell({ t: "stuck", why: error instanceof Error ? error.message : String(error) });
    return this.#stuck;
  }
}
