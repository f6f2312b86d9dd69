/** Words the failure of a lab's test, for the page and the command. All texts are plain. */
import type { Breach } from "../../shared/contracts/lab-access";
import type { RequestTrace } from "../../shared/contracts/request-trace";
import { own } from "../../shared/data/own";
import { baseName } from "../../shared/text/path";
import { shorten } from "../../shared/text/shorten";
import type {
  Cause,
  Failure,
  RunResult,
  SetupViolation,
  StepFailure,
  TaskResult,
  TestRun,
} from "../labs/results";
import type { Comparison, Value } from "../lessons/format/condition";
import type { Lab, LabTest, TestStep } from "../lessons/format/lab";
import type { Subject } from "../lessons/format/properties";
import { isUnset, withNames, type Names } from "../lessons/judge/check-evaluator";
import type { PropertyValue } from "../lessons/judge/read-property";
import type { Grant } from "../lessons/judge/rights";
import type { MoveFailure } from "../lessons/judge/run-moves";
import { labResults as english, type LabResultMessages } from "./en/lab-results";
import { causeTexts, withoutDefault } from "./lab-cause";
import { moveMessages } from "./moves";
import { notSimulatedText, submissionText, templateText } from "./submission-problems";
import { activeTranslations, exactSpanText } from "./text";

const MAX_QUOTED_CHARS = 300;
const MAX_OUTPUT_CHARS = 240;
const MAX_OUTPUT_LINES = 4;

const messages = (): LabResultMessages => activeTranslations?.labResults ?? english;

const quoted = (text: string): string => shorten(text.trim().replaceAll(/\s+/g, " "), MAX_QUOTED_CHARS);
/** `kubectl exec` adds a line of its own after the output of a program that fails. */
const quotedOutput = (text: string): string =>
  quoted(text.trim().replace(/\ncommand terminated with exit code \d+$/, ""));
/** A long output is cut to its first lines, and after a whole word. */
function startOfOutput(text: string): string {
  const whole = quotedOutput(text);
  if (whole.length <= MAX_OUTPUT_CHARS) return whole;
  const start = quoted(text.trim().split("\n", MAX_OUTPUT_LINES).join(" "));
  return `${`${start} `.slice(0, MAX_OUTPUT_CHARS).replace(/ \S*$/, "")} …`;
}
const sentence = (text: string): string => (text === "" || /[.?!…]["“]?$/.test(text) ? text : `${text}.`);
const joined = (sentences: readonly (string | false | undefined)[]): string =>
  [...new Set(sentences.flatMap((text) => (text ? sentence(text) : [])))].join(" ");

export interface FailureText {
  /** The label of the expectation that failed; "" for any other failure. */
  readonly expectation: string;
  readonly observed: string;
  /** "" if the cluster names none. */
  readonly cause: string;
}

const errorText = (error: string | undefined): string | undefined =>
  error === undefined ? undefined : messages().commandFailed(startOfOutput(error));

/** A sentence on a value. `wanted` is the condition's comparison, with the value of its right side. */
function valueText(
  value: Value,
  names: Names,
  observed: PropertyValue,
  wanted?: readonly [Comparison, PropertyValue],
): string {
  const words = messages();
  if (value.kind === "line") return words.printed(startOfOutput(String(observed ?? "")));
  const [name, property] = value.kind === "read" ? [withNames(value.name, names), value.property] : ["", ""];
  const state = own(words.propertyStates, property);
  if (state && typeof observed === "boolean") return state(name, observed);
  const reading = own(words.workloadReadings, property);
  if (reading && (observed !== undefined || property === "memoryLimit" || property === "updatedPod"))
    return reading(name, observed);
  const subject = (name !== "request" && own(words.propertyNames, property)?.(name)) || words.theValue;
  if (observed === undefined || isUnset(observed, value)) return words.noValue(subject);
  return words.value(subject, typeof observed === "string" ? quoted(observed) : observed, wanted);
}

export function moveText(failure: MoveFailure): string {
  const words = moveMessages();
  if (failure.kind === "vain")
    return joined([words.timedOut(failure.condition.text), errorText(failure.error)]);
  if (failure.kind === "nameless") return words.noValue(failure.name);
  const reason = failure.noPod ? words.noPod(failure.noPod) : quotedOutput(failure.said);
  return sentence(words.failed(quoted(failure.move.split("\n", 1)[0] ?? ""), reason));
}

/** A student does not see the test's `let`, so this names the value that it lacks. */
function failedMoveText(
  { failure, step: index, names = {} }: Extract<Failure, { kind: "move" }>,
  test: LabTest | undefined,
): string {
  if (failure.kind === "vain") {
    const observed = errorText(failure.error) ?? valueText(failure.condition.left, names, failure.now);
    return joined([messages().gaveUp, observed]);
  }
  const step = test?.steps[index];
  const value = step?.kind === "move" && step.move.kind === "let" ? step.move.value : undefined;
  if (value?.kind !== "read" || failure.kind === "failed") return moveText(failure);
  const name = withNames(value.name, names);
  const [subject] = value.subjects;
  if (name !== "request" && subject === "workload" && ["pod", "address"].includes(value.property))
    return messages().noReadyPod(name);
  // Each Service that exists has an address, if only an empty one.
  if (subject === "service" && value.property === "address")
    return missingText([subject], { name, near: "" });
  return valueText(value, names, undefined);
}

function setupText({ setupLines }: Lab, failure: MoveFailure | SetupViolation): string {
  if (!("index" in failure)) return messages().setupViolation[failure.kind];
  return moveMessages().atLine(setupLines[failure.index] ?? 0, moveText(failure));
}

/** @param isUnblocked the request has reached its target, even if nothing listens there */
function requestText({ from, url, ok, status, hops }: RequestTrace, isUnblocked = false): string {
  const pod = hops.findLast((hop) => hop.kind === "pod")?.pod;
  const outcome = { status, pod: pod && withoutDefault(pod), ok: ok || isUnblocked };
  return messages().request({ from: from === "users" ? undefined : withoutDefault(from), url, ...outcome });
}

const causeText = (cause: Cause): string =>
  joined([...causeTexts(cause, messages()), cause.template && templateText(cause.template)]);

function rightText({ rule }: Grant): string {
  const { verbs, resources = [], apiGroups = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const resource = [...resources, ...apiGroups].filter(Boolean).join(".");
  return quoted([...verbs, resource, ...resourceNames, ...nonResourceURLs].join(" "));
}

function surplusText(surplus: Grant, meant: Grant | undefined): string {
  const { rule, namespace, binding, role = "" } = surplus;
  const nameOf = (id: string): string => quoted(id.replace("/", " "));
  const differing = (["apiGroups", "resources", "verbs"] as const).filter(
    (field) => meant && meant.rule[field]?.[0] !== rule[field]?.[0],
  );
  const fieldsOf = (grant: Grant): string =>
    quoted(differing.map((field) => `${field}: ${JSON.stringify(grant.rule[field] ?? [])}`).join(", "));
  if (meant && differing.length > 0)
    return messages().missingRight(rightText(meant), fieldsOf(meant), nameOf(role), fieldsOf(surplus));
  const scope = rule.resources?.length ? namespace : undefined;
  return messages().surplusRight(nameOf(role), nameOf(binding), rightText(surplus), scope);
}

function missingText(subjects: readonly Subject[], { name, near }: NonNullable<Cause["missing"]>): string {
  const words = messages();
  if (subjects.includes("secret")) return words.missingKey(name.replace(/\/[^/]*$/, ""), baseName(name));
  return words.missing(
    subjects.flatMap((subject) => own(words.kinds, subject) ?? []),
    name,
    near,
  );
}

function breachText(breach: Breach): string {
  const words = messages();
  if (breach.type === "no-pod") return words.noReadyPod(breach.workload);
  if (breach.type === "host")
    return words.openHost(quoted(breach.host + breach.path), withoutDefault(breach.pod));
  return words.openConnection(breach);
}

/** The reason for an observation, where the test itself finds one; otherwise "". */
function reasonText(failure: Failure | undefined): string {
  if (failure?.kind !== "expectation" || failure.isOverdue) return "";
  const { breach, cause } = failure;
  const words = messages();
  if (breach?.type !== "connection") return cause.namesake ? words.namesake(cause.namesake) : "";
  const { allowedBy, direction, pod } = breach;
  return allowedBy
    ? words.allowedBy(withoutDefault(allowedBy.policy), `spec.${direction}[${allowedBy.rule}]`)
    : words.unselected(pod.namespace, pod.name, direction);
}

function observedText(failure: Extract<Failure, { kind: "expectation" }>, test: LabTest | undefined): string {
  if (failure.breach) return breachText(failure.breach);
  const { observed, expected, elapsed, cause } = failure;
  const step = test?.steps[failure.step];
  if (step?.kind !== "expectation") return "";
  const { left, comparison, when } = step.condition;
  const words = messages();
  if (step.condition.isFaulty) return words.faultyCondition(step.line);
  if (failure.isOverdue) return words.overdue(exactSpanText(elapsed ?? 0));
  const property = left.kind === "read" ? `${withNames(left.name, failure.names)}.${left.property}` : "";
  const describe = (): string => {
    const error = errorText(failure.error);
    if (error !== undefined) return error;
    if (comparison === "fails with") return words.succeeded;
    if (cause.missing && left.kind === "read") return sentence(missingText(left.subjects, cause.missing));
    if (property === "request.body" && cause.trace?.ok)
      return joined([requestText(cause.trace), words.body(quoted(String(observed ?? "")))]);
    if (property === "request.image" && observed) return words.serverImage(String(observed));
    if (left.kind === "read" && left.property === "newReady" && observed === 0)
      return words.noNewPod(withNames(left.name, failure.names));
    if (property.startsWith("request.") && cause.trace) return requestText(cause.trace, cause.isUnblocked);
    if (left.kind === "read" && left.name === "request" && left.subjects.includes("request") && !observed)
      return words.noRequest;
    if (property === "users.failed") return words.failedRequests(Number(observed));
    if (property === "users.ok") return words.served(typeof observed === "number" ? observed : undefined);
    if (cause.surplus) return surplusText(cause.surplus, cause.meant);
    if (cause.lacking) return words.lackingRight(rightText(cause.lacking));
    if (property.endsWith(".copiedTo") && observed) return words.copiedTo(quoted(String(observed)));
    if (property.endsWith(".length"))
      return observed === undefined ? words.notText : words.characters(Number(observed));
    const lacksOther = expected === undefined || (expected === "" && !step.condition.text.endsWith('""'));
    const text = valueText(left, failure.names, observed, lacksOther ? undefined : [comparison, expected]);
    return lacksOther ? joined([text, words.noOtherValue]) : text;
  };
  const isTimed = when.kind !== "now" && elapsed !== undefined && elapsed > 0;
  return isTimed ? words.after(exactSpanText(elapsed), describe()) : describe();
}

const testOf = ({ tasks }: Lab, run: TestRun): LabTest | undefined =>
  tasks.find(({ id }) => id === run.task)?.tests[run.test];

/** The name of a repetition, such as `worker-2 loses power`; "" for a test that does not repeat. */
export const runTitle = (lab: Lab, run: TestRun): string =>
  withNames(testOf(lab, run)?.repetition?.title ?? "", run.names);

/** @returns undefined if the run has passed */
export function failureText(lab: Lab, run: RunResult): FailureText | undefined {
  const { failure } = run;
  switch (failure?.kind) {
    case undefined:
      return undefined;
    case "submission":
      return { expectation: "", observed: submissionText(failure.problem), cause: "" };
    case "untested":
      return { expectation: "", observed: notSimulatedText(failure.reason), cause: "" };
    case "setup":
      return { expectation: "", observed: messages().setup(setupText(lab, failure.failure)), cause: "" };
    case "move":
    case "expectation":
      return stepFailureText(failure, testOf(lab, run));
  }
}

/** A value may be the whole output of a student's program. */
export function labelOf(step: TestStep | undefined, names: Names): string {
  const quotedNames = Object.entries(names).map(([name, value]) => [name, quoted(String(value))] as const);
  const label = step && "text" in step ? step.text.replaceAll("`", "") : "";
  return withNames(label, Object.fromEntries(quotedNames));
}

export function stepFailureText(failure: StepFailure, test: LabTest | undefined): FailureText {
  const cause = causeText(failure.cause);
  if (failure.kind === "move") return { expectation: "", observed: failedMoveText(failure, test), cause };
  const expectation = labelOf(test?.steps[failure.step], failure.names);
  const observed = observedText(failure, test);
  const reason = reasonText(failure);
  return { expectation, observed: reason ? joined([observed, reason]) : observed, cause };
}

/** For a student, who sees the cause only on request: the reason for an observation is part of `cause`. */
export function studentFailureText(lab: Lab, run: RunResult): FailureText | undefined {
  const { failure } = run;
  const text = failureText(lab, run);
  if (text === undefined || failure?.kind !== "expectation") return text;
  const observed = observedText(failure, testOf(lab, run));
  return { ...text, observed, cause: joined([reasonText(failure), text.cause]) };
}

/** Leaves out a cause that the student can find with the run's command. */
export function symptomText(lab: Lab, run: RunResult): FailureText | undefined {
  const text = studentFailureText(lab, run);
  return text && run.command ? { ...text, cause: "" } : text;
}

/** In one line. */
export function failureMessage({ expectation, observed, cause }: FailureText, title = ""): string {
  const words = messages();
  return joined([
    title,
    expectation && words.expected(expectation),
    expectation ? words.observed(observed) : observed,
    cause && words.cause(cause),
  ]);
}

/** A task's first failure in one line, for the command and a table; "" if the task has passed. */
export function taskMessage(lab: Lab, { runs }: TaskResult, textOf = failureText): string {
  const run = runs.find(({ failure }) => failure);
  const text = run && textOf(lab, run);
  if (!text) return "";
  const title = run.failure?.kind === "move" || run.failure?.kind === "expectation" ? runTitle(lab, run) : "";
  return failureMessage(text, title);
}
