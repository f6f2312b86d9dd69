/** How deeply JSON and YAML may be nested. Readers check it before they recurse: a full stack can abort the process. */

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
  (left === 0 || Object.values(value).some((one) => isTooDeep(one, left - 1)));

/** The `Parser` of the package `yaml`, which keeps what is open in a list. */
interface YamlParser<Token> {
  readonly stack: readonly unknown[];
  next(lexeme: string): Iterable<Token>;
  end(): Iterable<Token>;
}

/** What `parser.parse` gives. @throws MaxDepthError as soon as too much is open */
export function shallowYamlTokens<Token>(lexemes: Iterable<string>, parser: YamlParser<Token>): Token[] {
  const tokens: Token[] = [];
  for (const lexeme of lexemes) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    // The document and a scalar are on the stack, too.
    if (parser.stack.length > MAX_DEPTH + 2) throw new MaxDepthError();
  }
  return [...tokens, ...parser.end()];
}
