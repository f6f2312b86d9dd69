/** An observable connection flag. */
export class Connected {
  readonly #tellers = new Set<(connected: boolean) => void>();
  #is = false;

  get is(): boolean {
    return this.#is;
  }

  /** Calls the listener immediately and on each change. @returns an unsubscribe function */
  listen(tell: (connected: boolean) => void): () => void {
    this.#tellers.add(tell);
    tell(this.#is);
    return () => void this.#tellers.delete(tell);
  }

  set(is: boolean): void {
    if (is === this.#is) return;
    this.#is = is;
    for (const tell of this.#tellers) tell(is);
  }

  /** Removes all listeners. */
  close(): void {
    this.#tellers.clear();
  }
}
