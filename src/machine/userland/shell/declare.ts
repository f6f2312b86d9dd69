/** Variable builtins: export, declare, local, unset. */
import { compareText } from "../../../shared/text/compare";
import type { Task } from "../../kernel/task";
import { evaluate } from "../../shell/arithmetic";
import { isByName, withItem } from "./arrays";
import type { ShellIo, ShellProgram, ShellState } from "./shell-io";
import { setArray } from "./shell-state";
import { readOnly, setVariable } from "./variables";

export const NAME = /^[A-Za-z_]\w*$/;

const quoted = (text: string): string => `"${text.replaceAll(/["$`\\]/g, "\\$&")}"`;

/** Formats a variable for `declare -p`, or returns undefined if it is unset. */
function shown({ variables, arrays, exported, marks }: ShellState, name: string): string | undefined {
  const array = arrays.get(name);
  if (array !== undefined) {
    const fixed = marks.get(name)?.includes("r") === true ? "r" : "";
    const items = [...array.entries()].flatMap(([key, item]) =>
      item === undefined ? [] : `[${key}]=${quoted(item)}`,
    );
    return isByName(array)
      ? `declare -A${fixed} ${name}=(${items.join(" ")} )\n`
      : `declare -a${fixed} ${name}=(${items.join(" ")})\n`;
  }
  const value = variables.get(name);
  const all = `${marks.get(name) ?? ""}${exported.has(name) ? "x" : ""}`;
  if (value === undefined && all === "") return undefined;
  const flags = ["i", "r", "x", "l", "u"].filter((mark) => all.includes(mark)).join("");
  return `declare -${flags || "-"} ${name}${value === undefined ? "" : `=${quoted(value)}`}\n`;
}

/** Implements `export`, `readonly`, `declare` and `local`. */
const declare = (program: string): ShellProgram =>
  function* run(io): Task<number> {
    const { exported, functions, exportedFunctions } = io.state;
    const own = { export: "x", readonly: "r" }[program] ?? "";
    const flags = own + io.args.filter((arg) => /^-\w/.test(arg)).join("");
    const names = io.args.filter((arg) => !/^-\w/.test(arg));
    if (/f/i.test(flags)) {
      if (flags.includes("x")) for (const name of names) exportedFunctions.add(name);
      return Number(!names.every((name) => functions.has(name)));
    }
    // Namerefs are not supported, so fail instead of producing wrong results.
    if (program !== "export" && flags.includes("n"))
      return io.printError(`${program}: -n: invalid option`, 2);
    if (names.length === 0 && flags.includes("x"))
      for (const name of [...exported].sort(compareText)) io.out(shown(io.state, name) ?? "");
    let code = 0;
    for (const arg of names) {
      const text = own === "" && flags.includes("p") ? (shown(io.state, arg) ?? "") : undefined;
      const problem =
        text === undefined ? declareOne(io, flags, own === "", arg) : text === "" && `${arg}: not found`;
      if (text) io.out(text);
      if (problem) code = io.printError(`${program}: ${problem}`);
    }
    return code;
  };

/**
 * @param mayBeLocal whether the variable is local when declared in a function
 * @returns an error message, if any
 */
function declareOne(io: ShellIo, flags: string, mayBeLocal: boolean, arg: string): string | undefined {
  const { variables, arrays, exported, marks } = io.state;
  const [name = "", ...value] = arg.split("=");
  if (!NAME.test(name)) return `\`${arg}': not a valid identifier`;
  const isOwn = mayBeLocal && !flags.includes("g");
  const isNew = isOwn ? io.keepLocal(name) : undefined;
  if (io.name === "local" && isOwn && isNew === undefined) return "can only be used in a function";
  if (isNew === true) arrays.delete(name);
  if (flags.includes("A") && !isByName(arrays.get(name))) setArray(io.state, name, new Map());
  const mark = (letters: RegExp): void => {
    for (const letter of flags.match(letters) ?? [])
      if (marks.get(name)?.includes(letter) !== true) marks.set(name, (marks.get(name) ?? "") + letter);
  };
  mark(/[ilu]/g);
  if (arg.includes("=") && !setVariable(io, name, value.join("="))) return readOnly(name);
  if (!arg.includes("=") && isNew === true) variables.delete(name);
  mark(/r/g);
  if (flags.includes("x")) exported[flags.includes("n") ? "delete" : "add"](name);
  return undefined;
}

function* unset(io: ShellIo): Task<number> {
  const { variables, arrays, exported, functions, marks } = io.state;
  for (const arg of io.args.filter((one) => !one.startsWith("-"))) {
    const [, name = arg, written] = /^(\w+)\[(.+)\]$/s.exec(arg) ?? [];
    const index = written?.replaceAll(/\$\{?(\w+)\}?/g, (_, one: string) => variables.get(one) ?? "");
    const array = arrays.get(name);
    if (marks.get(name)?.includes("r") === true)
      return io.printError(`unset: ${name}: cannot unset: readonly variable`);
    if (index !== undefined && array !== undefined)
      arrays.set(
        name,
        withItem(array, index, undefined, (text) => Number(evaluate(text, variables))) ?? array,
      );
    else if (io.args.includes("-f") || !(variables.has(name) || arrays.has(name))) functions.delete(name);
    else for (const names of [variables, arrays, exported, marks]) names.delete(name);
  }
  return 0;
}

export const declaring: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...["export", "readonly", "declare", "typeset", "local"].map((name) => [name, declare(name)] as const),
  ["unset", unset],
]);
