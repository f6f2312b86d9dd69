/** A violated invariant: always a bug in Kubarium, never a valid cluster state. */
export class AssertionError extends Error {
  override readonly name = "AssertionError";
}

/**
 * Throws if `condition` is falsy. Pass `details` as a function if the text is costly to build; it is called only on
 * failure.
 */
export function assert(condition: unknown, details?: string | (() => string)): asserts condition {
  if (condition) return;
  throw new AssertionError(typeof details === "function" ? details() : (details ?? "assertion failed"));
}

/** Returns `value`, or throws if it is null or undefined. */
export function assertDefined<T>(value: T, details?: string | (() => string)): NonNullable<T> {
  if (value !== undefined && value !== null) return value;
  throw new AssertionError(typeof details === "function" ? details() : (details ?? "value is missing"));
}

/** For the default branch of an exhaustive switch: an unhandled case fails to compile. */
export function assertNever(value: never, details = "unexpected value"): never {
  throw new AssertionError(`${details}: ${String(value)}`);
}
