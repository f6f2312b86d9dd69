/** Builtins that change the shell's state: cd, alias, set, trap, wait, … */
import { compareText } from "../../../shared/text/compare";
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { evaluate } from "../../shell/arithmetic";
import { valuesIn } from "./arrays";
import { declaring } from "./declare";
import { flow } from "./flow";
import { printing } from "./printing";
import { getopts, mapfile, read } from "./reading";
import type { ShellIo, ShellProgram } from "./shell-io";
import { withTilde } from "./shell-state";
import { notSimulated } from "../tools/inputs";
import { ExpansionError } from "./values";
import { readOnly, setVariable } from "./variables";

function* cd(io: ShellIo): Task<number> {
  const { state } = io;
  const name = io.args.find((arg) => !/^-[-PL]$/.test(arg));
  if (io.args.length > 1 && name === io.args[0]) return io.printError("cd: too many arguments");
  const wanted = name === "-" ? state.variables.get("OLDPWD") : (name ?? state.variables.get("HOME"));
  if (wanted === undefined) return io.printError(`cd: ${name === "-" ? "OLDPWD" : "HOME"} not set`);
  const path = resolvePath(state.cwd, wanted);
  if (!io.files.isFolder(path) && io.files.suppose?.(path, "folder") !== true) {
    const what = io.files.isFile(path) ? "Not a directory" : "No such file or directory";
    io.reportGap("file", path);
    return io.reportError("cd", wanted, what);
  }
  if (name === "-") io.out(`${path}\n`);
  state.variables.set("OLDPWD", state.cwd);
  state.cwd = path;
  return 0;
}

/** Implements the directory stack for `pushd` and `popd`. */
const stacked = (program: "pushd" | "popd"): ShellProgram =>
  function* run(io): Task<number> {
    const { state } = io;
    const [, ...below] = valuesIn(state.arrays.get("DIRSTACK") ?? []);
    const from = state.cwd;
    const wanted = (program === "pushd" ? io.args[0] : undefined) ?? below.shift();
    if (wanted === undefined)
      return io.printError(
        `${program}: ${program === "popd" ? "directory stack empty" : "no other directory"}`,
      );
    const code = yield* cd({ ...io, args: [wanted] });
    if (code !== 0) return code;
    const stack = [state.cwd, ...(program === "pushd" ? [from] : []), ...below];
    state.arrays.set("DIRSTACK", stack);
    io.out(`${stack.map((path) => withTilde(state, path)).join(" ")}\n`);
    return 0;
  };

function* alias(io: ShellIo): Task<number> {
  const { aliases } = io.state;
  const show = (name: string): void => io.out(`alias ${name}='${aliases.get(name) ?? ""}'\n`);
  if (io.args.length === 0) for (const name of [...aliases.keys()].sort(compareText)) show(name);
  let code = 0;
  for (const arg of io.args) {
    const at = arg.indexOf("=");
    if (at > 0) aliases.set(arg.slice(0, at), arg.slice(at + 1));
    else if (aliases.has(arg)) show(arg);
    else code = io.printError(`alias: ${arg}: not found`);
  }
  return code;
}

function* unalias(io: ShellIo): Task<number> {
  let code = 0;
  for (const name of io.args)
    if (!io.state.aliases.delete(name)) code = io.printError(`unalias: ${name}: not found`);
  return code;
}

function* history(io: ShellIo): Task<number> {
  for (const [i, line] of io.state.history.entries()) io.out(`${String(i + 1).padStart(5)}  ${line}\n`);
  return 0;
}

function* type(io: ShellIo): Task<number> {
  let code = 0;
  const [flag = ""] = io.args;
  for (const name of io.args.slice(Number(flag.startsWith("-")))) {
    const expansion = io.state.aliases.get(name);
    const found = io.known(name);
    if (/^-[tpP]$/.test(flag)) {
      const kind = found === "program" ? "file" : found;
      if (found === undefined) code = 1;
      else if (flag === "-t" || found === "program")
        io.out(flag === "-t" ? `${kind}\n` : `${io.place.system.folder}/${name}\n`);
    } else if (expansion !== undefined) io.out(`${name} is aliased to \`${expansion}'\n`);
    else if (found === "function") io.out(`${name} is a function\n`);
    else if (found === "builtin") io.out(`${name} is a shell builtin\n`);
    else if (found === "program") io.out(`${name} is ${io.place.system.folder}/${name}\n`);
    else code = io.printError(`type: ${name}: not found`);
  }
  return code;
}

/** Scripts use `hash` to test whether a program exists. */
function* hash(io: ShellIo): Task<number> {
  const missing = io.args.filter((name) => !name.startsWith("-") && io.known(name) === undefined);
  for (const name of missing) io.printError(`hash: ${name}: not found`);
  return Number(missing.length > 0);
}

/** `command -v NAME` describes a name. Otherwise runs the command, bypassing functions. */
function* command(io: ShellIo): Task<number> {
  const [flag = "", name = ""] = io.args;
  if (flag === "") return 0;
  if (flag !== "-v" && flag !== "-V") return yield* io.run(io.args, { noFunction: true });
  const expansion = io.state.aliases.get(name);
  const found = io.known(name);
  if (found === undefined) io.reportGap("program", name);
  if (expansion !== undefined) io.out(`alias ${name}='${expansion}'\n`);
  else if (found === undefined) return io.place.system.dialect.busybox ? 127 : 1;
  else io.out(`${found === "program" ? `${io.place.system.folder}/` : ""}${name}\n`);
  return 0;
}

function* builtin(io: ShellIo): Task<number> {
  const [name] = io.args;
  if (name === undefined) return 0;
  if (!builtins.has(name)) return io.printError(`builtin: ${name}: not a shell builtin`);
  return yield* io.run(io.args, { noFunction: true });
}

const SHORT: Readonly<Record<string, string>> = {
  errexit: "e",
  nounset: "u",
  xtrace: "x",
  noglob: "f",
  allexport: "a",
};
const LETTERS = "abefhkmnptuvxBCEHPT";

/** Sets shell options and positional parameters. */
function* set(io: ShellIo): Task<number> {
  const { state, args } = io;
  if (args.length === 0)
    for (const name of [...state.variables.keys()].sort(compareText))
      io.out(`${name}='${state.variables.get(name) ?? ""}'\n`);
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === "--" || !/^[-+]\w/.test(arg)) {
      state.args = args.slice(arg === "--" ? i + 1 : i);
      break;
    }
    for (const letter of arg.slice(1)) {
      const name = letter === "o" ? (args[++i] ?? "") : letter;
      const option = SHORT[name] ?? name;
      if (letter !== "o" && !LETTERS.includes(letter)) return io.printError(`set: ${arg}: invalid option`, 2);
      if (arg.startsWith("-")) state.options.add(option);
      else state.options.delete(option);
    }
  }
  return 0;
}

function* shift(io: ShellIo): Task<number> {
  const count = Number(io.args[0] ?? "1");
  if (!Number.isInteger(count)) return io.printError(`shift: ${io.args[0]}: numeric argument required`);
  if (count < 0 || count > io.state.args.length) return 1;
  io.state.args = io.state.args.slice(count);
  return 0;
}

/** `let x=1+2` */
function* calculate(io: ShellIo): Task<number> {
  let last: bigint | string = 0n;
  for (const arg of io.args) {
    last = evaluate(arg, {
      get: (name) => io.state.variables.get(name),
      set(name, value) {
        if (!setVariable(io, name, value)) throw new ExpansionError(readOnly(name));
      },
    });
    if (typeof last === "string") return io.printError(`let: ${last}`);
  }
  return Number(last === 0n);
}

function* nothing(): Task<number> {
  return 0;
}

/** Only `nullglob` is implemented. Other options are ignored. */
function* shopt({ args: [flag, ...names], state }: ShellIo): Task<number> {
  if (names.includes("nullglob") && flag === "-s") state.options.add("nullglob");
  if (names.includes("nullglob") && flag === "-u") state.options.delete("nullglob");
  return 0;
}

/** Limits and the umask are constant. Containers ignore a change, because a failure would end their entrypoint. */
const fixed = (valueOf: (flags: string) => string): ShellProgram =>
  function* show(io) {
    const current = valueOf(io.args.filter((arg) => arg.startsWith("-")).join(""));
    const wanted = io.args.find((arg) => !arg.startsWith("-"));
    if (wanted === undefined) io.out(`${current}\n`);
    else if (wanted.padStart(current.length, "0") !== current && io.place.system.machine === undefined)
      return notSimulated(io, "changing this value");
    return 0;
  };

export const builtins: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...printing,
  ...flow,
  ...declaring,
  ["cd", cd],
  ["pushd", stacked("pushd")],
  ["popd", stacked("popd")],
  ["alias", alias],
  ["unalias", unalias],
  ["history", history],
  ["type", type],
  ["hash", hash],
  ["command", command],
  ["builtin", builtin],
  ["set", set],
  ["shift", shift],
  ["let", calculate],
  ["read", read],
  ["mapfile", mapfile],
  ["readarray", mapfile],
  ["getopts", getopts],
  ["umask", fixed(() => "0022")],
  ["ulimit", fixed((flag) => (flag.includes("n") ? "1048576" : flag.includes("c") ? "0" : "unlimited"))],
  ["shopt", shopt],
  ["complete", nothing],
  [":", nothing],
]);
