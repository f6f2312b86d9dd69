/** POSIX regular expressions, with some Perl extensions, for grep, sed, awk and `[[ … =~ … ]]`. */
import { compileExpression, ExpressionError } from "../../../shared/text/expression";
import { err, ok, type Result } from "../../../shared/result";
import { withReferences, type Finder } from "./back-references";
import { LimitExceededError } from "../process/effort";

/** The limit on pattern size times text length for one search. */
const MAX_WORK = 20_000_000;

/** The `[start, end)` offsets of a match and its groups, with -1 for unmatched groups. */
export type Spans = readonly (readonly [start: number, end: number])[];

/** A compiled search pattern. */
export class Search {
  readonly #expression: Finder;
  /** The group to report as the match. The rest of the pattern is only context. */
  readonly #inner: number;

  constructor(expression: Finder, inner = 0) {
    this.#expression = expression;
    this.#inner = inner;
  }

  /** Estimates the work steps needed to search a text. */
  steps(text: string): number {
    const { size, tried = 0 } = this.#expression;
    return 16 + text.length * (1 + size / 16) + tried;
  }

  #checked(text: string): Finder {
    if (text.length * this.#expression.size > MAX_WORK)
      throw new LimitExceededError("the search exceeds Kubarium's step limit");
    return this.#expression;
  }

  test(text: string): boolean {
    return this.#checked(text).test(text);
  }

  /** Yields all matches, skipping an empty match directly after the previous match. */
  *all(text: string): Generator<Spans> {
    let last = -1;
    for (const spans of this.#checked(text).all(text)) {
      const [start, end] = spans[this.#inner] ?? spans[0];
      if (start === end && start === last) continue;
      last = end;
      yield this.#inner === 0 ? spans : [[start, end]];
    }
  }

  first(text: string): Spans | undefined {
    for (const spans of this.all(text)) return spans;
    return undefined;
  }

  /** Replaces matches with the result of `by`, which returns undefined to keep a match. */
  replaced(text: string, by: (spans: Spans, count: number) => string | undefined): string {
    let made = "";
    let from = 0;
    let count = 0;
    for (const spans of this.all(text)) {
      const [[start, end] = [0, 0]] = spans;
      const fresh = by(spans, ++count);
      if (fresh === undefined) continue;
      made += text.slice(from, start) + fresh;
      from = end;
    }
    return made + text.slice(from);
  }
}

export interface PatternKind {
  readonly extended?: boolean;
  readonly fixed?: boolean;
  /** Use the supported subset of Perl syntax. */
  readonly perl?: boolean;
  /** Treat a backslash in a bracket expression as an escape, as awk does. */
  readonly escapes?: boolean;
  readonly ignoreCase?: boolean;
  /** `word` and `line` restrict matches to whole words or lines. */
  readonly word?: boolean;
  readonly line?: boolean;
}

/** Maps Go's regexp errors to GNU's. */
const PROBLEMS: readonly (readonly [string, string])[] = [
  ["back reference", "Invalid back reference"],
  ["invalid perl operator", "Kubarium supports look-around only at the start or end of a pattern"],
  ["missing closing \\)|unexpected \\)", "Unmatched ( or \\("],
  ["missing closing \\]", "Unmatched [, [^, [:, [., or [="],
  ["repetition operator", "Invalid preceding regular expression"],
  ["repeat count", "Invalid content of \\{\\}"],
  ["class range", "Invalid range end"],
  ["trailing backslash", "Trailing backslash"],
  ["too large", "Regular expression too big"],
];

/** Compiles a pattern or returns an error message. */
export function readPattern(pattern: string, how: PatternKind): Result<Search, string> {
  const perl = how.perl === true ? lookAround(pattern) : undefined;
  let source = perl ?? pattern;
  if (how.fixed === true) source = pattern.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  else if (how.perl !== true) source = posix(pattern, how);
  if (how.word === true) source = `\\b(?:${source})\\b`;
  if (how.line === true) source = `^(?:${source})$`;
  try {
    const expression =
      withReferences(source, how.ignoreCase) ??
      compileExpression(`(?s)${source}`, how.ignoreCase, how.perl !== true);
    return ok(new Search(expression, perl === undefined ? 0 : 1));
  } catch (e) {
    if (!(e instanceof ExpressionError)) throw e;
    const { message } = e;
    return err(PROBLEMS.find(([go]) => new RegExp(go).test(message))?.[1] ?? "Invalid regular expression");
  }
}

const SIGNS = /\[\^?\]?(?:\[[:.=].*?[:.=]\]|[^\]])*\]|\\.|[+?|(){}$^*]/gs;
const SIGNS_WITH_ESCAPES = /\[\^?\]?(?:\[[:.=].*?[:.=]\]|\\.|[^\]\\])*\]|\\.|[+?|(){}$^*]/gs;

/** Translates a POSIX regex to Go syntax. In a basic regex, `+?|(){}` are literal unless escaped. */
function posix(pattern: string, { extended = false, escapes = false }: PatternKind): string {
  return pattern.replace(escapes ? SIGNS_WITH_ESCAPES : SIGNS, (sign, at: number) => {
    if (sign.startsWith("[")) return escapes ? sign : sign.replace(/\\(?![ntr])/g, "\\\\");
    if (/^\\[<>]$/.test(sign)) return "\\b";
    if (/^\\[`']$/.test(sign)) return sign === "\\`" ? "^" : "$";
    if (extended) return sign === "{" && !/^\{\d*,?\d*\}/.test(pattern.slice(at, at + 12)) ? "\\{" : sign;
    if (/^\\[+?|(){}]$/.test(sign)) return sign.slice(1);
    if (sign.startsWith("\\")) return sign;
    const before = pattern.slice(Math.max(0, at - 2), at);
    const rest = pattern.slice(at + 1, at + 3);
    // Anchors are special only at the start or end of a pattern, and a leading `*` is literal.
    const begins = at === 0 || /\\[(|]$/.test(before);
    if (sign === "^") return begins ? sign : "\\^";
    if (sign === "$") return rest === "" || /^\\[)|]/.test(rest) ? sign : "\\$";
    if (sign === "*") return begins || (at === 1 && before === "^") ? "\\*" : sign;
    return `\\${sign}`;
  });
}

/** Rewrites `(?<=BEFORE)X(?=AFTER)` and `BEFORE\KX` to `BEFORE(X)AFTER`. Returns undefined without lookaround. */
function lookAround(pattern: string): string | undefined {
  const [, first, kept] = /^(?:\(\?<=((?:[^()\\]|\\.)*)\)|((?:[^\\]|\\[^K])*)\\K)/s.exec(pattern) ?? [];
  const before = first ?? kept;
  const [end, after] = /\(\?=((?:[^()\\]|\\.)*)\)$/s.exec(pattern) ?? [];
  if (before === undefined && end === undefined) return undefined;
  const from = first === undefined ? (kept === undefined ? 0 : kept.length + 2) : first.length + 5;
  const inner = pattern.slice(from, pattern.length - (end?.length ?? 0));
  return `(?:${(before ?? "").replace(/\((?!\?)/g, "(?:")})(${inner})(?:${after ?? ""})`;
}
