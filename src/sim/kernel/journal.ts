import type { Line } from "./process";
import type { Micros } from "./time";

/** Something that a service, or the system about it, has said. */
export interface JournalEntry {
  readonly at: Micros;
  readonly unit: string;
  /** Who said it: the service's process, 1 for the system, 0 for the kernel. */
  readonly pid: number;
  readonly text: Line;
}

const MOST = 1000;

/** What a machine keeps of its services' output, as journald does: the newest entries, over a loss of power too. */
export class Journal {
  readonly #entries: JournalEntry[] = [];
  /** How many there have been: who follows it knows what is new. */
  count = 0;

  add(entry: JournalEntry): void {
    this.count++;
    this.#entries.push(entry);
    if (this.#entries.length >= 2 * MOST) this.#entries.splice(0, MOST);
  }

  /** Those of a service, or all; from the entry of this number on. */
  entries(unit?: string, from = 0): readonly JournalEntry[] {
    const first = this.count - this.#entries.length;
    const known = this.#entries.slice(Math.max(0, from - first));
    return unit === undefined ? known : known.filter((entry) => entry.unit === unit);
  }
}
