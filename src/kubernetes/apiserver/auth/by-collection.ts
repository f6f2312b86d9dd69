/** The cache is cleared when it exceeds this size. */
const MAX_COLLECTIONS = 4096;

/** Caches results by request collection and verb. */
export class ByCollection<T> {
  readonly #known = new Map<string, { readonly verb: string; readonly found: T }[]>();

  get(collection: string, verb: string): T | undefined {
    return this.#known.get(collection)?.find((known) => known.verb === verb)?.found;
  }

  set(collection: string, verb: string, found: T): void {
    if (this.#known.size >= MAX_COLLECTIONS) this.#known.clear();
    this.#known.set(collection, [...(this.#known.get(collection) ?? []), { verb, found }]);
  }
}
