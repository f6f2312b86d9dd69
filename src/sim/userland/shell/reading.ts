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

/** Exit code of a `read` that has waited long enough. */
const EXIT_TIMEOUT = 142;
const CLOSED = "invalid file descriptor: Bad file descriptor";

/** Reads a line into variables. */
export function* read(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "rs", values: "ptanNdui" });
  if (given.problem !== undefined) return io.complain(`read: ${given.problem}`, 2);
  const input = io.inputAt(Number(given.value("u") ?? 0));
  if (input === undefined) return io.complain(`read: ${given.value("u")}: ${CLOSED}`);
  const names = given.rest.length === 0 ? ["REPLY"] : given.rest;
  const wrong = names.find((name) => !NAME.test(name));
  if (wrong !== undefined) return io.complain(`read: \`${wrong}': not a valid identifier`);
  if (!input.piped) io.err(given.value("p") ?? "");
  const typed = yield* lineOf({ ...io, input }, given.value("t"));
  if (typeof typed === "number") return typed;
  const line = given.has("r") ? typed.text : typed.text.replace(/\\(.)/g, "$1");
  const { variables } = io.state;
  const separators = io.env.get("IFS") ?? variables.get("IFS") ?? " \t\n";
  const array = given.value("a");
  if (array !== undefined) {
    const words = splitText(line, separators);
    const from = Number(words[0] === "" && /^\s/.test(line));
    setArray(io.state, array, words.slice(from, words.at(-1) === "" ? -1 : undefined));
  } else
    for (const [i, value] of cut(line, separators, names.length).entries())
      if (!setVariable(io, names[i] ?? "", value)) return io.complain(readOnly(names[i] ?? ""));
  return typed.ended ? 1 : 0;
}

/** `mapfile -t LINES`: all lines into an array. */
export function* mapfile(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "t", values: "dnsOu" });
  if (given.problem !== undefined) return io.complain(`mapfile: ${given.problem}`, 2);
  const [name = "MAPFILE"] = given.rest;
  if (!NAME.test(name)) return io.complain(`mapfile: \`${name}': not a valid identifier`);
  const input = io.inputAt(Number(given.value("u") ?? 0));
  if (input === undefined) return io.complain(`mapfile: ${given.value("u")}: ${CLOSED}`);
  const lines: string[] = [];
  const most = Number(given.value("n") ?? 0) || Infinity;
  for (let left = Number(given.value("s") ?? 0); lines.length < most;) {
    const row = yield* input.row();
    if (row === undefined) break;
    if (left-- <= 0) lines.push(given.has("t") || !row.whole ? row.text : `${row.text}\n`);
  }
  setArray(io.state, name, lines);
  return 0;
}

/** The next line, or the exit code of a wait that came to nothing. */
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

/** Cuts a line for so many variables: the last has what is left. Blanks are one cut however many they are. */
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

/** `getopts ab: NAME`: the next option of the shell's arguments. */
export function* getopts(io: ShellIo): Task<number> {
  const [letters = "", name = "", ...given] = io.args;
  const { variables } = io.state;
  const args = given.length > 0 ? given : io.state.args;
  // OPTIND counts arguments; within one that has several letters, so does what stands behind the point.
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
  if (place < 0 && !letters.startsWith(":")) io.complain(`illegal option -- ${option}`);
  if (takes) variables.set("OPTARG", joined === "" ? (args[at] ?? "") : joined);
  const next = takes ? at + (joined === "" ? 2 : 1) : joined === "" ? at + 1 : undefined;
  variables.set("OPTIND", next === undefined ? `${at}.${letter + 1}` : String(next));
  return 0;
}
