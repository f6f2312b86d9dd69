/** Finds the source line of a call or an error. Lines count from 1. */
import { SOURCE_FILE } from "../../shared/contracts/controller";
import { textIn } from "../../shared/data/record";

/** Returns the innermost line of the user's module in a record's `stack`. */
export function lineOf(record: unknown): number | undefined {
  const position = textIn(record, "stack").split(`${SOURCE_FILE}:`, 2)[1];
  const line = Number.parseInt(position ?? "", 10);
  return line > 0 ? line : undefined;
}

const LOOP = /^\s*(?:while|for|do)\b/;
const UNCONDITIONAL_LOOP = /^\s*(?:while ?\((?:true|1)\)|for ?\(; ?;\))/;

/** QuickJS attributes an interrupt at the top of a loop to the last expression before it. Returns the loop's line. */
export function interruptedLine(source: string, reported: number): number {
  const [first = "", ...following] = source.split("\n").slice(reported - 1);
  const offset = following.findIndex((text) => LOOP.test(text) || /^[^/]*\(/.test(text));
  const next = following[offset] ?? "";
  // A loop that is indented less may merely follow the interrupted one.
  const isNextLoop = LOOP.test(next) && next.search(/\S/) >= first.search(/\S/);
  return !LOOP.test(first) && (isNextLoop || UNCONDITIONAL_LOOP.test(next))
    ? reported + offset + 1
    : reported;
}
