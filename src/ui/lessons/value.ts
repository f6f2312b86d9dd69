/** What the cluster's values are called beside the conditions that ask for them. */
import type { Condition, Value } from "../../lessons/format/condition";
import type { Plain } from "../../lessons/judge/read-property";
import { holds, valueOf, type Sight } from "../../lessons/judge/judge";
import { words } from "./words";

/** "" for what is not there. */
export function sayValue(value: Plain, of: Value): string {
  if (value === true) return words().yes;
  if (value === false) return words().no;
  if (value === undefined) return "";
  // Of all that can be asked, only `users.ok` is a share.
  const unit = of.kind === "read" && of.property === "ok" ? " %" : "";
  return String(value).trim().slice(0, 40) + unit;
}

/** How far it is; "" where that says no more than that it is not so yet, or where the value is as it should be. */
export function sayProgress(condition: Condition, sight: Sight): string {
  const { left, right } = condition;
  // What a line prints is a table, or a yes or no.
  if (left.kind === "line" || holds(condition, sight)) return "";
  if (left.kind === "read" && left.property === "typed") return "";
  const value = valueOf(left, sight);
  const isNoneOfOne = value === 0 && right.kind === "plain" && right.value === 1;
  return typeof value === "boolean" || isNoneOfOne ? "" : sayValue(value, left);
}
