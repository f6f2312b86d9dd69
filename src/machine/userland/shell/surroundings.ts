import { SECOND, type Micros } from "../../kernel/time";
import { evaluate, type Variables } from "../../shell/arithmetic";
import { itemOf, withItem, type ShellArray } from "./arrays";
import { inputObservers } from "../input-observer";
import { unixTime } from "../text/dates";
import { ExpansionError, type Surroundings } from "./values";
import { readOnly, setVariable } from "./variables";
import type { Interpreter } from "./interpreter";
import { setArray } from "./shell-state";

/** The simulated time per loop iteration or function call, which ensures that the clock advances. */
export const STEP: Micros = 100;
/** The maximum length of a variable in characters. Exceeding it is reported as out of memory. */
export const LONGEST_VALUE = 1_000_000;

/** Builds the context for word expansion. `overrides` take precedence over shell variables. */
export function surroundings(shell: Interpreter, overrides?: ReadonlyMap<string, string>): Surroundings {
  const { state, place } = shell;
  const variable = (name: string): string | undefined => {
    const own = special(shell, name) ?? overrides?.get(name) ?? state.variables.get(name);
    const all = state.arrays.get(name);
    const value = own ?? (all === undefined ? computed(shell, name) : itemOf(all, "0", Number));
    inputObservers.get(place.process)?.onVariable(name, value !== undefined);
    return value;
  };
  const array = (name: string): ShellArray => {
    const all = name === "@" ? state.args : state.arrays.get(name);
    if (all === undefined) return [variable(name) ?? []].flat();
    return (state.variables.has(name) && withItem(all, "0", variable(name), Number)) || all;
  };
  const set = (name: string, value: string): void => {
    if (!setVariable(shell, name, value)) throw new ExpansionError(readOnly(name));
  };
  const numbers: Variables = {
    get: (name, index, placeOf) =>
      index === undefined ? variable(name) : itemOf(array(name), index, placeOf),
    set(name, value, index, placeOf) {
      if (index === undefined) set(name, value);
      else setArray(state, name, withItem(array(name), index, value, placeOf) ?? array(name));
    },
  };
  return {
    cwd: state.cwd,
    files: place.system.files,
    strict: state.options.has("u"),
    plain: state.options.has("f"),
    drops: state.options.has("nullglob"),
    braces: state.isBash,
    variable,
    set,
    array,
    unset: (name) => place.system.dialect.formatError(state.isBash, "unset", name, ""),
    value: (expression) => evaluate(expression, numbers),
    output: (script) => shell.output(script, LONGEST_VALUE),
    work: (steps) => shell.work(steps),
  };
}

/** Returns a positional or special parameter. */
function special({ state, place }: Interpreter, name: string): string | undefined {
  if (/^\d+$/.test(name)) return name === "0" ? state.name : state.args[Number(name) - 1];
  switch (name) {
    case "?":
      return String(state.status);
    case "#":
      return String(state.args.length);
    case "$":
      return String(place.pid);
    case "!":
      return state.lastJob === undefined ? undefined : String(state.lastJob);
    case "-":
      return [...state.options].filter((option) => option.length === 1).join("");
    default:
      return undefined;
  }
}

/** Returns a dynamic variable, such as `RANDOM`. */
function computed({ state, place, frame }: Interpreter, name: string): string | undefined {
  const { process, system } = place;
  switch (name) {
    case "PWD":
      return state.cwd;
    case "LINENO":
      return String(frame.line);
    case "SECONDS":
      return String(Math.floor((process.now - (state.secondZero ?? place.begun)) / SECOND));
    case "EPOCHSECONDS":
      return state.isBash ? String(Math.floor(unixTime(process.wallTime))) : undefined;
    case "RANDOM":
      return String(process.kernel.rng(`random ${process.host.name}`).below(32_768));
    case "UID":
    case "EUID":
      return String(system.user.uid);
    case "HOSTNAME":
      return system.hostname;
    case "BASH_VERSION":
      return state.isBash ? "5.2.37(1)-release" : undefined;
    case "OSTYPE":
      return state.isBash ? "linux-gnu" : undefined;
    default:
      return undefined;
  }
}
