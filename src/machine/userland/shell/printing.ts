/** Builtins that also exist as programs: echo, printf, test, pwd, true, false, kill. */
import { resolvePath } from "../../../shared/text/path";
import { dateText, unixTime } from "../text/dates";
import type { Task } from "../../kernel/task";
import { evaluateTest } from "../../shell/condition";
import { unescaped, unescapedUntilStop } from "../../shell/escapes";
import { filledFormat, shownFloat, shownInteger, shownText, type Directive } from "../text/format";
import type { ShellIo, ShellProgram } from "./shell-io";
import { jobOf } from "./shell-state";
import { isStopped, sendSignal } from "../process/send-signal";
import { signalName } from "../process/signals";
import { readOnly, setVariable } from "./variables";

function* echo(io: ShellIo): Task<number> {
  const { state, child, place } = io;
  // dash's builtin always interprets escapes and supports only -n.
  const isDash = child === undefined && !state.isBash && !place.system.dialect.busybox;
  let { args } = io;
  let newline = true;
  let escapes = isDash;
  for (;;) {
    const [first] = args;
    if (first === undefined || !(isDash ? /^-n$/ : /^-[neE]+$/).test(first)) break;
    if (first.includes("n")) newline = false;
    escapes = isDash || first.includes("e") || (escapes && !first.includes("E"));
    args = args.slice(1);
  }
  const { text, stops } = escapes
    ? unescapedUntilStop(args.join(" "), "echo")
    : { text: args.join(" "), stops: false };
  io.out(text + (newline && !stops ? "\n" : ""));
  return 0;
}

export function quotedForShell(text: string): string {
  if (text === "") return "''";
  // oxlint-disable-next-line no-control-regex -- control characters must be escaped
  if (/[\0-\u001F]/.test(text))
    return `$'${text.replace(/[\\']/g, "\\$&").replaceAll("\n", "\\n").replaceAll("\t", "\\t")}'`;
  return text.replace(/[^\w@%+=:,./-]/g, "\\$&");
}

/** Parses a leading integer in C notation. Non-numeric text yields 0. */
function integerOf(text: string): { readonly value: bigint; readonly isWhole: boolean } {
  if (/^['"]./s.test(text)) return { value: BigInt(text.codePointAt(1) ?? 0), isWhole: true };
  const [, sign, digits = "", rest] = /^\s*([-+]?)(0[xX][\da-fA-F]+|\d*)(.*)$/s.exec(text) ?? [];
  const size = digits === "" ? 0n : BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits);
  return {
    value: BigInt.asIntN(64, sign === "-" ? -size : size),
    isWhole: rest === "" && (digits !== "" || text === ""),
  };
}

/** Applies the format string once, taking arguments from `next`. */
function printed(io: ShellIo, format: string, next: () => string | undefined): Printed {
  let [code, stopped] = [0, false];
  const wrong = (what: string): void => void (code = io.printError(`printf: ${what}`));
  const one = (directive: Directive): string => {
    const { kind, time } = directive;
    if (stopped) return "";
    if (!/[*sbcqdiouxXeEfFgGaA]/.test(kind) && time === undefined) {
      wrong(`\`${kind}': invalid format character`);
      stopped = true;
      return "";
    }
    const argument = next();
    const text = argument ?? "";
    if (time !== undefined) {
      const at =
        argument === undefined || Number(argument) < 0 ? unixTime(io.process.wallTime) : Number(argument);
      return shownText(dateText(at, time === "" ? "%T" : time), directive);
    }
    if (kind === "s") return shownText(text, directive);
    if (kind === "c") return shownText(text.slice(0, 1), directive);
    if (kind === "q") return shownText(quotedForShell(text), directive);
    if (kind === "b") {
      const found = unescapedUntilStop(text, "argument");
      stopped = found.stops;
      return shownText(found.text, directive);
    }
    if (/[eEfFgGaA]/.test(kind)) {
      const value = /^['"]./s.test(text) ? Number(integerOf(text).value) : Number(text);
      if (Number.isNaN(value) && !/^\s*nan$/i.test(text)) wrong(`${text}: invalid number`);
      return shownFloat(value || 0, directive);
    }
    const { value, isWhole } = integerOf(text);
    if (!isWhole) wrong(`${text}: invalid number`);
    return kind === "*" ? String(value) : shownInteger(value, directive);
  };
  const text = filledFormat(format, one, (plain) => (stopped ? "" : unescaped(plain)));
  return { text, code, stopped };
}

interface Printed {
  readonly text: string;
  readonly code: number;
  /** Whether output was stopped by `\c` or an invalid format. */
  readonly stopped: boolean;
}

function* printf(io: ShellIo): Task<number> {
  const into = io.args[0] === "-v" ? io.args[1] : undefined;
  const [format, ...values] = io.args
    .slice(into === undefined ? 0 : 2)
    .filter((arg, i) => i > 0 || arg !== "--");
  if (format === undefined) {
    io.err("printf: usage: printf [-v var] format [arguments]\n");
    return 2;
  }
  let [used, code, whole] = [0, 0, ""];
  do {
    const before = used;
    const { text, code: own, stopped } = printed(io, format, () => values[used++]);
    code ||= own;
    whole += text;
    yield* io.work(text.length / 8);
    if (into === undefined) {
      io.out(whole);
      whole = "";
    }
    if (used === before || stopped) break;
  } while (used < values.length);
  if (into !== undefined && !setVariable(io, into, whole)) return io.printError(readOnly(into));
  return code;
}

/** `test` and `[`. */
function* condition(io: ShellIo): Task<number> {
  const bracketed = io.name === "[";
  if (bracketed && io.args.at(-1) !== "]") return io.printError("[: missing `]'", 2);
  const stat = (file: string) => {
    const found = io.files.stat(resolvePath(io.cwd, file));
    if (found === undefined) io.reportGap("file", file);
    return found;
  };
  const result = evaluateTest(bracketed ? io.args.slice(0, -1) : io.args, stat);
  return typeof result === "string" ? io.printError(`${io.name}: ${result}`, 2) : Number(!result);
}

function* pwd(io: ShellIo): Task<number> {
  io.out(`${io.cwd}\n`);
  return 0;
}

/** `kill -TERM 12 %1`: signals processes or shell jobs. */
function* kill(io: ShellIo): Task<number> {
  const { args, state, place } = io;
  let at = 0;
  let signal: string | undefined = "TERM";
  const [first = ""] = args;
  if (first === "-s") {
    signal = signalName(args[1] ?? "");
    at = 2;
  } else if (/^-\w/.test(first)) {
    signal = signalName(first.slice(1));
    at = 1;
  }
  if (signal === undefined)
    return io.printError(`kill: ${args[at - 1]?.replace(/^-/, "")}: invalid signal specification`);
  const targets = args.slice(at).filter((arg) => arg !== "--");
  if (targets.length === 0)
    return io.printError("kill: usage: kill [-s sigspec | -signum] pid | jobspec ...", 2);
  let code = 0;
  for (const target of targets) {
    const number = Number(target.replace("%", ""));
    const found = target.startsWith("%")
      ? jobOf(state, target)?.child
      : [...place.system.processes, ...state.jobs.map((job) => job.child)].find((p) => p.pid === number);
    place.system.traceSyscall?.("kill", `${found?.pid ?? number}, ${signal === "0" ? "" : "SIG"}${signal}`);
    if (found !== undefined && !found.done.settled) {
      sendSignal(io, found, signal);
      // The shell resumes a stopped job so that it receives the signal.
      if (target.startsWith("%") && ["TERM", "HUP"].includes(signal) && isStopped(found))
        sendSignal(io, found, "CONT");
    } else if (target.startsWith("%")) code = io.printError(`kill: ${target}: no such job`);
    else if (!/^-?\d+$/.test(target))
      code = io.printError(`kill: ${target}: arguments must be process or job IDs`);
    else code = io.printError(`kill: (${target}) - No such process`);
  }
  return code;
}

const ending = (code: number): ShellProgram =>
  function* end(): Task<number> {
    return code;
  };

export const printing: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["echo", echo],
  ["printf", printf],
  ["test", condition],
  ["[", condition],
  ["pwd", pwd],
  ["kill", kill],
  ["true", ending(0)],
  ["false", ending(1)],
]);
