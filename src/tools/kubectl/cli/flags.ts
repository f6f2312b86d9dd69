/** Typed parsing and lookup of flag values, with pflag's error messages. */
import { assert } from "../../../shared/assert";
import { parseBool } from "../../../shared/programs/pflag";
import type { Flag } from "./command";
import { durationOrProblem } from "./duration";
import { fail } from "./failure";
import { goQuote } from "./quote";

const INT_RANGES: Readonly<Partial<Record<string, bigint>>> = {
  int32: 2n ** 31n,
  int: 2n ** 63n,
  int64: 2n ** 63n,
};

/** Go's parse error if the text is not valid for the flag's type. */
function wrongValue(flag: Flag, text: string): string | undefined {
  switch (flag.type) {
    case "bool":
      return parseBool(text) === undefined
        ? `strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`
        : undefined;
    case "int":
    case "int32":
    case "int64":
      return wrongInt(text, INT_RANGES[flag.type] ?? 0n);
    case "duration": {
      const parsed = durationOrProblem(text);
      return typeof parsed === "string" ? parsed : undefined;
    }
    case "map": {
      const wrong = text.split(",").find((pair) => !pair.includes("="));
      return wrong === undefined || text === "" ? undefined : `${wrong} must be formatted as key=value`;
    }
    case "string":
    case "strings":
    case "array":
      return undefined;
  }
}

function wrongInt(text: string, limit: bigint): string | undefined {
  const at = `strconv.ParseInt: parsing ${goQuote(text)}`;
  if (!/^[-+]?(?:0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|[1-9]\d*|0)$/.test(text))
    return `${at}: invalid syntax`;
  const value = intOf(text);
  return value >= limit || value < -limit ? `${at}: value out of range` : undefined;
}

/** Parses an integer with an optional Go base prefix. */
function intOf(text: string): bigint {
  const digits = text.replace(/^[-+]/, "").replace(/^0([0-7])/, "0o$1");
  return text.startsWith("-") ? -BigInt(digits) : BigInt(digits);
}

/** The flag values of one command line. Reading an undeclared flag is a bug. */
export class FlagValues {
  readonly #known: ReadonlyMap<string, Flag>;
  readonly #values = new Map<string, string[]>();

  constructor(flags: readonly Flag[]) {
    this.#known = new Map(flags.map((flag) => [flag.name, flag]));
  }

  get known(): readonly Flag[] {
    return [...this.#known.values()];
  }

  /** Sets a flag from the command line. @throws Failure if the value is invalid for the flag's type */
  set(flag: Flag, text: string): void {
    const wrong = wrongValue(flag, text);
    if (wrong !== undefined) {
      const name = flag.short === undefined ? `--${flag.name}` : `-${flag.short}, --${flag.name}`;
      throw fail(`invalid argument ${goQuote(text)} for ${goQuote(name)} flag: ${wrong}`);
    }
    const before = this.#values.get(flag.name);
    if (before === undefined) this.#values.set(flag.name, [text]);
    else before.push(text);
  }

  /** The flags that were set, in a uniform form: `--image=a`. */
  get asArguments(): readonly string[] {
    return [...this.#values].flatMap(([name, texts]) => texts.map((text) => `--${name}=${text}`));
  }

  /** Whether the command declares the flag. */
  has(name: string): boolean {
    return this.#known.has(name);
  }

  /** Whether the flag was set on the command line. */
  changed(name: string): boolean {
    return this.#values.has(name);
  }

  string(name: string): string {
    return this.#last(name);
  }

  bool(name: string): boolean {
    return parseBool(this.#last(name)) ?? false;
  }

  int(name: string): number {
    const text = this.#last(name);
    return text === "" ? 0 : Number(intOf(text));
  }

  /** Returns a duration flag in microseconds. */
  duration(name: string): number {
    const text = this.#last(name);
    const parsed = text === "" ? 0 : durationOrProblem(text);
    assert(typeof parsed === "number", "checked when it was set");
    return parsed;
  }

  /** All values of a flag that may be repeated. */
  strings(name: string): readonly string[] {
    const flag = this.#flag(name);
    const values = this.#values.get(name) ?? (flag.default === undefined ? [] : [flag.default]);
    if (flag.type !== "strings" && flag.type !== "map") return values;
    return values.flatMap((text) => (text === "" ? [] : text.split(",")));
  }

  /** Returns the entries of a `map` flag. The last value for a key wins. */
  map(name: string): ReadonlyMap<string, string> {
    const pairs = this.strings(name).map((pair): [string, string] => {
      const at = pair.indexOf("=");
      return [pair.slice(0, at), pair.slice(at + 1)];
    });
    return new Map(pairs);
  }

  #flag(name: string): Flag {
    const flag = this.#known.get(name);
    assert(flag !== undefined, () => `no flag --${name} is declared`);
    return flag;
  }

  #last(name: string): string {
    const flag = this.#flag(name);
    return this.#values.get(name)?.at(-1) ?? flag.default ?? (flag.type === "bool" ? "false" : "");
  }
}
