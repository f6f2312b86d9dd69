/**
 * The nesting limit for JSON and YAML. Parsers check it before recursing, because a stack overflow can abort the
 * process.
 */

/** Deeper than any real object; Go's own limit is 10,000. */
export const MAX_DEPTH = 200;

export const TOO_DEEP = "exceeded max depth";

export class MaxDepthError extends SyntaxError {
  constructor() {
    super(TOO_DEEP);
  }
}

export const isTooDeep = (value: unknown, left = MAX_DEPTH): boolean =>
  typeof value === "object" &&
  value !== null &&
  (left === 0 || Object.values(value).some((child) => isTooDeep(child, left - 1)));

/** The `Parser` of the `yaml` package, which keeps open nodes on an explicit stack. */
interface YamlParser<Token> {
  readonly stack: readonly unknown[];
  next(lexeme: string): Iterable<Token>;
  end(): Iterable<Token>;
}

/**
 * Like `parser.parse`, with a depth limit.
 * @throws MaxDepthError as soon as the limit is exceeded
 */
export function shallowYamlTokens<Token>(lexemes: Iterable<string>, parser: YamlParser<Token>): Token[] {
  const tokens: Token[] = [];
  for (const lexeme of lexemes) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    // The document and a scalar are on the stack, too.
    if (parser.stack.length > MAX_DEPTH + 2) throw new MaxDepthError();
  }
  return [...tokens, ...parser.end()];
}
