import { constantTimeEqual, secret } from "../guard";

/** A text that can be fetched once, with a secret from the URL that opens the browser. */
export class OneTime {
  readonly #secret = secret();
  #text: string | undefined;

  constructor(text: string | undefined) {
    this.#text = text;
  }

  /** Undefined if there is no text left to fetch. */
  get secret(): string | undefined {
    return this.#text === undefined ? undefined : this.#secret;
  }

  take(candidate: string): string | undefined {
    if (!constantTimeEqual(candidate, this.#secret)) return undefined;
    const text = this.#text;
    this.#text = undefined;
    return text;
  }
}
