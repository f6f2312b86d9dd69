/** Evaluates `test` and `[`. */

/** Returns a file's metadata, or undefined if it does not exist. */
export type StatLookup = (
  name: string,
) =>
  | { readonly kind: "file" | "folder" | "link" | "device"; readonly size: number; readonly mode: number }
  | undefined;

/**
 * Does a condition hold? `-a` binds tighter than `-o`, and `!` than both.
 * @param args without the name of the program and without `]`
 * @returns a text: what is wrong with it
 */
export function evaluateTest(args: readonly string[], ask: StatLookup): boolean | string {
  // What has an operator in the middle is about its two sides, whatever they are.
  if (args.length <= 3) return term(args, ask);
  let any = false;
  for (const alternative of split(args, "-o")) {
    let all = true;
    for (const part of split(alternative, "-a")) {
      const one = term(part, ask);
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

function term(args: readonly string[], ask: StatLookup): boolean | string {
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
  const result = plain(args.slice(at), ask);
  return typeof result === "string" ? result : result !== negated;
}

function plain(args: readonly string[], ask: StatLookup): boolean | string {
  const [a = "", b = "", c = ""] = args;
  switch (args.length) {
    case 0:
    case 1:
      return a !== "";
    case 2:
      return UNARY.get(a)?.(ask, b) ?? `${a}: unary operator expected`;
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
  (ask: StatLookup, name: string): boolean =>
    ((ask(name)?.mode ?? 0) & bits) !== 0;

const UNARY: ReadonlyMap<string, (ask: StatLookup, text: string) => boolean> = new Map([
  ["-f", (ask, name) => ask(name)?.kind === "file"],
  ["-d", (ask, name) => ask(name)?.kind === "folder"],
  ["-c", (ask, name) => ask(name)?.kind === "device"],
  ["-L", (ask, name) => ask(name)?.kind === "link"],
  ["-h", (ask, name) => ask(name)?.kind === "link"],
  ["-e", (ask, name) => ask(name) !== undefined],
  ["-s", (ask, name) => (ask(name)?.size ?? 0) > 0],
  ["-r", hasMode(0o444)],
  ["-w", hasMode(0o222)],
  ["-x", hasMode(0o111)],
  ["-z", (_ask, text) => text === ""],
  ["-n", (_ask, text) => text !== ""],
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
