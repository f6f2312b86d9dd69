/** What makes names and takes them away: export, declare, local, unset. */
import { compareText } from "../../shared/compare";
import type { Task } from "../kernel/task";
import { evaluate } from "../shell/arithmetic";
import { isByName, withItem } from "./arrays";
import type { ShellIo, ShellProgram } from "./shell-io";
import { setArray } from "./shell-state";

export const NAME = /^[A-Za-z_]\w*$/;

/** `export`, `readonly`, `declare` and `local`: names, with or without a value. */
const declare = (program: string): ShellProgram =>
  function* run(io): Task<number> {
    const { variables, arrays, exported, functions } = io.state;
    const flags = io.args.filter((arg) => /^-\w/.test(arg)).join("");
    const names = io.args.filter((arg) => !/^-\w/.test(arg));
    if (/f/i.test(flags)) return Number(!names.every((name) => functions.has(name)));
    // Names that stand for others are not there: better none than a wrong one.
    if (program !== "export" && flags.includes("n")) return io.complain(`${program}: -n: invalid option`, 2);
    const isExport = program === "export" || flags.includes("x");
    if (names.length === 0 && isExport)
      for (const name of [...exported].sort(compareText))
        io.out(`declare -x ${name}="${variables.get(name) ?? ""}"\n`);
    let code = 0;
    for (const arg of names) {
      const [name = "", ...value] = arg.split("=");
      if (!NAME.test(name)) {
        code = io.complain(`${program}: \`${arg}': not a valid identifier`);
        continue;
      }
      const isOwn = program !== "export" && program !== "readonly" && !flags.includes("g");
      const isNew = isOwn ? io.keepLocal(name) : undefined;
      if (program === "local" && isOwn && isNew === undefined)
        return io.complain("local: can only be used in a function");
      if (isNew === true) arrays.delete(name);
      if (flags.includes("A") && !isByName(arrays.get(name))) setArray(io.state, name, new Map());
      if (arg.includes("=")) variables.set(name, value.join("="));
      else if (isNew === true) variables.delete(name);
      if (isExport && flags.includes("n")) exported.delete(name);
      else if (isExport) exported.add(name);
    }
    return code;
  };

function* unset(io: ShellIo): Task<number> {
  const { variables, arrays, exported, functions } = io.state;
  for (const arg of io.args.filter((one) => !one.startsWith("-"))) {
    const [, name = arg, written] = /^(\w+)\[(.+)\]$/s.exec(arg) ?? [];
    const index = written?.replaceAll(/\$\{?(\w+)\}?/g, (_, one: string) => variables.get(one) ?? "");
    const array = arrays.get(name);
    if (index !== undefined && array !== undefined)
      arrays.set(
        name,
        withItem(array, index, undefined, (text) => Number(evaluate(text, variables))) ?? array,
      );
    else if (io.args.includes("-f") || !(variables.has(name) || arrays.has(name))) functions.delete(name);
    else for (const names of [variables, arrays, exported]) names.delete(name);
  }
  return 0;
}

export const declaring: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...["export", "readonly", "declare", "typeset", "local"].map((name) => [name, declare(name)] as const),
  ["unset", unset],
]);
