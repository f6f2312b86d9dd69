/**
 * A slot for code that loads after the stage; a lazy module fills it. Any caller that may need it waits until all
 * lazy modules have loaded, so a cluster's behaviour never depends on load timing.
 */
export class Late<T> {
  readonly #what: string;
  #given: T | undefined;

  /** @param description used in the error if the slot is empty, e.g. `the controllers of rare kinds` */
  constructor(what: string) {
    this.#what = what;
  }

  /** Fills the slot for all clusters in this program. */
  provide(given: T): void {
    this.#given = given;
  }

  /** The value, if provided. Only for code whose absence does not change an untouched cluster's behaviour. */
  get given(): T | undefined {
    return this.#given;
  }

  get(): T {
    if (this.#given === undefined) throw new Error(`nobody has handed in ${this.#what}`);
    return this.#given;
  }
}
