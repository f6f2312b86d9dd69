import type { ShellArray } from "./arrays";
import type { Job, ShellState } from "./shell-io";

/** A shell that has only its environment. */
export function newState(
  name: string,
  environment: Iterable<readonly [string, string]>,
  given: Partial<ShellState> = {},
): ShellState {
  const variables = new Map(environment);
  return {
    variables,
    arrays: new Map(),
    exported: new Set(variables.keys()),
    marks: new Map(),
    aliases: new Map(),
    functions: new Map(),
    exportedFunctions: new Set(),
    traps: new Map(),
    options: new Set(),
    history: [],
    name,
    isBash: name === "bash",
    args: [],
    jobs: [],
    lastJob: undefined,
    cwd: "/",
    status: 0,
    login: false,
    ...given,
  };
}

/** The state of a subshell: what it changes does not last. */
export function forkState(state: ShellState): ShellState {
  return {
    ...state,
    variables: new Map(state.variables),
    arrays: new Map(state.arrays),
    exported: new Set(state.exported),
    marks: new Map(state.marks),
    aliases: new Map(state.aliases),
    functions: new Map(state.functions),
    exportedFunctions: new Set(state.exportedFunctions),
    options: new Set(state.options),
    traps: new Map(),
  };
}

/** A plain value that a name gets later counts as the array's first. */
export function setArray({ arrays, variables }: ShellState, name: string, array: ShellArray): void {
  arrays.set(name, array);
  variables.delete(name);
}

/** Gives a name what it had before; undefined: it had nothing. */
export function putBack<T>(names: Map<string, T>, name: string, before: T | undefined): void {
  if (before === undefined) names.delete(name);
  else names.set(name, before);
}

/** A path as a shell shows it: `~` stands for the home folder. */
export function withTilde({ variables }: ShellState, path: string): string {
  const home = variables.get("HOME") ?? "/root";
  return `${path}/`.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path;
}

/** By its process, its number (`%2`), as the last one (`%%`), the one before (`%-`), or by how its line begins. */
export function jobOf({ jobs }: ShellState, name: string): Job | undefined {
  if (!name.startsWith("%")) return jobs.find(({ child }) => String(child.pid) === name);
  if (/^%[%+]?$/.test(name)) return jobs.at(-1);
  if (name === "%-") return jobs.at(-2) ?? jobs.at(-1);
  const rest = name.slice(1);
  return jobs.findLast(({ number, text }) =>
    /^\d+$/.test(rest) ? String(number) === rest : text.startsWith(rest),
  );
}
