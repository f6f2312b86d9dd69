/** A patch that cannot be applied to an object. */
export class PatchError extends Error {
  override readonly name = "PatchError";
  /** The HTTP status, which distinguishes malformed patches from ones that cannot be applied. */
  readonly code: 400 | 413 | 422 | 500;

  constructor(message: string, code: 400 | 413 | 422 | 500 = 400) {
    super(message);
    this.code = code;
  }
}

export type JsonObject = Readonly<Record<string, unknown>>;
