/** Builtins that read into variables: read, mapfile, getopts. */
import { race, type Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import type { Future } from "../../kernel/future";
import { NAME } from "./declare";
import { splitText } from "./expand";
import type { ShellIo } from "./shell-io";
import { setArray } from "./shell-state";
import { INTERRUPTED } from "../process/signals";
import { options } from "../tools/options";
import { readOnly, setVariable } from "./variables";

/** The exit code when `read` times out. */
const EXIT_TIMEOUT = 142;
const CLOSED = "invalid file descriptor: Bad file descriptor";

/** Reads a line into variables. */
export function* read(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "rs", values: "ptanNdui" });
  if (opts.problem !== undefined) return io.printError(`read: ${opts.problem}`, 2);
  const input = io.inputAt(Number(opts.value("u") ?? 0));
  if (input === undefined) return io.printError(`read: ${opts.value("u")}: ${CLOSED}`);
  const names = opts.rest.length === 0 ? ["REPLY"] : opts.rest;
  const wrong = names.find((name) => !NAME.test(name));
  if (wrong !== undefined) return io.printError(`read: \`${wrong}': not a valid identifier`);
  if (!input.piped) io.err(opts.value("p") ?? "");
  const typed = yield* lineOf({ ...io, input }, opts.value("t"));
  if (typeof typed === "number") return typed;
  const line = opts.has("r") ? typed.text : typed.text.replace(/\\(.)/g, "$1");
  const { variables } = io.state;
  const separators = io.env.get("IFS") ?? variables.get("IFS") ?? " \t\n";
  const array = opts.value("a");
  if (array !== undefined) {
    const words = splitText(line, separators);
    const from = Number(words[0] === "" && /^\s/.test(line));
    setArray(io.state, array, words.slice(from, words.at(-1) === "" ? -1 : undefined));
  } else
    for (const [i, value] of cut(line, separators, names.length).entries())
      if (!setVariable(io, names[i] ?? "", value)) return io.printError(readOnly(names[i] ?? ""));
  return typed.ended ? 1 : 0;
}

/** `mapfile -t LINES`: reads all lines into an array. */
export function* mapfile(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "t", values: "dnsOu" });
  if (opts.problem !== undefined) return io.printError(`mapfile: ${opts.problem}`, 2);
  const [name = "MAPFILE"] = opts.rest;
  if (!NAME.test(name)) return io.printError(`mapfile: \`${name}': not a valid identifier`);
  const input = io.inputAt(Number(opts.value("u") ?? 0));
  if (input === undefined) return io.printError(`mapfile: ${opts.value("u")}: ${CLOSED}`);
  const lines: string[] = [];
  const maxLines = Number(opts.value("n") ?? 0) || Infinity;
  for (let left = Number(opts.value("s") ?? 0); lines.length < maxLines;) {
    const row = yield* input.row();
    if (row === undefined) break;
    if (left-- <= 0) lines.push(opts.has("t") || !row.whole ? row.text : `${row.text}\n`);
  }
  setArray(io.state, name, lines);
  return 0;
}

/** Returns the next line, or an exit code if the read fails or times out. */
function* lineOf(
  { process, input, place }: ShellIo,
  limit: string | undefined,
): Task<{ readonly text: string; readonly ended: boolean } | number> {
  const reading = process.spawn("read", input.row());
  const { kernel } = process;
  const ends = [reading.done as Future<unknown>, place.group.ended as Future<unknown>];
  const timer = limit === undefined ? undefined : process.spawn("timeout", pause(Number(limit) * SECOND));
  if (timer !== undefined) ends.push(timer.done as Future<unknown>);
  const which = yield* race(kernel, ends);
  timer?.cancel();
  if (which !== 0) {
    reading.cancel();
    return which === 1 ? INTERRUPTED : EXIT_TIMEOUT;
  }
  const row = reading.done.value;
  return { text: row?.text ?? "", ended: row?.whole !== true };
}

function* pause(time: number): Task {
  yield Math.round(time) || 0;
}

/** Splits a line into `count` fields, with the remainder in the last. Runs of whitespace count as one separator. */
function cut(line: string, separators: string, count: number): string[] {
  const blank = separators.trim() === "" && separators !== "";
  let rest = blank ? line.trim() : line;
  return Array.from({ length: count }, (_, i) => {
    let end = i === count - 1 ? rest.length : 0;
    while (end < rest.length && !separators.includes(rest.charAt(end))) end++;
    const value = rest.slice(0, end);
    rest = blank ? rest.slice(end).trimStart() : rest.slice(end + 1);
    return value;
  });
}

/** `getopts ab: NAME`: parses the next option from the positional parameters. */
export function* getopts(io: ShellIo): Task<number> {
  const [letters = "", name = "", ...explicitArgs] = io.args;
  const { variables } = io.state;
  const args = explicitArgs.length > 0 ? explicitArgs : io.state.args;
  // OPTIND holds the argument index, followed by a dot and the position within grouped options.
  const [at = 1, letter = 1] = (variables.get("OPTIND") ?? "1").split(".").map(Number);
  const arg = args[at - 1] ?? "";
  if (!/^-./.test(arg) || arg === "--") {
    variables.set(name, "?");
    variables.set("OPTIND", String(arg === "--" ? at + 1 : at));
    return 1;
  }
  const option = arg.charAt(letter);
  const place = letters.replace(/^:/, "").indexOf(option);
  const takes = place >= 0 && letters.replace(/^:/, "")[place + 1] === ":";
  const joined = arg.slice(letter + 1);
  variables.set(name, place < 0 ? "?" : option);
  variables.delete("OPTARG");
  if (place < 0 && !letters.startsWith(":")) io.printError(`illegal option -- ${option}`);
  if (takes) variables.set("OPTARG", joined === "" ? (args[at] ?? "") : joined);
  const next = takes ? at + (joined === "" ? 2 : 1) : joined === "" ? at + 1 : undefined;
  variables.set("OPTIND", next === undefined ? `${at}.${letter + 1}` : String(next));
  return 0;
}
