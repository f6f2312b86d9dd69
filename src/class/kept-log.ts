/** An in-memory log with compaction, used by the class server and by the leading browser window. */
import type { Log } from "./log";

/** An append failed because of a concurrent append or missing permission. */
export class Refused extends Error {}

/**
 * Returns an entry's compaction key. An entry supersedes the previous one with the same key. `all` supersedes all
 * earlier entries; `passing` is delivered to current readers but not stored.
 */
export type Replaces<Entry> = (entry: Entry) => "all" | "passing" | string | undefined;

export interface Kept<Entry> {
  readonly number: number;
  readonly entry: Entry;
}

export class KeptLog<Entry> implements Log<Entry> {
  readonly #replaces: Replaces<Entry>;
  /** By sequence number, in order. */
  readonly #kept = new Map<number, Entry>();
  /** Sequence number of the latest entry for each key. */
  readonly #words = new Map<string, number>();
  readonly #readers = new Set<(entry: Entry, number: number) => void>();
  #last = 0;

  constructor(replaces: Replaces<Entry> = () => undefined) {
    this.#replaces = replaces;
  }

  /** The number of the last entry; 0 before the first. */
  get last(): number {
    return this.#last;
  }

  /** The number of entries that a late joiner receives. */
  get size(): number {
    return this.#kept.size;
  }

  // oxlint-disable-next-line typescript/promise-function-async
  append(entry: Entry, after?: number): Promise<number> {
    if (after !== undefined && after !== this.#last)
      return Promise.reject(new Refused("somebody else leads this class"));
    const word = this.#replaces(entry);
    this.#last++;
    if (word === "all") {
      this.#kept.clear();
      this.#words.clear();
    } else if (word !== undefined && word !== "passing") {
      this.#kept.delete(this.#words.get(word) ?? 0);
      this.#words.set(word, this.#last);
    }
    if (word !== "passing") this.#kept.set(this.#last, entry);
    for (const heard of this.#readers) heard(entry, this.#last);
    return Promise.resolve(this.#last);
  }

  /** Drops an entry that late joiners no longer need. */
  forget(number: number): void {
    const entry = this.#kept.get(number);
    if (entry === undefined) return;
    this.#kept.delete(number);
    this.#words.delete(this.#replaces(entry) ?? "");
  }

  read(from: number, heard: (entry: Entry, number: number) => void): () => void {
    for (const [number, entry] of this.#kept) if (number > from) heard(entry, number);
    this.#readers.add(heard);
    return () => void this.#readers.delete(heard);
  }
}
