/**
 * Keeps paged lists working at high speed. A real server honours continue tokens for at least five minutes, but the
 * simulated etcd may compact after moments of wall time. Clients then continue with the token offered in the error,
 * which lists the rest at the current revision.
 */
const REMEMBERED_MS = 5 * 60_000;
const MOST_PAGES = 1000;

interface Meta {
  readonly metadata?: { readonly continue?: unknown } | null;
}

export class Pages {
  readonly #wallMs: () => number;
  /** Wall time at which each token was sent to a client. */
  readonly #told = new Map<string, number>();

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs;
  }

  /** @param list a list being sent to a client */
  note(list: unknown): void {
    const token = continueOf(list);
    if (token === undefined) return;
    this.#told.set(token, this.#wallMs());
    const [oldest = ""] = this.#told.keys();
    if (this.#told.size > MOST_PAGES) this.#told.delete(oldest);
  }

  /**
   * @param token the expired token
   * @param status the error that reports the expiry
   * @returns the replacement token, or undefined if the token has also expired in wall time
   */
  instead(token: string, refusal: unknown): string | undefined {
    const told = this.#told.get(token) ?? -Infinity;
    return this.#wallMs() - told > REMEMBERED_MS ? undefined : continueOf(refusal);
  }
}

function continueOf(value: unknown): string | undefined {
  const token = (value as Meta | null | undefined)?.metadata?.continue;
  return typeof token === "string" && token !== "" ? token : undefined;
}
