/** `jq` 1.7: filters for JSON, on files and in pipes. */
import { parseJson } from "../../../../shared/data/read-json";
import { withBudget, WorkBudget } from "../../../../shared/programs/work-budget";
import type { Task } from "../../../kernel/task";
import { SECOND } from "../../../kernel/time";
import type { ShellIo } from "../../shell/shell-io";
import { readNamed } from "../inputs";
import type { Filter } from "./ast";
import { NATIVES } from "./builtins";
import { JqUndefined, Machine } from "./evaluate";
import { JqSyntaxError, parseDefinitions, parseFilter } from "./parse";
import { PRELUDE } from "./prelude";
import { isTrue, JqError, toJson, tooLong } from "./values";

/** The number of evaluation steps per simulated millisecond. */
const STEPS = 2000;
/** The work budget per input value, including printing. */
const MAX_WORK = 60_000_000;

interface Settings {
  readonly flags: ReadonlySet<string>;
  readonly indent: string;
  readonly variables: ReadonlyMap<string, unknown>;
  readonly filter: string;
  readonly files: readonly string[];
}

const LONG: Readonly<Record<string, string>> = {
  "raw-output": "r",
  "compact-output": "c",
  "null-input": "n",
  slurp: "s",
  "raw-input": "R",
  "sort-keys": "S",
  "join-output": "j",
  "exit-status": "e",
  "color-output": "C",
  "monochrome-output": "M",
  "ascii-output": "a",
  tab: "t",
};
const LETTERS = "rcnsRSjeCMa";
const USAGE = `Usage:\tjq [OPTIONS] FILTER [FILES...]
\tjq -n FILTER
Common options: -r (texts without quotes), -c (one line each), -s (all input as one list), -n (no input),
--arg NAME VALUE
`;

/** Prints an error and returns undefined if the arguments are invalid. */
function settingsOf(io: ShellIo): Settings | undefined {
  const flags = new Set<string>();
  const variables = new Map<string, unknown>([["ENV", Object.fromEntries(io.env)]]);
  const named: Record<string, unknown> = {};
  const rest: string[] = [];
  const wrong = (text: string): undefined => {
    io.err(`jq: error: ${text}\nUse jq --help for help with command-line options,\n`);
    io.err("or see the jq manpage, or online docs  at https://jqlang.github.io/jq\n");
  };
  let indent = "  ";
  const { args } = io;
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (!arg.startsWith("-") || arg === "-") {
      rest.push(arg);
      continue;
    }
    const takes = (count: number): readonly string[] => args.slice(i + 1, (i += count) + 1);
    if (arg === "--arg" || arg === "--argjson" || arg === "--slurpfile" || arg === "--rawfile") {
      const [name, argValue] = takes(2);
      if (name === undefined || argValue === undefined)
        return wrong(`${arg} takes two parameters (e.g. ${arg} varname value)`);
      const text = arg.endsWith("file") ? readNamed(io, argValue) : argValue;
      if (text === undefined) return undefined;
      const values = arg === "--arg" || arg === "--rawfile" ? [text] : jsonValues(text);
      if (values === undefined) return wrong(`Invalid JSON text passed to ${arg}`);
      named[name] = arg === "--slurpfile" ? values : values[0];
      variables.set(name, named[name]);
    } else if (arg === "--indent") indent = " ".repeat(Math.min(7, Number(takes(1)[0]) || 0));
    else if (arg === "-f" || arg === "--from-file") {
      const text = readNamed(io, takes(1)[0] ?? "");
      if (text === undefined) return undefined;
      rest.unshift(text);
    } else {
      const letters = arg.startsWith("--") ? [LONG[arg.slice(2)]] : arg.slice(1).split("");
      for (const letter of letters) {
        if (letter === undefined || !(LETTERS.includes(letter) || letter === "t"))
          return wrong(`Unknown option: ${arg}`);
        flags.add(letter);
      }
    }
  }
  variables.set("__prog_args", null).set("named", named);
  // The filter defaults to `.` if stdin or stdout is not a terminal.
  const [filter = io.input.piped || !io.isTerminal ? "." : undefined, ...files] = rest;
  if (filter === undefined) {
    io.err(USAGE);
    return undefined;
  }
  return { flags, indent: flags.has("c") ? "" : flags.has("t") ? "\t" : indent, variables, filter, files };
}

/** Parses concatenated JSON values. Returns undefined if the input is invalid. */
function jsonValues(text: string): unknown[] | undefined {
  const found: unknown[] = [];
  for (let rest = text.trim(); rest !== "";) {
    const end = endOfValue(rest);
    try {
      found.push(parseJson(rest.slice(0, end)));
    } catch {
      return undefined;
    }
    rest = rest.slice(end).trimStart();
  }
  return found;
}

/** Returns the end offset of the first JSON value. */
function endOfValue(text: string): number {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const c = text[i] as string;
    if (c === '"') {
      for (i++; i < text.length && text[i] !== '"'; i++) if (text[i] === "\\") i++;
      if (depth === 0) return i + 1;
    } else if (c === "{" || c === "[") depth++;
    else if (c === "}" || c === "]") {
      if (--depth <= 0) return i + 1;
    } else if (depth === 0 && /[\s"{[]/.test(text[i + 1] ?? " ")) return i + 1;
  }
  return text.length;
}

function* inputsOf(io: ShellIo, { flags, files }: Settings): Task<unknown[] | number> {
  if (flags.has("n")) return [null];
  let text = files.length === 0 ? yield* io.input.rest() : "";
  let failed = false;
  for (const file of files) {
    const one = readNamed(io, file);
    if (one === undefined) failed = true;
    else text += one;
  }
  if (failed) return 2;
  if (flags.has("R")) return flags.has("s") ? [text] : text.replace(/\n$/, "").split("\n");
  const values = jsonValues(text);
  if (values === undefined) {
    const line = wrongLine(text);
    io.err(`jq: parse error: Invalid literal at line ${line}, column 0\n`);
    return 2;
  }
  return flags.has("s") ? [values] : values;
}

/** Returns the line number of the first invalid value. */
function wrongLine(text: string): number {
  let at = text.length - text.trimStart().length;
  while (at < text.length) {
    const end = at + endOfValue(text.slice(at));
    if (jsonValues(text.slice(at, end)) === undefined) return text.slice(0, end).split("\n").length;
    at = end + (text.slice(end).length - text.slice(end).trimStart().length);
  }
  return text.split("\n").length;
}

function parsed(io: ShellIo, text: string): Filter | undefined {
  try {
    return parseFilter(text);
  } catch (e) {
    if (!(e instanceof JqSyntaxError)) throw e;
    io.err(`jq: error: ${e.message}\njq: 1 compile error\n`);
    return undefined;
  }
}

export function* jq(io: ShellIo): Task<number> {
  const settings = settingsOf(io);
  if (settings === undefined) return 2;
  const filter = parsed(io, settings.filter);
  if (filter === undefined) return 3;
  const inputs = yield* inputsOf(io, settings);
  if (typeof inputs === "number") return inputs;
  const { flags, indent } = settings;
  const machine = new Machine(NATIVES, io.process.wallTime / SECOND);
  const scope = machine.scope(settings.variables, parseDefinitions(PRELUDE));
  let code = 0;
  let last: unknown;
  for (const input of inputs) {
    let seen = 0;
    const budget = new WorkBudget(MAX_WORK, tooLong);
    const values = machine.values({ filter, scope }, input);
    try {
      for (;;) {
        const { done, value } = withBudget(budget, () => values.next());
        if (done === true) break;
        yield* io.work((machine.steps - seen) * 4);
        seen = machine.steps;
        last = value;
        const raw = typeof value === "string" && (flags.has("r") || flags.has("j"));
        if (raw) budget.spend(value.length);
        const text = raw ? value : withBudget(budget, () => toJson(value, indent, flags.has("S")));
        io.out(text + (flags.has("j") ? "" : "\n"));
      }
    } catch (e) {
      if (e instanceof JqUndefined) {
        io.err(`jq: error: ${e.message} at <top-level>, line 1:\n${settings.filter}\njq: 1 compile error\n`);
        return 3;
      }
      if (!(e instanceof JqError)) throw e;
      io.err(`jq: error (at ${flags.has("n") ? "<unknown>" : "<stdin>:0"}): ${e.message}\n`);
      code = 5;
    } finally {
      values.return();
    }
    yield Math.ceil(machine.steps / STEPS) * 1000;
    machine.steps = 0;
  }
  if (code === 0 && flags.has("e")) return last === undefined ? 4 : isTrue(last) ? 0 : 1;
  return code;
}
