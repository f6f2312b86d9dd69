/** Finds the lines of a lab's setup or test that parse, but that a run could not carry out as they are written. */
import type { Condition, Value } from "./condition";
import type { TestStep } from "./lab";
import { startsDeadlines } from "./move";
import { nearest } from "./nearest";
import type { ProblemCollector } from "./problem";

/** The limit of the virtual time that a test and its setup state. */
const MAX_MINUTES = 60;

/** The placeholders that earlier steps have bound, and the sum of their durations. */
export interface Progress {
  readonly names: readonly string[];
  readonly seconds: number;
}

function conditionOf(step: TestStep): Condition | undefined {
  if (step.kind === "expectation") return step.condition;
  return step.kind === "move" && step.move.kind === "until" ? step.move.condition : undefined;
}

/** @param actedAt the seconds at the latest action, from which each deadline counts */
function secondsAfter(step: TestStep, seconds: number, actedAt: number): number {
  if (step.kind === "move") return seconds + (step.move.kind === "wait" ? step.move.seconds : 0);
  if (step.kind !== "expectation" || !("seconds" in step.condition.when)) return seconds;
  const { when } = step.condition;
  return when.kind === "within" ? Math.max(seconds, actedAt + when.seconds) : seconds + when.seconds;
}

function textOfValue(value: Value): string {
  if (value.kind === "plain") return String(value.value);
  return value.kind === "read" ? value.name : "";
}

/** Leaves out commands, in which braces have other uses. */
function textWithPlaceholders(step: TestStep): string {
  const condition = conditionOf(step);
  if (condition) return `${textOfValue(condition.left)} ${textOfValue(condition.right)}`;
  if (step.kind === "restriction") return step.restriction.text;
  if (step.kind !== "move") return "";
  if (step.move.kind === "let") return textOfValue(step.move.value);
  return step.move.kind === "done" ? step.move.text : "";
}

function validateCondition(step: TestStep, findings: ProblemCollector): void {
  const condition = conditionOf(step);
  if (condition === undefined) return;
  const { when, left, text } = condition;
  const readsLearner = left.kind === "read" && left.subjects[0] === "you";
  const isSequenced = step.kind === "expectation" && (when.kind === "first" || when.kind === "then");
  if (isSequenced || readsLearner)
    findings.add(step.line, "not-in-test", { text, word: readsLearner ? "you" : when.kind });
}

export function validateSteps(
  steps: readonly TestStep[],
  start: Progress,
  findings: ProblemCollector,
): Progress {
  const names = new Set(start.names);
  let { seconds } = start;
  let actedAt = seconds;
  for (const step of steps) {
    validateCondition(step, findings);
    const used = Array.from(textWithPlaceholders(step).matchAll(/\{(\w+)\}/g), ([, name = ""]) => name);
    const name = used.find((one) => !names.has(one));
    if (name !== undefined)
      findings.add(step.line, "unknown-placeholder", { name, near: nearest(name, names) });
    if (step.kind === "move" && step.move.kind === "let") names.add(step.move.name);
    const wasWithinLimit = seconds <= MAX_MINUTES * 60;
    seconds = secondsAfter(step, seconds, actedAt);
    if (step.kind === "apply" || (step.kind === "move" && startsDeadlines(step.move))) actedAt = seconds;
    if (wasWithinLimit && seconds > MAX_MINUTES * 60)
      findings.add(step.line, "long-test", { minutes: MAX_MINUTES });
  }
  return { names: [...names], seconds };
}
