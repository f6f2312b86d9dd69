/**
 * User-supplied regular expressions, with Go's semantics (RE2). Matching takes linear time, whereas JavaScript's
 * engine can backtrack exponentially.
 */
import type { RE2JS, RE2JSSyntaxException } from "re2js";
import { Lazy } from "../lazy";

/** The prefix of Go's `regexp` errors. */
const ERROR_PREFIX = "error parsing regexp: ";
/**
 * Each matching step costs time proportional to the expression's size, so this error comes far earlier than in Go:
 * at 10,000 characters, or 5,000 with repetitions expanded.
 */
const TOO_LARGE = `${ERROR_PREFIX}expression too large`;
const MAX_LENGTH = 10_000;
const MAX_SIZE = 5_000;

/** The lazily loaded RE2 implementation. */
export interface ExpressionLibrary {
  readonly RE2JS: typeof RE2JS;
  readonly RE2JSSyntaxException: typeof RE2JSSyntaxException;
}

export const expressionLibrary = new Lazy<ExpressionLibrary>("the library for expressions");

/** An invalid or oversized expression. */
export class ExpressionError extends Error {}

type Span = readonly [start: number, end: number];

/** A compiled regular expression. */
export class Expression {
  /** The approximate number of terms. Each may be tried at every position of the text. */
  readonly size: number;
  readonly #compiled: RE2JS;

  constructor(compiled: RE2JS, size: number) {
    this.#compiled = compiled;
    this.size = size;
  }

  /** Returns whether the expression matches anywhere in the text. */
  test(text: string): boolean {
    return this.#compiled.test(text);
  }

  /** Yields the `[start, end)` of each match, followed by those of its groups (-1 for an unmatched group). */
  *all(text: string): Generator<readonly [Span, ...Span[]]> {
    const matcher = this.#compiled.matcher(text);
    const span = (group: number): Span => [matcher.start(group), matcher.end(group)];
    while (matcher.find())
      yield [span(0), ...Array.from({ length: matcher.groupCount() }, (_, i) => span(i + 1))];
  }

  /** Replaces the first match or all matches. `by` uses JavaScript's replacement syntax (`$1`, `$&`). */
  replace(text: string, by: string, every: boolean): string {
    const matcher = this.#compiled.matcher(text);
    return every ? matcher.replaceAll(by) : matcher.replaceFirst(by);
  }
}

/**
 * @param longest use POSIX leftmost-longest matching instead of leftmost-first
 * @throws ExpressionError with the message of Go's `regexp.Compile` if the expression is invalid
 */
export function compileExpression(source: string, ignoreCase = false, longest = false): Expression {
  const size = source.length > MAX_LENGTH ? Number.POSITIVE_INFINITY : expandedSize(source);
  if (size > MAX_SIZE) throw new ExpressionError(TOO_LARGE);
  const { RE2JS: re2, RE2JSSyntaxException: SyntaxException } = expressionLibrary.get();
  try {
    const flags = (ignoreCase ? re2.CASE_INSENSITIVE : 0) | (longest ? re2.LONGEST_MATCH : 0);
    return new Expression(re2.compile(source, flags), size);
  } catch (e) {
    if (e instanceof SyntaxException) throw new ExpressionError(e.message);
    throw e;
  }
}

/** An escape, a character class, a repetition, or a single character. */
const TOKEN = /\\.|\[\^?\]?(?:\[:\w*:\]|\\.|[^\]\\])*\]|\{(?<least>\d{1,4})(?:,(?<most>\d{0,4}))?\}|./gsu;

/** Estimates the number of terms after expanding repetitions such as `{2,5}`. */
function expandedSize(source: string): number {
  const open = [0];
  let last = 0;
  for (const { 0: token, groups } of source.matchAll(TOKEN)) {
    if (token === "(") {
      open.push(0);
      continue;
    }
    if (token === ")" && open.length > 1) last = open.pop() ?? 0;
    else if (groups?.["least"] === undefined) last = 1;
    else last *= Math.max(Number(groups["least"]), Number(groups["most"] ?? 0)) - 1;
    open[open.length - 1] = (open.at(-1) ?? 0) + Math.max(last, 0);
    // `TOKEN` does not handle \Q…\E quoting, so assume the worst case.
    if (token === "\\Q") return source.length * 1000;
  }
  return open.reduce((sum, size) => sum + size, 0);
}
