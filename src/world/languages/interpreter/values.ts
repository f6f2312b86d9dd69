/** Runtime values of interpreted programs. None gives access to the page's own objects. */

/** Thrown when a program uses an unsupported feature. A stand-in then runs instead. */
export const UNSUPPORTED = new Error("more than a small program");

export type Value = string | number | boolean | null | undefined | readonly Value[] | Thing;
/** @param named Python's keyword arguments */
export type Act = (args: readonly Value[], named: ReadonlyMap<string, Value>) => Value;

/** An object, a function or a module. */
export class Thing {
  readonly fields: Map<string, Value>;
  /** True for plain data, where a missing field is absent rather than unmodeled. */
  readonly isData: boolean;
  readonly act: Act | undefined;

  constructor(fields: Iterable<readonly [string, Value]>, isData: boolean, act?: Act) {
    this.fields = new Map(fields);
    this.isData = isData;
    this.act = act;
  }
}

/** A Python float, including whole values such as 3.0. */
export class Float extends Thing {
  readonly number: number;

  constructor(number: number) {
    super([], false);
    if (!Number.isFinite(number)) throw UNSUPPORTED;
    this.number = number;
  }

  get text(): string {
    const size = Math.abs(this.number);
    if (size >= 1e16 || (size > 0 && size < 1e-4))
      return this.number.toExponential().replace(/(?<=e[+-])\d$/, "0$&");
    return Number.isInteger(this.number) ? this.number.toFixed(1) : String(this.number);
  }
}

/** Unwraps a `Float`, and returns other values unchanged. */
export const bare = (value: Value): Value => (value instanceof Float ? value.number : value);

/** A Python exception. The message starts with the class name. */
export class Raised extends Error {
  override readonly name = "Raised";
}

export const data = (fields: Iterable<readonly [string, Value]>): Thing => new Thing(fields, true);
export const action = (act: Act): Thing => new Thing([], false, act);

/** Creates a built-in module or object. */
export function thing(fields: Readonly<Record<string, Value | Act>>, act?: Act): Thing {
  const made = Object.entries(fields).map(
    ([name, one]) => [name, typeof one === "function" ? action(one) : one] as const,
  );
  return new Thing(made, false, act);
}

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);

export function invoke(
  what: Value,
  args: readonly Value[],
  named: ReadonlyMap<string, Value> = new Map(),
): Value {
  if (!(what instanceof Thing) || what.act === undefined) throw UNSUPPORTED;
  return what.act(args, named);
}

/** Limits on the size and depth of values. */
const LONGEST = 1_000_000;
const LONGEST_LIST = 10_000;
const DEEPEST = 8;

export function bounded(text: string): string {
  if (text.length > LONGEST) throw UNSUPPORTED;
  return text;
}

/** Checks the length limit before allocating the result. */
export function joined(texts: readonly string[], between: string): string {
  if (texts.reduce((sum, { length }) => sum + length + between.length, 0) > LONGEST) throw UNSUPPORTED;
  return texts.join(between);
}

/** Replaces the matches of a pattern, which must have one capture group. */
export const replaced = (text: string, places: RegExp, by: (found: string) => string): string =>
  joined(
    text.split(places).map((part, i) => (i % 2 === 0 ? part : by(part))),
    "",
  );

/** Empty lists and maps are unsupported, because their truthiness differs between languages. */
export function isTrue(value: Value): boolean {
  if (isList(value) ? value.length === 0 : value instanceof Thing && value.isData && value.fields.size === 0)
    throw UNSUPPORTED;
  return Boolean(bare(value));
}

export function jsonOf(value: Value, depth = 0): string {
  if (depth > DEEPEST) throw UNSUPPORTED;
  let length = 0;
  const inner = (one: Value): string => {
    const text = jsonOf(one, depth + 1);
    if ((length += text.length + 1) > LONGEST) throw UNSUPPORTED;
    return text;
  };
  if (value instanceof Float) return value.text;
  if (isList(value)) return `[${value.map(inner).join(",")}]`;
  if (!(value instanceof Thing)) return JSON.stringify(value ?? null);
  if (!value.isData) throw UNSUPPORTED;
  const fields = [...value.fields].filter(([, one]) => one !== undefined);
  return `{${fields.map(([name, one]) => `${JSON.stringify(name)}:${inner(one)}`).join(",")}}`;
}

/** Formats a value for printing. `null` represents Python's None; `undefined` occurs only in JavaScript. */
export function textOf(value: Value, isPython = false): string {
  if (value instanceof Float) return value.text;
  const said = value instanceof Thing && invoke(value.fields.get("toString"), []);
  if (typeof said === "string") return said;
  if (typeof value === "object" && value !== null) throw UNSUPPORTED;
  if (isPython && typeof value === "boolean") return value ? "True" : "False";
  return isPython && (value ?? null) === null ? "None" : String(value);
}

/** Substitutes `%s` and `%d`, leaving unused arguments in `rest`. */
export const filled = (text: string, rest: Value[], isPython: boolean): string =>
  replaced(text, /(%[sd])/, (place) => {
    if (rest.length === 0) return place;
    const next = rest.shift();
    return textOf(place === "%d" && next instanceof Float ? Math.trunc(next.number) : next, isPython);
  });

function ofText(text: string, name: string): Value {
  const gives = (make: (other: string) => Value): Thing => action(([other = ""]) => make(textOf(other)));
  if (name === "length") return text.length;
  if (/^(?:trim|strip)$/.test(name)) return gives(() => text.trim());
  if (/^(?:toUpperCase|upper)$/.test(name)) return gives(() => text.toUpperCase());
  if (/^(?:toLowerCase|lower)$/.test(name)) return gives(() => text.toLowerCase());
  if (/^(?:toString|encode|decode)$/.test(name)) return gives(() => text);
  if (/^starts[wW]ith$/.test(name)) return gives((other) => text.startsWith(other));
  if (name === "join")
    return action(([list]) => {
      if (!isList(list)) throw UNSUPPORTED;
      return joined(
        list.map((one) => textOf(one)),
        text,
      );
    });
  if (name !== "format") throw UNSUPPORTED;
  return action((args, named) => {
    let next = 0;
    const at = (key: string): Value =>
      /^\d*$/.test(key) ? args[key === "" ? next++ : Number(key)] : named.get(key);
    return replaced(text, /\{(\w*)\}/, (key) => textOf(at(key), true));
  });
}

export function fieldOf(value: Value, name: string, isPython: boolean): Value {
  if (typeof value === "string") return ofText(value, name);
  if (typeof value === "number" && name === "toString")
    return action(([radix]) => {
      if (radix !== undefined) throw UNSUPPORTED;
      return String(value);
    });
  if (isList(value) && /^(?:\d+|length)$/.test(name))
    return name === "length" ? value.length : value[Number(name)];
  if (isList(value) && name === (isPython ? "append" : "push"))
    return action((more) => {
      if (value.length >= LONGEST_LIST) throw UNSUPPORTED;
      // Lists are read-only for module implementations, but programs may mutate their own.
      (value as Value[]).push(...more);
      return isPython ? null : value.length;
    });
  if (!(value instanceof Thing)) throw UNSUPPORTED;
  const { fields, isData } = value;
  if (fields.has(name) || (isData && !isPython)) return fields.get(name);
  if (isData && name === "get") return action(([key, usual = null]) => fields.get(textOf(key)) ?? usual);
  throw UNSUPPORTED;
}

/** A lexical scope. */
export class Scope {
  readonly names = new Map<string, Value>();
  /** Names declared with Python's `global`. */
  readonly shared = new Set<string>();
  readonly outer: Scope | undefined;
  /** The remaining call budget for this instant, the call depth, and the innermost scope. */
  readonly effort: { left: number; depth: number; here: Scope };

  constructor(outer?: Scope) {
    this.outer = outer;
    this.effort = outer?.effort ?? { left: 0, depth: 0, here: this };
  }

  /** Finds the scope that defines a name. */
  holder(name: string): Scope | undefined {
    return this.names.has(name) ? this : this.outer?.holder(name);
  }

  get(name: string): Value {
    const holder = this.holder(name);
    if (holder === undefined) throw UNSUPPORTED;
    return holder.names.get(name);
  }
}
