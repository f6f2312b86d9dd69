/** Paths that are remembered; beyond, the memory starts anew. */
const PATHS = 16_384;

/** What was found out about requests, by their path and verb. */
export class ByPath<T> {
  readonly #known = new Map<string, Map<string, T>>();

  get(path: string, verb: string): T | undefined {
    return this.#known.get(path)?.get(verb);
  }

  set(path: string, verb: string, found: T): void {
    let ofPath = this.#known.get(path);
    if (ofPath === undefined) {
      if (this.#known.size >= PATHS) this.#known.clear();
      this.#known.set(path, (ofPath = new Map()));
    }
    ofPath.set(verb, found);
  }
}
