/** Evaluates `test` and `[`. */

/** Returns a file's metadata, or undefined if it does not exist. */
export type StatLookup = (
  name: string,
) =>
  | { readonly kind: "file" | "folder" | "link" | "device"; readonly size: number; readonly mode: number }
  | undefined;

/**
 * Evaluates a condition. The precedence from highest to lowest is `!`, `-a`, `-o`.
 * @param args the arguments without the command name and the closing `]`
 * @returns the result or an error message
 */
export function evaluateTest(args: readonly string[], stat: StatLookup): boolean | string {
  // With three arguments, a binary operator takes priority even if its operands look like operators.
  if (args.length <= 3) return term(args, stat);
  let any = false;
  for (const alternative of split(args, "-o")) {
    let all = true;
    for (const part of split(alternative, "-a")) {
      const one = term(part, stat);
      if (typeof one === "string") return one;
      all &&= one;
    }
    any ||= all;
  }
  return any;
}

function split(args: readonly string[], at: string): string[][] {
  const parts: string[][] = [[]];
  for (const arg of args) {
    if (arg === at && parts.at(-1)?.length !== 0) parts.push([]);
    else parts.at(-1)?.push(arg);
  }
  return parts;
}

function term(args: readonly string[], stat: StatLookup): boolean | string {
  let negated = false;
  let at = 0;
  while (
    args[at] === "!" &&
    args.length - at > 1 &&
    !(args.length - at === 3 && BINARY.has(args[at + 1] ?? ""))
  ) {
    negated = !negated;
    at++;
  }
  const result = plain(args.slice(at), stat);
  return typeof result === "string" ? result : result !== negated;
}

function plain(args: readonly string[], stat: StatLookup): boolean | string {
  const [a = "", b = "", c = ""] = args;
  switch (args.length) {
    case 0:
    case 1:
      return a !== "";
    case 2:
      return UNARY.get(a)?.(stat, b) ?? `${a}: unary operator expected`;
    case 3:
      if (b === "-a") return a !== "" && c !== "";
      if (b === "-o") return a !== "" || c !== "";
      return BINARY.get(b)?.(a, c) ?? `${b}: binary operator expected`;
    default:
      return "too many arguments";
  }
}

const hasMode =
  (bits: number) =>
  (stat: StatLookup, name: string): boolean =>
    ((stat(name)?.mode ?? 0) & bits) !== 0;

const UNARY: ReadonlyMap<string, (stat: StatLookup, text: string) => boolean> = new Map([
  ["-f", (stat, name) => stat(name)?.kind === "file"],
  ["-d", (stat, name) => stat(name)?.kind === "folder"],
  ["-c", (stat, name) => stat(name)?.kind === "device"],
  ["-L", (stat, name) => stat(name)?.kind === "link"],
  ["-h", (stat, name) => stat(name)?.kind === "link"],
  ["-e", (stat, name) => stat(name) !== undefined],
  ["-s", (stat, name) => (stat(name)?.size ?? 0) > 0],
  ["-r", hasMode(0o444)],
  ["-w", hasMode(0o222)],
  ["-x", hasMode(0o111)],
  ["-z", (_stat, text) => text === ""],
  ["-n", (_stat, text) => text !== ""],
]);

const integers =
  (compare: (a: number, b: number) => boolean) =>
  (a: string, b: string): boolean | string => {
    const wrong = [a, b].find((text) => !/^\s*[-+]?\d+\s*$/.test(text));
    return wrong === undefined ? compare(Number(a), Number(b)) : `${wrong}: integer expression expected`;
  };

const BINARY: ReadonlyMap<string, (a: string, b: string) => boolean | string> = new Map<
  string,
  (a: string, b: string) => boolean | string
>([
  ["=", (a, b) => a === b],
  ["==", (a, b) => a === b],
  ["!=", (a, b) => a !== b],
  ["<", (a, b) => a < b],
  [">", (a, b) => a > b],
  ["-eq", integers((a, b) => a === b)],
  ["-ne", integers((a, b) => a !== b)],
  ["-lt", integers((a, b) => a < b)],
  ["-le", integers((a, b) => a <= b)],
  ["-gt", integers((a, b) => a > b)],
  ["-ge", integers((a, b) => a >= b)],
]);
