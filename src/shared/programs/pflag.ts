/** Separates flags from positional arguments. Models spf13/pflag and Go's `flag` package. */

export interface FlagName {
  readonly name: string;
  readonly short?: string | undefined;
}

export interface FlagStyle {
  /** Stop parsing flags at the first positional argument. */
  readonly stopsAtFirstArgument?: boolean;
  /** Accept a single dash for long names, like the `flag` package. */
  readonly oneDash?: boolean;
}

interface FlagSet<F> extends FlagStyle {
  /** If two flags share a name or shorthand, the first wins. */
  readonly known: readonly F[];
  /** Returns the value of a flag passed without one, or undefined if a value is required. */
  bareValue(flag: F): string | undefined;
  set(flag: F, text: string): void;
  /** Reports an error. If this does not throw, the token is skipped. */
  refuse(problem: string): void;
}

/** Flag names may be written with underscores. */
export const normalize = (name: string): string => name.replaceAll("_", "-");

export function parseBool(text: string): boolean | undefined {
  if (["1", "t", "T", "true", "TRUE", "True"].includes(text)) return true;
  if (["0", "f", "F", "false", "FALSE", "False"].includes(text)) return false;
  return undefined;
}

/**
 * Sets the flags.
 * @returns the positional arguments, and how many came before `--`
 */
export function scanFlags<F extends FlagName>(
  argv: readonly string[],
  { known, bareValue, set, refuse, stopsAtFirstArgument = false, oneDash = false }: FlagSet<F>,
): { readonly args: readonly string[]; readonly argsBeforeDash: number | undefined } {
  const rest = [...argv];
  const take = (flag: F, joined: string | undefined, typed: string): void => {
    const value = joined ?? bareValue(flag) ?? rest.shift();
    if (value === undefined) refuse(`flag needs an argument: ${typed}`);
    else set(flag, value);
  };
  /** @returns the first unknown shorthand, if any */
  const shorthands = (cluster: string): string | undefined => {
    let after = cluster;
    for (const letter of cluster) {
      const flag = known.find(({ short }) => short === letter);
      if (flag === undefined) return letter;
      after = after.slice(letter.length);
      const isValue = /^=./s.test(after) || (after !== "" && bareValue(flag) === undefined);
      take(flag, isValue ? after.replace(/^=(?=.)/s, "") : undefined, `'${letter}' in -${letter}`);
      if (isValue) break;
    }
    return undefined;
  };
  const read = (token: string): void => {
    if (/^--[-=]/.test(token)) return refuse(`bad flag syntax: ${token}`);
    const isLong = token.startsWith("--");
    const [name = "", joined] = token.slice(isLong ? 2 : 1).split(/=(.*)/s);
    const flag =
      isLong || oneDash ? known.find((candidate) => candidate.name === normalize(name)) : undefined;
    if (flag !== undefined) return take(flag, joined, `${oneDash ? "-" : "--"}${name}`);
    const unknown = isLong ? name : shorthands(token.slice(1));
    if (unknown === undefined) return;
    if (oneDash) refuse(`flag provided but not defined: -${name}`);
    else refuse(isLong ? `unknown flag: --${name}` : `unknown shorthand flag: '${unknown}' in ${token}`);
  };
  const args: string[] = [];
  while (rest.length > 0 && rest[0] !== "--" && !(stopsAtFirstArgument && args.length > 0)) {
    const token = rest.shift() ?? "";
    if (token.startsWith("-") && token !== "-") read(token);
    else args.push(token);
  }
  const hasDash = rest[0] === "--";
  return {
    args: [...args, ...rest.slice(hasDash ? 1 : 0)],
    argsBeforeDash: hasDash ? args.length : undefined,
  };
}
