/** Clients count as idle after this much real time without an open request. Allows for startup and polling. */
const IDLE_MS = 5000;

/** Tracks whether a real client may still react to a change. */
export class ClientActivity {
  readonly #openRequests = new Set<string>();
  #lastActiveAt = 0;

  get isIdle(): boolean {
    return this.#openRequests.size === 0 && performance.now() - this.#lastActiveAt > IDLE_MS;
  }

  /** Restarts the idle period. */
  touch(): void {
    this.#lastActiveAt = performance.now();
  }

  open(id: string): void {
    this.#openRequests.add(id);
  }

  close(id: string): void {
    if (this.#openRequests.delete(id)) this.touch();
  }
}
