/** Evaluates `{{ … }}` in Kyverno policies, with the commonly used subset of JMESPath. */
import { isRecord, jsonOrText, listIn, own } from "../kit/shared";

/** Thrown when an expression cannot be evaluated. */
export class VariableError extends Error {}

const TOKEN =
  /\s*(?<word>[\w@-]+|"[^"]*")|\s*(?<literal>'[^']*'|`[^`]*`)|\s*(?<sign>\|\||\[\*?\]|[.[\](),|*])/y;

const size = (value: unknown): number =>
  typeof value === "string" ? value.length : Object.keys(isRecord(value) ? value : listIn(value)).length;
const text = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value ?? null));

const FUNCTIONS: Readonly<Record<string, (...args: readonly unknown[]) => unknown>> = {
  length: size,
  to_string: text,
  to_number: Number,
  to_upper: (value) => text(value).toUpperCase(),
  to_lower: (value) => text(value).toLowerCase(),
  contains: (all, one) => (typeof all === "string" ? all.includes(text(one)) : listIn(all).includes(one)),
  starts_with: (all, part) => text(all).startsWith(text(part)),
  ends_with: (all, part) => text(all).endsWith(text(part)),
  split: (all, by) => text(all).split(text(by)),
  join: (by, all) => listIn(all).map(text).join(text(by)),
  keys: (value) => (isRecord(value) ? Object.keys(value) : []),
  values: (value) => (isRecord(value) ? Object.values(value) : []),
  not_null: (...values) => values.find((value) => value !== null && value !== undefined),
};

/** Evaluates an expression against a context. Returns undefined if nothing matches. */
export function search(expression: string, known: unknown): unknown {
  return new Search(expression, known).whole();
}

class Search {
  readonly #tokens: readonly string[];
  readonly #expression: string;
  readonly #root: unknown;
  #at = 0;

  constructor(expression: string, root: unknown) {
    const tokens: string[] = [];
    const source = expression.trim();
    TOKEN.lastIndex = 0;
    while (TOKEN.lastIndex < source.length) {
      const found = TOKEN.exec(source);
      if (found === null) throw new VariableError(`${expression}: not simulated: this JMESPath`);
      tokens.push(found[0].trim());
    }
    this.#tokens = tokens;
    this.#expression = expression;
    this.#root = root;
  }

  whole(): unknown {
    const value = this.#either(this.#root);
    if (this.#at < this.#tokens.length) this.#fail();
    return value;
  }

  #fail(): never {
    throw new VariableError(`${this.#expression}: not simulated: this JMESPath`);
  }

  #take(sign: string): boolean {
    if (this.#tokens[this.#at] !== sign) return false;
    this.#at++;
    return true;
  }

  /** Evaluates `||` alternatives and `|` pipes. */
  #either(from: unknown): unknown {
    let value = this.#path(from);
    for (;;)
      if (this.#take("||")) {
        const other = this.#path(from);
        if (value === undefined || value === null || value === "" || value === false) value = other;
      } else if (this.#take("|")) value = this.#path(value);
      else return value;
  }

  #path(from: unknown): unknown {
    let value = this.#first(from);
    let isMany = false;
    const each = (of: (one: unknown) => unknown): void => {
      value = isMany ? listIn(value).flatMap((one) => of(one) ?? []) : of(value);
    };
    for (;;) {
      if (this.#take("[]") || this.#take("[*]")) {
        if (isMany) value = listIn(value).flat();
        isMany = true;
      } else if (this.#take("[")) {
        const index = Number(this.#tokens[this.#at++]);
        if (!this.#take("]") || Number.isNaN(index)) this.#fail();
        each((one) => listIn(one).at(index));
      } else if (this.#take(".")) {
        if (this.#take("*")) {
          each((one) => (isRecord(one) ? Object.values(one) : undefined));
          isMany = true;
        } else {
          const name = this.#name();
          each((one) => (isRecord(one) ? own(one, name) : undefined));
        }
      } else return value;
    }
  }

  #name(): string {
    return (this.#tokens[this.#at++] ?? this.#fail()).replaceAll('"', "");
  }

  #first(from: unknown): unknown {
    const token = this.#tokens[this.#at] ?? this.#fail();
    if (token.startsWith("'")) {
      this.#at++;
      return token.slice(1, -1);
    }
    if (token.startsWith("`")) {
      this.#at++;
      return jsonOrText(token.slice(1, -1));
    }
    const name = this.#name();
    if (name === "@") return from;
    if (!this.#take("(")) return isRecord(from) ? own(from, name) : undefined;
    const args: unknown[] = [];
    while (!this.#take(")")) {
      args.push(this.#either(from));
      this.#take(",");
    }
    return (own(FUNCTIONS, name) ?? this.#fail())(...args);
  }
}

const VARIABLE = /\{\{(.*?)\}\}/g;

/** Recursively substitutes variables in part of a policy. */
export function filledIn(value: unknown, known: unknown): unknown {
  if (Array.isArray(value)) return listIn(value).map((one) => filledIn(one, known));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, one]) => [String(filledIn(key, known)), filledIn(one, known)]),
    );
  if (typeof value !== "string" || !value.includes("{{")) return value;
  const [, alone] = /^\{\{((?:(?!\}\}).)*)\}\}$/.exec(value.trim()) ?? [];
  if (alone !== undefined) return found(alone, known);
  return value.replaceAll(VARIABLE, (_, expression: string) => text(found(expression, known)));
}

function found(expression: string, known: unknown): unknown {
  const value = search(expression, known);
  if (value === undefined)
    throw new VariableError(`failed to resolve ${expression.trim()}: Unknown key in path`);
  return value;
}
