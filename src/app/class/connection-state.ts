/** An observable connection flag. */
export class ConnectionState {
  readonly #listeners = new Set<(connected: boolean) => void>();
  #isConnected = false;

  get isConnected(): boolean {
    return this.#isConnected;
  }

  /** Calls the listener immediately and on each change. @returns an unsubscribe function */
  listen(listener: (connected: boolean) => void): () => void {
    this.#listeners.add(listener);
    listener(this.#isConnected);
    return () => void this.#listeners.delete(listener);
  }

  set(is: boolean): void {
    if (is === this.#isConnected) return;
    this.#isConnected = is;
    for (const listener of this.#listeners) listener(is);
  }

  /** Removes all listeners. */
  close(): void {
    this.#listeners.clear();
  }
}
