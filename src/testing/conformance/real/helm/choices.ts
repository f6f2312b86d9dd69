import { Rng } from "../../../../machine/kernel/rng";

/** The random choices of one generated chart. */
export class Choices extends Rng {
  /** An error hides the rest of a chart, so half of the charts get no deliberate mistake. */
  readonly #isCareless = this.percent(50);

  percent(share: number): boolean {
    return this.below(100) < share;
  }

  /** Whether to make a mistake here. */
  errs(share: number): boolean {
    return this.#isCareless && this.percent(share);
  }

  several<T>(min: number, max: number, make: (index: number) => T): T[] {
    return Array.from({ length: this.between(min, max) }, (_, index) => make(index));
  }
}
