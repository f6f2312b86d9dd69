/** 64-bit integer arithmetic for `$((…))`, `((…))` and `let`. */

/** The nesting limit for parentheses, operators and recursive variable references. */
const MAX_DEPTH = 100;
/** Limits the operands per evaluation, because variable references can expand exponentially. */
const MAX_OPERANDS = 100_000;

type Operation = (a: bigint, b: bigint) => bigint;

const wrapped = (value: bigint): bigint => BigInt.asIntN(64, value);
const truth = (holds: boolean): bigint => (holds ? 1n : 0n);

/** Binary operators in order of increasing precedence. `&&` and `||` short-circuit. */
const LEVELS: readonly Readonly<Record<string, Operation>>[] = [
  { "||": (a, b) => truth(a !== 0n || b !== 0n) },
  { "&&": (a, b) => truth(a !== 0n && b !== 0n) },
  { "|": (a, b) => a | b },
  { "^": (a, b) => a ^ b },
  { "&": (a, b) => a & b },
  { "==": (a, b) => truth(a === b), "!=": (a, b) => truth(a !== b) },
  {
    "<": (a, b) => truth(a < b),
    ">": (a, b) => truth(a > b),
    "<=": (a, b) => truth(a <= b),
    ">=": (a, b) => truth(a >= b),
  },
  // Like the CPU, use only the low six bits of the shift count.
  { "<<": (a, b) => a << (b & 63n), ">>": (a, b) => a >> (b & 63n) },
  { "+": (a, b) => a + b, "-": (a, b) => a - b },
  { "*": (a, b) => a * b, "/": (a, b) => a / b, "%": (a, b) => a % b },
  { "**": power },
];
const OPERATORS: ReadonlyMap<string, { readonly level: number; readonly of: Operation }> = new Map(
  LEVELS.flatMap((all, level) => Object.entries(all).map(([sign, of]) => [sign, { level, of }])),
);

/** Exponentiation by squaring. */
function power(base: bigint, exponent: bigint): bigint {
  let result = 1n;
  for (let square = base, left = exponent; left > 0n; left >>= 1n) {
    if ((left & 1n) === 1n) result = wrapped(result * square);
    square = wrapped(square * square);
  }
  return result;
}

/** Evaluates the subscript of an indexed array as an arithmetic expression. */
export type PlaceOf = (index: string) => number;

/** Variable access for expressions. `index` is an unevaluated array subscript. */
export interface Variables {
  get(name: string, index: string | undefined, placeOf: PlaceOf): string | undefined;
  set(name: string, value: string, index: string | undefined, placeOf: PlaceOf): void;
}

/** An evaluation error and the token that caused it. */
class Wrong extends Error {
  readonly token: string;
  readonly expression: string | undefined;

  constructor(message: string, token: string, expression?: string) {
    super(message);
    this.token = token;
    this.expression = expression;
  }
}

/**
 * Evaluates a `$((…))` expression. Supports integers, variables, `**` and C operators, including assignments.
 * @returns the value, or bash's error message
 */
export function evaluate(expression: string, variables: Variables): bigint | string {
  try {
    return new Evaluation(expression, variables, { depth: 0, operands: 0 }).whole();
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
    return `${(e.expression ?? expression).trimStart()}: ${e.message} (error token is "${e.token}")`;
  }
}

const NAME = /^([A-Za-z_]\w*)(?:\[(.*)\])?$/s;
/** Matches a number, a name with an optional subscript, an operator, or an invalid character. */
const PIECE = new RegExp(
  String.raw`\s*(?:(\d[\w#@]*)|([A-Za-z_]\w*(?:\[(?:[^[\]]|\[[^\]]*\])*\])?)` +
    String.raw`|(<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|[-+*/%&|^~!<>=?:,()])|(\S))`,
  "y",
);

interface Token {
  readonly kind: "number" | "name" | "sign" | "unknown";
  readonly text: string;
  readonly at: number;
}

function tokensOf(expression: string): Token[] {
  const found: Token[] = [];
  for (PIECE.lastIndex = 0; ;) {
    const [, number, name, sign, unknown] = PIECE.exec(expression) ?? [];
    let text = number ?? name ?? sign ?? unknown;
    if (text === undefined) return found;
    const at = PIECE.lastIndex - text.length;
    // Without an adjacent variable, `++` and `--` are two separate signs.
    if ((text === "++" || text === "--") && found.at(-1)?.kind !== "name") {
      if (!/^\s*[A-Za-z_]/.test(expression.slice(PIECE.lastIndex))) {
        text = text.slice(1);
        PIECE.lastIndex--;
      }
    }
    const kind = number !== undefined ? "number" : name !== undefined ? "name" : sign ? "sign" : "unknown";
    found.push({ kind, text, at });
  }
}

class Evaluation {
  readonly #expression: string;
  readonly #tokens: readonly Token[];
  readonly #variables: Variables;
  /** Usage counters shared with nested evaluations. */
  readonly #spent: { depth: number; operands: number };
  #at = 0;
  /** True while parsing a short-circuited operand of `&&`, `||` or `? :`, which must not be evaluated. */
  #idle = false;

  constructor(expression: string, variables: Variables, spent: { depth: number; operands: number }) {
    this.#expression = expression;
    this.#tokens = tokensOf(expression);
    this.#variables = variables;
    this.#spent = spent;
  }

  whole(): bigint {
    if (this.#tokens.length === 0) return 0n;
    const value = this.#list();
    const left = this.#tokens[this.#at];
    if (left === undefined) return value;
    throw this.#wrong(
      left.kind === "unknown" ? "syntax error: invalid arithmetic operator" : "syntax error in expression",
    );
  }

  get #sign(): string {
    const token = this.#tokens[this.#at];
    return token?.kind === "sign" ? token.text : "";
  }

  #take(sign: string): boolean {
    if (this.#sign !== sign) return false;
    this.#at++;
    return true;
  }

  /** Creates an error at the next token, or at the last token if the input has ended. */
  #wrong(message: string, token = this.#tokens[this.#at] ?? this.#tokens.at(-1)): Wrong {
    return new Wrong(message, this.#expression.slice(token?.at));
  }

  #deeper<T>(read: () => T): T {
    if (++this.#spent.depth > MAX_DEPTH) throw this.#wrong("expression recursion level exceeded");
    const value = read();
    this.#spent.depth--;
    return value;
  }

  #unless<T>(idle: boolean, read: () => T): T {
    const before = this.#idle;
    this.#idle ||= idle;
    const value = read();
    this.#idle = before;
    return value;
  }

  #list(): bigint {
    let value = this.#assignment();
    while (this.#take(",")) value = this.#assignment();
    return value;
  }

  #assignment(): bigint {
    const from = this.#at;
    const value = this.#choice();
    const sign = /^(?:(<<|>>|[-+*/%&|^])?=)$/.exec(this.#sign);
    if (sign === null) return value;
    const place = this.#tokens[from];
    if (place?.kind !== "name" || this.#at !== from + 1)
      throw this.#wrong("attempted assignment to non-variable");
    this.#at++;
    const right = this.#tokens[this.#at];
    const by = this.#deeper(() => this.#assignment());
    return this.#assign(place.text, sign[1] === undefined ? by : this.#done(sign[1], value, by, right));
  }

  #choice(): bigint {
    const test = this.#binary(0);
    if (!this.#take("?")) return test;
    const yes = this.#unless(test === 0n, () => this.#deeper(() => this.#list()));
    if (!this.#take(":")) throw this.#wrong("`:' expected for conditional expression");
    if (this.#at === this.#tokens.length) throw this.#wrong("expression expected");
    const no = this.#unless(test !== 0n, () => this.#deeper(() => this.#choice()));
    return test === 0n ? no : yes;
  }

  /** Parses binary operators with a precedence of at least `minLevel`. */
  #binary(minLevel: number): bigint {
    let value = this.#operand();
    for (;;) {
      const sign = this.#sign;
      const operator = OPERATORS.get(sign);
      if (operator === undefined || operator.level < minLevel) return value;
      this.#at++;
      const right = this.#tokens[this.#at];
      const idle = (sign === "&&" && value === 0n) || (sign === "||" && value !== 0n);
      const next = sign === "**" ? operator.level : operator.level + 1;
      const other = this.#unless(idle, () => this.#deeper(() => this.#binary(next)));
      value = this.#done(sign, value, other, right);
    }
  }

  /** @param right the first token of the right operand */
  #done(sign: string, a: bigint, b: bigint, right: Token | undefined): bigint {
    if (this.#idle) return 0n;
    if (b === 0n && (sign === "/" || sign === "%")) throw this.#wrong("division by 0", right);
    if (b < 0n && sign === "**") throw this.#wrong("exponent less than 0");
    return wrapped(OPERATORS.get(sign)?.of(a, b) ?? 0n);
  }

  #operand(): bigint {
    const token = this.#tokens[this.#at];
    if (++this.#spent.operands > MAX_OPERANDS)
      throw this.#wrong("the expression exceeds Kubarium's step limit");
    if (token?.kind === "name") return this.#named(token.text);
    if (token?.kind === "number") {
      this.#at++;
      return constant(token.text);
    }
    const signs = "-+!~(";
    const isChange = token?.text === "++" || token?.text === "--";
    if (token === undefined || !(isChange || signs.includes(token.text)))
      throw this.#wrong("syntax error: operand expected");
    this.#at++;
    if (isChange) {
      const name = this.#tokens[this.#at++]?.text ?? "";
      return this.#assign(name, wrapped(this.#value(name) + (token.text === "++" ? 1n : -1n)));
    }
    if (token.text === "(") {
      const value = this.#deeper(() => this.#list());
      if (!this.#take(")")) throw this.#wrong("missing `)'");
      return value;
    }
    const value = this.#deeper(() => this.#operand());
    if (token.text === "!") return truth(value === 0n);
    return wrapped(token.text === "-" ? -value : token.text === "~" ? ~value : value);
  }

  /** Parses a variable with an optional postfix operator. */
  #named(name: string): bigint {
    this.#at++;
    // A plain assignment does not evaluate the old value.
    const value = this.#sign === "=" ? 0n : this.#value(name);
    const by = this.#take("++") ? 1n : this.#take("--") ? -1n : 0n;
    if (by !== 0n) this.#assign(name, wrapped(value + by));
    return value;
  }

  #assign(place: string, value: bigint): bigint {
    const [, name = "", index] = NAME.exec(place) ?? [];
    if (!this.#idle) this.#variables.set(name, String(value), index, this.#placeOf);
    return value;
  }

  #value(place: string): bigint {
    if (this.#idle) return 0n;
    const [, name = "", index] = NAME.exec(place) ?? [];
    return this.#within(this.#variables.get(name, index, this.#placeOf) ?? "");
  }

  readonly #placeOf: PlaceOf = (index) => Number(this.#within(index));

  /** Evaluates a variable's value or an array subscript as a nested expression. */
  #within(text: string): bigint {
    if (/^(?:[1-9]\d*|0)$/.test(text)) return wrapped(BigInt(text));
    const inner = new Evaluation(text, this.#variables, this.#spent);
    return this.#deeper(() => {
      try {
        return inner.whole();
      } catch (e) {
        if (e instanceof Wrong && e.expression === undefined) throw new Wrong(e.message, e.token, text);
        throw e;
      }
    });
  }
}

const DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_";

/** Parses an integer literal: `42`, `052`, `0x2a` or `2#101010`. */
function constant(token: string): bigint {
  const wrong = (message: string): Wrong => new Wrong(message, token, token);
  const based = token.indexOf("#");
  const plain = /^0x/i.test(token) ? 16 : token.startsWith("0") ? 8 : 10;
  const base = based < 0 ? plain : Number(token.slice(0, based));
  if (!(base >= 2 && base <= 64)) throw wrong("invalid arithmetic base");
  const digits = based < 0 ? (plain === 16 ? token.slice(2) : token) : token.slice(based + 1);
  if (based >= 0 && digits === "") throw wrong("invalid integer constant");
  let value = 0n;
  for (const c of base <= 36 ? digits.toLowerCase() : digits) {
    const digit = DIGITS.indexOf(c);
    if (digit < 0 || digit >= base) throw wrong("value too great for base");
    value = wrapped(value * BigInt(base) + BigInt(digit));
  }
  return value;
}
