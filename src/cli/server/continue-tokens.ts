/**
 * Keeps paged lists working at high speed. A real server honours continue tokens for at least five minutes, but the
 * simulated etcd may compact after moments of wall time. Clients then continue with the token offered in the error,
 * which lists the rest at the current revision.
 */
const TOKEN_TTL_MS = 5 * 60_000;
const MAX_TOKENS = 1000;

interface Meta {
  readonly metadata?: { readonly continue?: unknown } | null;
}

export class ContinueTokens {
  readonly #wallMs: () => number;
  /** Wall time at which each token was sent to a client. */
  readonly #issuedAt = new Map<string, number>();

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs;
  }

  /** @param list a list being sent to a client */
  record(list: unknown): void {
    const token = continueOf(list);
    if (token === undefined) return;
    this.#issuedAt.set(token, this.#wallMs());
    const [oldest = ""] = this.#issuedAt.keys();
    if (this.#issuedAt.size > MAX_TOKENS) this.#issuedAt.delete(oldest);
  }

  /**
   * @param token the expired token
   * @param status the error that reports the expiry
   * @returns the replacement token, or undefined if the token has also expired in wall time
   */
  replacementFor(token: string, status: unknown): string | undefined {
    const issuedAt = this.#issuedAt.get(token) ?? -Infinity;
    return this.#wallMs() - issuedAt > TOKEN_TTL_MS ? undefined : continueOf(status);
  }
}

function continueOf(value: unknown): string | undefined {
  const token = (value as Meta | null | undefined)?.metadata?.continue;
  return typeof token === "string" && token !== "" ? token : undefined;
}
