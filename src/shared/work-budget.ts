/**
 * A limit on the work of a user's filter, template or policy. These run without a pause, so Ctrl+C cannot end them, and
 * one step may go through a value of any size. Work is counted, not timed: a run is the same on each machine.
 */

let active: WorkBudget | undefined;

export class WorkBudget {
  #left: number;
  readonly #refusal: () => Error;

  /** @param units one is about the work of copying a character or an item */
  constructor(units: number, refusal: () => Error) {
    this.#left = units;
    this.#refusal = refusal;
  }

  spend(units: number): void {
    this.#left -= units;
    if (this.#left < 0) throw this.#refusal();
  }
}

/** All that `work` spends before it returns is taken from this budget. */
export function withBudget<T>(budget: WorkBudget, work: () => T): T {
  const outer = active;
  active = budget;
  try {
    return work();
  } finally {
    active = outer;
  }
}

/** To be called before the work is done. @throws the refusal of the budget, once that is used up */
export const spend = (units: number): void => active?.spend(units);

/** Characters of a text, items of a list; 0 for all else. */
export const lengthOf = (value: unknown): number =>
  typeof value === "string" || Array.isArray(value) ? value.length : 0;
