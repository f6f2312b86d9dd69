/** Formats the current values shown beside a lesson's conditions. */
import { runsCommands, type Condition, type Value } from "../../../lessons/format/condition";
import type { PropertyValue } from "../../../lessons/judge/read-property";
import {
  commandErrorOf,
  holds,
  observedValue,
  valueOf,
  type CheckContext,
} from "../../../lessons/judge/check-evaluator";
import { shorten } from "../../../../shared/text/shorten";
import { lessonMessages } from "./messages";

/** These have no value that would show progress. */
const TEXT_PROPERTIES: ReadonlySet<string> = new Set([
  "typed",
  "terminal",
  "ran",
  "ranInTerminal",
  "printed",
  "role",
  "taints",
]);

/** Returns "" for a missing value. */
export function formatConditionValue(value: PropertyValue, of: Value): string {
  if (value === true) return lessonMessages().yes;
  if (value === false) return lessonMessages().no;
  if (value === undefined) return "";
  // `users.ok` is the only percentage.
  const unit = of.kind === "read" && of.property === "ok" ? " %" : "";
  return String(value).trim().slice(0, 40) + unit;
}

const MAX_ERROR_CHARS = 200;

/** The reason why a condition's command gives it no value, or "". */
export function formatCommandProblem(condition: Condition, sight: CheckContext): string {
  const { left, right } = condition;
  if (![left, right].some(runsCommands) || holds(condition, sight)) return "";
  const { commandFailed, noOutput } = lessonMessages();
  const error = commandErrorOf([left, right], sight);
  if (error !== undefined) return commandFailed(shorten(error, MAX_ERROR_CHARS));
  return left.kind === "line" && observedValue(condition, sight) === "" ? noOutput : "";
}

/** The current value, or "" if the condition holds or the value adds nothing to "not yet". */
export function formatConditionProgress(condition: Condition, sight: CheckContext): string {
  const { left, right } = condition;
  // Command output is a table or a yes/no, neither of which shows progress.
  if (runsCommands(left) || holds(condition, sight)) return "";
  if (left.kind === "read" && TEXT_PROPERTIES.has(left.property)) return "";
  // The tour shows the result of a request.
  if (left.kind === "read" && left.subjects.includes("request")) return "";
  const value = valueOf(left, sight);
  // A bare number would be ambiguous beside a goal that counts the stopped members.
  if (left.kind === "read" && left.property === "alive" && typeof value === "number")
    return lessonMessages().running(value);
  const isNoneOfOne = value === 0 && right.kind === "plain" && right.value === 1;
  return typeof value === "boolean" || isNoneOfOne ? "" : formatConditionValue(value, left);
}
