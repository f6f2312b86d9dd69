/**
 * A slot for code that loads after the stage; a lazy module fills it. Any request that may reach it waits until
 * that module has loaded, so a cluster's behaviour never depends on load timing.
 */
export class Lazy<T> {
  readonly #description: string;
  #value: T | undefined;

  /** @param description used in the error if the slot is empty, e.g. `the controllers of rare kinds` */
  constructor(description: string) {
    this.#description = description;
  }

  /** Fills the slot for all clusters in this program. */
  provide(value: T): void {
    this.#value = value;
  }

  /** The value, if provided. Only for code whose absence does not change an untouched cluster's behaviour. */
  get ifLoaded(): T | undefined {
    return this.#value;
  }

  get(): T {
    if (this.#value === undefined) throw new Error(`not loaded yet: ${this.#description}`);
    return this.#value;
  }
}
