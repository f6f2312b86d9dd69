/** Conditions of Falco's rules: `container and proc.name in (shell_binaries) and not fd.name startswith /tmp`. */

/** Returns the value of an event field, or undefined if it is unset. */
export type Fields = (name: string) => string | undefined;
export type Condition = (fields: Fields) => boolean;

/** Named definitions that a condition can reference. */
export interface Definitions {
  readonly macros: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly isField: (name: string) => boolean;
}

export class ConditionError extends Error {}

type Token = { readonly text: string; readonly quoted: boolean };

const TOKEN = /\s*(?:([(),]|!=|<=|>=|[=<>])|"([^"]*)"|'([^']*)'|([^\s(),=!<>"']+))/y;
/** Maximum depth of macro expansion. */
const DEEPEST = 20;

const COMPARISONS: Readonly<Record<string, (value: string, wanted: string) => boolean>> = {
  "=": (value, wanted) => value === wanted,
  "!=": (value, wanted) => value !== wanted,
  "<": (value, wanted) => Number(value) < Number(wanted),
  "<=": (value, wanted) => Number(value) <= Number(wanted),
  ">": (value, wanted) => Number(value) > Number(wanted),
  ">=": (value, wanted) => Number(value) >= Number(wanted),
  contains: (value, wanted) => value.includes(wanted),
  icontains: (value, wanted) => value.toLowerCase().includes(wanted.toLowerCase()),
  startswith: (value, wanted) => value.startsWith(wanted),
  endswith: (value, wanted) => value.endsWith(wanted),
};
const LISTS: Readonly<Record<string, (value: string, wanted: string) => boolean>> = {
  in: (value, wanted) => value === wanted,
  intersects: (value, wanted) => value === wanted,
  pmatch: (value, wanted) => value === wanted || value.startsWith(`${wanted}/`),
};

function tokensOf(text: string): Token[] {
  const found: Token[] = [];
  TOKEN.lastIndex = 0;
  const whole = text.trimEnd();
  while (TOKEN.lastIndex < whole.length) {
    const at = TOKEN.lastIndex;
    const match = TOKEN.exec(whole);
    if (match === null) throw new ConditionError(`unexpected token after '${whole.slice(0, at)}'`);
    const [, sign, double, single, word] = match;
    found.push({ text: sign ?? double ?? single ?? word ?? "", quoted: (double ?? single) !== undefined });
  }
  return found;
}

/** @throws ConditionError */
export function readCondition(text: string, known: Definitions, depth = 0): Condition {
  if (depth > DEEPEST) throw new ConditionError("macros name each other without end");
  return new Reader(tokensOf(text), known, depth).whole();
}

class Reader {
  readonly #tokens: readonly Token[];
  readonly #known: Definitions;
  readonly #depth: number;
  #at = 0;

  constructor(tokens: readonly Token[], known: Definitions, depth: number) {
    this.#tokens = tokens;
    this.#known = known;
    this.#depth = depth;
  }

  whole(): Condition {
    const condition = this.#either();
    const left = this.#tokens[this.#at];
    if (left !== undefined) throw new ConditionError(`unexpected token '${left.text}'`);
    return condition;
  }

  #next(): Token {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw new ConditionError("unexpected end of the condition");
    return token;
  }

  #takes(word: string): boolean {
    const token = this.#tokens[this.#at];
    if (token === undefined || token.quoted || token.text !== word) return false;
    this.#at++;
    return true;
  }

  #either(): Condition {
    const parts = [this.#both()];
    while (this.#takes("or")) parts.push(this.#both());
    return (fields) => parts.some((part) => part(fields));
  }

  #both(): Condition {
    const parts = [this.#one()];
    while (this.#takes("and")) parts.push(this.#one());
    return (fields) => parts.every((part) => part(fields));
  }

  #one(): Condition {
    if (this.#takes("not")) {
      const inner = this.#one();
      return (fields) => !inner(fields);
    }
    if (!this.#takes("(")) return this.#comparison(this.#next().text);
    const inner = this.#either();
    if (!this.#takes(")")) throw new ConditionError("a ')' is missing");
    return inner;
  }

  #comparison(name: string): Condition {
    const { macros, isField } = this.#known;
    const operator = this.#tokens[this.#at]?.text ?? "";
    const compare = COMPARISONS[operator];
    const holds = compare ?? LISTS[operator];
    if (holds === undefined && operator !== "exists") {
      const macro = macros.get(name);
      if (macro === undefined) throw new ConditionError(`Undefined macro '${name}' used in filter.`);
      return readCondition(macro, this.#known, this.#depth + 1);
    }
    if (!isField(name)) throw new ConditionError(`filter_check called with nonexistent field ${name}`);
    this.#at++;
    if (holds === undefined) return (fields) => fields(name) !== undefined;
    const values = compare === undefined ? this.#list() : [this.#next().text];
    return (fields) => {
      const value = fields(name);
      return value === undefined ? operator === "!=" : values.some((wanted) => holds(value, wanted));
    };
  }

  /** Parses a list such as `(bash, shell_binaries)`, expanding references to named lists. */
  #list(): readonly string[] {
    const { lists } = this.#known;
    const itemsOf = ({ text, quoted }: Token): readonly string[] =>
      (quoted ? undefined : lists.get(text)) ?? [text];
    if (!this.#takes("(")) return itemsOf(this.#next());
    const values: string[] = [];
    while (!this.#takes(")")) {
      const token = this.#next();
      if (token.quoted || token.text !== ",") values.push(...itemsOf(token));
    }
    return values;
  }
}
