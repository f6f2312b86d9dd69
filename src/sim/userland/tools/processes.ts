/** pgrep, pkill, killall and pidof: select processes by name. */
import { baseName } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { readPattern } from "../text/pattern";
import { sendSignal } from "../process/send-signal";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { signalName, type Child } from "../process/signals";
import { reportToolError, unsupported } from "./inputs";
import { options, type OptionRules, type Options } from "./options";

const RULES: OptionRules = {
  flags: "acefilnoqsvx",
  values: "duS",
  long: {
    "list-full": "a",
    count: "c",
    delimiter: "d",
    echo: "e",
    full: "f",
    "ignore-case": "i",
    "list-name": "l",
    newest: "n",
    oldest: "o",
    signal: "S",
    euid: "u",
    inverse: "v",
    exact: "x",
  },
};

const nameOf = ({ command }: Child): string => baseName(command.split(" ")[0] ?? "").replace(/:$/, "");

/** All processes except the caller, oldest first. */
const othersOf = ({ place, child }: ShellIo): readonly Child[] =>
  place.system.processes.filter(({ pid }) => pid !== child?.pid).toSorted((a, b) => a.pid - b.pid);

/** `-9` and `-HUP` are no options of getopt's. */
function optionsOf({ name, args }: ShellIo): Options {
  const isSignal = (word: string): boolean =>
    name.includes("kill") && word.startsWith("-") && signalName(word.slice(1)) !== undefined;
  const spelled = (word: string): string =>
    name === "killall" && word === "-s" ? "--signal" : isSignal(word) ? `--signal=${word.slice(1)}` : word;
  const given = options(args.map(spelled), RULES);
  const signal = given.value("S");
  return signal === undefined || signalName(signal) !== undefined
    ? given
    : { ...given, problem: `Unknown signal "${signal}".` };
}

const signalOf = (given: Options): string => signalName(given.value("S") ?? "") ?? "TERM";

/** Those that a pattern and a user's name choose; a text: what is wrong with the question. */
function chosen(io: ShellIo, given: Options): readonly Child[] | string {
  const [pattern] = given.rest;
  const users = given.value("u")?.split(",");
  if (pattern === undefined && users === undefined) return "no matching criteria specified";
  const search = readPattern(pattern ?? "", {
    extended: true,
    ignoreCase: given.has("i"),
    line: given.has("x"),
  });
  if (!search.ok) return `regex error: ${search.error}`;
  const { name, uid } = io.place.system.user;
  const found = othersOf(io).filter((one) => {
    const isTheirs = users?.some((user) =>
      (one.user === undefined ? [name, `${uid}`] : [one.user]).includes(user),
    );
    return (
      (isTheirs !== false && search.value.test(given.has("f") ? one.command : nameOf(one))) !== given.has("v")
    );
  });
  return given.has("n") ? found.slice(-1) : given.has("o") ? found.slice(0, 1) : found;
}

function* byPattern(io: ShellIo): Task<number> {
  const given = optionsOf(io);
  const found = given.problem ?? chosen(io, given);
  if (typeof found === "string") return reportToolError(io, found, 2);
  const shown = (one: Child): string =>
    given.has("a")
      ? `${one.pid} ${one.command}`
      : given.has("l")
        ? `${one.pid} ${nameOf(one)}`
        : `${one.pid}`;
  if (given.has("c")) io.out(`${found.length}\n`);
  else if (io.name === "pgrep" && found.length > 0)
    io.out(`${found.map(shown).join(given.value("d") ?? "\n")}\n`);
  for (const one of io.name === "pkill" ? found : []) {
    if (given.has("e")) io.out(`${nameOf(one)} killed (pid ${one.pid})\n`);
    sendSignal(io, one, signalOf(given));
  }
  return Number(found.length === 0);
}

function* byName(io: ShellIo): Task<number> {
  const given = optionsOf(io);
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const names = given.rest.map(baseName);
  const found = othersOf(io).filter((one) => names.includes(nameOf(one)));
  if (io.name === "killall") {
    for (const one of found) sendSignal(io, one, signalOf(given));
    for (const name of given.has("q") ? [] : names)
      if (!found.some((one) => nameOf(one) === name)) io.err(`${name}: no process found\n`);
  } else if (found.length > 0 && !given.has("q")) {
    const pids = found.map(({ pid }) => pid).toReversed();
    io.out(`${pids.slice(0, given.has("s") ? 1 : undefined).join(" ")}\n`);
  }
  return Number(found.length === 0);
}

/** Signals all processes except PID 1 and the caller. */
function* killall5(io: ShellIo): Task<number> {
  const signal = signalOf(optionsOf(io));
  for (const one of othersOf(io)) if (one.pid !== 1 && one.pid !== io.place.pid) sendSignal(io, one, signal);
  return 0;
}

export const processTools: ReadonlyMap<string, ShellProgram> = new Map([
  ["killall", byName],
  ["killall5", killall5],
  ["pgrep", byPattern],
  ["pidof", byName],
  ["pkill", byPattern],
]);
