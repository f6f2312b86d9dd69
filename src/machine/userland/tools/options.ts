/** Arguments parsed getopt-style. */
export interface Options {
  has(flag: string): boolean;
  /** The last value given for an option. */
  value(option: string): string | undefined;
  /** All values of a repeated option, in order. */
  all(option: string): readonly string[];
  readonly rest: readonly string[];
  /** The GNU-style error without the program name, if parsing failed. */
  readonly problem: string | undefined;
}

/** A program's accepted options: short flags, short options with values, and long names mapped to short ones. */
export interface OptionRules {
  readonly flags: string;
  readonly values?: string;
  readonly long?: Readonly<Record<string, string>>;
  /** Options with an optional value, which must be attached (`sed -i.bak`). */
  readonly optional?: string;
  /** A bare number is the value of this option (`head -3`). */
  readonly number?: string;
  /** Stop option parsing at the first positional argument. */
  readonly strict?: boolean;
}

/** Resolves a long option. Like getopt, it accepts an unambiguous prefix. */
function letterOf(name: string, { long = {} }: OptionRules): string | undefined {
  if (Object.hasOwn(long, name)) return long[name];
  const fitting = Object.keys(long).filter((one) => one.startsWith(name));
  return fitting.length === 1 ? long[fitting[0] ?? ""] : undefined;
}

export function options(args: readonly string[], rules: OptionRules): Options {
  const found: [string, string][] = [];
  const rest: string[] = [];
  let problem: string | undefined;
  const takes = (letter: string): boolean => (rules.values ?? "").includes(letter);
  let i = 0;
  const value = (letter: string, joined: string): void => {
    const optionValue = joined === "" ? args[++i] : joined;
    if (optionValue === undefined) problem ??= `option requires an argument -- '${letter}'`;
    else found.push([letter, optionValue]);
  };
  const letters = (text: string): void => {
    for (let j = 0; j < text.length; j++) {
      const letter = text[j] as string;
      if (takes(letter)) {
        value(letter, text.slice(j + 1));
        return;
      }
      if (rules.optional?.includes(letter) === true) {
        found.push([letter, text.slice(j + 1)]);
        return;
      }
      if (rules.flags.includes(letter)) found.push([letter, ""]);
      else problem ??= `invalid option -- '${letter}'`;
    }
  };
  for (; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === "--") {
      for (const other of args.slice(i + 1)) rest.push(other);
      break;
    }
    if (arg.startsWith("--")) {
      const [name = "", ...valueParts] = arg.slice(2).split("=");
      const letter = letterOf(name, rules);
      if (letter === undefined) problem ??= `unrecognized option '--${name}'`;
      else if (takes(letter)) value(letter, valueParts.join("="));
      else found.push([letter, rules.optional?.includes(letter) === true ? valueParts.join("=") : ""]);
    } else if (rules.number !== undefined && /^-\d+$/.test(arg)) found.push([rules.number, arg.slice(1)]);
    else if (arg.startsWith("-") && arg.length > 1) letters(arg.slice(1));
    else {
      rest.push(arg);
      if (rules.strict === true) {
        for (const other of args.slice(i + 1)) rest.push(other);
        break;
      }
    }
  }
  return {
    rest,
    problem,
    has: (flag) => found.some(([f]) => f === flag),
    value: (option) => found.findLast(([f]) => f === option)?.[1],
    all: (option) => found.filter(([f]) => f === option).map(([, v]) => v),
  };
}
