/** Finds the source line of a call or an error. Lines count from 1. */
import { SOURCE_FILE } from "../../shared/contracts/controller";
import { textIn } from "../../shared/data/record";

/** Returns the innermost line of the user's module in a record's `stack`. */
export function lineOf(record: unknown): number | undefined {
  const position = textIn(record, "stack").split(`${SOURCE_FILE}:`, 2)[1];
  const line = Number.parseInt(position ?? "", 10);
  return line > 0 ? line : undefined;
}

const CALL = /^[^/]*\w\(/;
const LOOP = /^\s*(?:while|for|do)\b/;
const UNCONDITIONAL_LOOP = /^[^/]*\b(?:while ?\((?:true|1)\)|for ?\(; ?;\))/;

/** QuickJS attributes an interrupt at the top of a loop to the last expression before it. Returns the loop's line. */
export function interruptedLine(lines: readonly string[], reported: number): number {
  const [first = "", ...following] = lines.slice(reported - 1);
  const offset = following.findIndex((text) => [LOOP, UNCONDITIONAL_LOOP, CALL].some((it) => it.test(text)));
  const next = following[offset] ?? "";
  // A loop that is indented less may merely follow the interrupted one.
  const isNextLoop = LOOP.test(next) && next.search(/\S/) >= first.search(/\S/);
  return !LOOP.test(first) && (isNextLoop || UNCONDITIONAL_LOOP.test(next))
    ? reported + offset + 1
    : reported;
}

/** QuickJS attributes a call to its last argument. Returns the line on which the call of `method` starts. */
export function callLine(lines: readonly string[], method: string, reported: number): number {
  const callee = method === "log" ? "console." : `.${method}(`;
  let openParentheses = 0;
  for (let line = reported; line > 0 && line <= lines.length; line--) {
    const text = lines[line - 1] ?? "";
    const start = text.lastIndexOf(callee);
    const rest = line === reported ? "" : text.slice(Math.max(start, 0));
    openParentheses += rest.split("(").length - rest.split(")").length;
    // An earlier call that is already closed means that this one used another name.
    if (start >= 0) return openParentheses > 0 ? line : reported;
  }
  return reported;
}
