/** A backtracking matcher for patterns with backreferences (`\(.\)\1`), which Go's regexp lacks. */
import { compileExpression, ExpressionError, type Expression } from "../../../shared/text/expression";
import { LimitExceededError } from "../process/effort";

/** Limits on match attempts per input and on recursion depth. Each level uses up to ten stack frames. */
const [MAX_TRIES, MAX_DEPTH] = [500_000, 400];

type Span = readonly [start: number, end: number];
const NOWHERE: Span = [-1, -1];

interface Attempt {
  readonly text: string;
  readonly groups: Span[];
  tries: number;
  depth: number;
}

/** Matches at offset `at`, and calls the continuation `rest` with the end offset. */
type Part = (attempt: Attempt, at: number, rest: (end: number) => boolean) => boolean;

const PIECE = /\\.|\[\^?\]?(?:\[:\w*:\]|\\.|[^\]\\])*\]|\(\?:|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gs;
const REPEATS = /^(?:[*+?]|\{(\d+)(,?)(\d*)\})(\?)?$/;
const isReference = (piece: string): boolean => /^\\[1-9]$/.test(piece);
const isEdge = (text: string, at: number): boolean =>
  /\w/.test(text[at - 1] ?? "") !== /\w/.test(text[at] ?? "");

const ANCHORS: ReadonlyMap<string, (text: string, at: number) => boolean> = new Map([
  ["^", (_: string, at: number) => at === 0],
  ["$", (text: string, at: number) => at === text.length],
  ["\\b", isEdge],
  ["\\B", (text: string, at: number) => !isEdge(text, at)],
]);

const counted =
  (part: Part): Part =>
  (attempt, at, rest) => {
    if (++attempt.tries > MAX_TRIES || ++attempt.depth > MAX_DEPTH)
      throw new LimitExceededError("the search exceeds Kubarium's step limit");
    const fits = part(attempt, at, rest);
    attempt.depth--;
    return fits;
  };

function repeated(part: Part, sign: string): Part {
  const [, from, comma, to = "", lazy] = REPEATS.exec(sign) ?? [];
  const min = Number(from ?? (sign.startsWith("+") ? 1 : 0));
  const max = comma === "" ? min : sign.startsWith("?") ? 1 : Number(to || Infinity);
  return (attempt, start, rest) => {
    const after = (count: number, at: number): boolean => {
      const more = (): boolean =>
        count < max && part(attempt, at, (end) => (end > at || count < min) && after(count + 1, end));
      if (count < min) return more();
      return lazy === undefined ? more() || rest(at) : rest(at) || more();
    };
    return after(0, start);
  };
}

const remembered =
  (part: Part, index: number): Part =>
  (attempt, at, rest) =>
    part(attempt, at, (end) => {
      const before = attempt.groups[index] ?? NOWHERE;
      attempt.groups[index] = [at, end];
      if (rest(end)) return true;
      attempt.groups[index] = before;
      return false;
    });

/** Matches by backtracking. The first successful alternative wins. */
class Backtracker {
  readonly size: number;
  readonly #pieces: string[];
  readonly #ignoreCase: boolean;
  readonly #whole: Part;
  #groups = 0;
  #last: Attempt | undefined;

  constructor(pieces: readonly string[], ignoreCase: boolean) {
    this.size = pieces.length;
    this.#pieces = pieces.toReversed();
    this.#ignoreCase = ignoreCase;
    this.#whole = remembered(this.#choice(), 0);
  }

  #choice(): Part {
    const ways = [this.#row()];
    while (this.#pieces.pop() === "|") ways.push(this.#row());
    return (attempt, at, rest) => ways.some((way) => way(attempt, at, rest));
  }

  #row(): Part {
    const parts: Part[] = [];
    while (!/^[|)]$/.test(this.#pieces.at(-1) ?? ")")) {
      const piece = this.#pieces.pop() ?? "";
      const last = REPEATS.test(piece) ? parts.pop() : undefined;
      parts.push(counted(last === undefined ? this.#single(piece) : repeated(last, piece)));
    }
    return (attempt, start, rest) => {
      const from = (i: number, at: number): boolean =>
        parts[i]?.(attempt, at, (end) => from(i + 1, end)) ?? rest(at);
      return from(0, start);
    };
  }

  #single(piece: string): Part {
    if (piece === "(?:") return this.#choice();
    if (piece === "(") {
      const index = ++this.#groups;
      return remembered(this.#choice(), index);
    }
    const anchor = ANCHORS.get(piece);
    if (anchor !== undefined) return ({ text }, at, rest) => anchor(text, at) && rest(at);
    if (isReference(piece)) return this.#reference(Number(piece[1]));
    const letters = compileExpression(`(?s)${piece}`, this.#ignoreCase);
    return ({ text }, at, rest) => at < text.length && letters.test(text.charAt(at)) && rest(at + 1);
  }

  #reference(index: number): Part {
    if (index > this.#groups) throw new ExpressionError("invalid back reference");
    const plain = (text: string): string => (this.#ignoreCase ? text.toLowerCase() : text);
    return ({ text, groups }, at, rest) => {
      const [start, end] = groups[index] ?? NOWHERE;
      const to = at + end - start;
      return start >= 0 && plain(text.slice(start, end)) === plain(text.slice(at, to)) && rest(to);
    };
  }

  get tried(): number {
    return this.#last?.tries ?? 0;
  }

  test(text: string): boolean {
    return this.all(text).next().done !== true;
  }

  *all(text: string): Generator<readonly [Span, ...Span[]]> {
    const attempt: Attempt = { text, groups: [], tries: 0, depth: 0 };
    this.#last = attempt;
    for (let at = 0; at <= text.length; at++) {
      attempt.groups.length = 0;
      if (!this.#whole(attempt, at, () => true)) continue;
      const whole = attempt.groups[0] ?? NOWHERE;
      yield [whole, ...Array.from({ length: this.#groups }, (_, i) => attempt.groups[i + 1] ?? NOWHERE)];
      at = Math.max(at, whole[1] - 1);
    }
  }
}

export type Finder = Pick<Expression, "size" | "test" | "all"> & {
  /** The number of attempts in the last search. Only set by the backtracking matcher. */
  readonly tried?: number;
};

/** Compiles a pattern, or returns undefined if it has no backreferences. @throws ExpressionError */
export function withReferences(source: string, ignoreCase = false): Finder | undefined {
  const pieces = source.match(PIECE) ?? [];
  if (!pieces.some(isReference)) return undefined;
  // Validate the rest of the syntax by compiling the pattern without its backreferences.
  compileExpression(pieces.map((piece) => (isReference(piece) ? "." : piece)).join(""));
  if (pieces.length > MAX_DEPTH) throw new ExpressionError("expression too large");
  return new Backtracker(pieces, ignoreCase);
}
