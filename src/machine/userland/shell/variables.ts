/** Sets a scalar variable, for assignments, loops, `let`, `read` and `declare`. */
import { SECOND } from "../../kernel/time";
import { evaluate } from "../../shell/arithmetic";
import type { Place, ShellState } from "./shell-io";
import { ExpansionError } from "./values";

/**
 * @returns false if the variable is read-only
 * @throws ExpansionError if an integer variable is assigned an invalid expression
 */
export function setVariable(
  { state, place }: { readonly state: ShellState; readonly place: Place },
  name: string,
  value: string,
): boolean {
  const marks = state.marks.get(name) ?? "";
  if (marks.includes("r")) return false;
  // `RANDOM` ignores assignments, and bash's `SECONDS` continues counting from the new value.
  if (name === "SECONDS" && state.isBash)
    state.secondZero = place.process.now - (Number.parseInt(value, 10) || 0) * SECOND;
  else if (name !== "RANDOM") state.variables.set(name, marks === "" ? value : marked(state, marks, value));
  if (state.options.has("a")) state.exported.add(name);
  return true;
}

function marked({ variables }: ShellState, marks: string, value: string): string {
  if (marks.includes("l")) return value.toLowerCase();
  if (marks.includes("u")) return value.toUpperCase();
  const sum = evaluate(value, variables);
  if (typeof sum === "string") throw new ExpansionError(sum);
  return String(sum);
}

export const readOnly = (name: string): string => `${name}: readonly variable`;
