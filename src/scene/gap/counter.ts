import type { WorkloadView } from "../types";
import { WAITS, type Closing, type GapPoint, type Series, type Wait } from "./types";

/** Entries that a list of the log keeps. */
const MOST_KEPT = 20_000;

/** Adds to a list of the log. @returns whether its older half had to go */
export function append<T>(list: T[], entry: T): boolean {
  const isFull = list.push(entry) > MOST_KEPT;
  if (isFull) list.splice(0, MOST_KEPT / 2);
  return isFull;
}

export type Row = Pick<WorkloadView, "want" | "believedReady">;

/** Counts the copies of one workload, and knows since when it is not as desired. */
export class Counter {
  readonly id: string;
  readonly series: Series = { points: [], about: new Set(), disruptedAt: new Map() };
  /** Keys of its pods that really answer, and of those that wait. */
  readonly ready = new Set<string>();
  readonly waits = new Map<string, Wait>();
  /** undefined while no object has this name. */
  row: Row | undefined;
  /** Pods are still to be replaced, even where the numbers agree. */
  isRolling = false;
  #open: { readonly at: number; readonly before: number; unnoticed: number; hasLost: boolean } | undefined;

  constructor(id: string) {
    this.id = id;
  }

  /** Notes how it stands. @returns the gap that this closes, if it closes one */
  note(at: number): Pick<Closing, "want" | "isFewer" | "gap"> | undefined {
    const { want: desired = 0, believedReady: believed = 0 } = this.row ?? {};
    const point = { at, desired, believed, actual: this.ready.size, wait: this.#wait() };
    const last = this.series.points.at(-1);
    if (last === undefined || !hasSameNumbers(last, point) || last.wait?.key !== point.wait?.key) {
      if (append(this.series.points, point)) this.series.isCut = true;
      if (this.#open && last && last.believed > last.actual) this.#open.unnoticed += at - last.at;
    }
    return this.#follow(point, last?.desired ?? 0);
  }

  #follow({ at, desired, believed, actual }: GapPoint, before: number): ReturnType<Counter["note"]> {
    const open = this.#open;
    const isFewer = desired < (open?.before ?? before);
    // A copy too many keeps no gap open, unless fewer were asked for: it may run on a machine that is cut off.
    if (
      this.row &&
      (this.isRolling || believed !== desired || actual < desired || (isFewer && actual > desired))
    ) {
      this.#open ??= { at, before, unnoticed: 0, hasLost: false };
      this.#open.hasLost ||= actual < desired;
      return undefined;
    }
    this.#open = undefined;
    if (!open || !this.row) return undefined;
    const isAgain = open.hasLost && desired === open.before && desired > 0;
    return { want: desired, isFewer, gap: { took: at - open.at, unnoticed: open.unnoticed, isAgain } };
  }

  #wait(): Wait | undefined {
    let first: Wait | undefined;
    for (const wait of this.waits.values())
      if (!first || (wait.key !== first.key && WAITS.indexOf(wait.key) < WAITS.indexOf(first.key)))
        first = wait;
    return first;
  }
}

export const hasSameNumbers = (a: GapPoint, b: GapPoint): boolean =>
  a.desired === b.desired && a.believed === b.believed && a.actual === b.actual;
