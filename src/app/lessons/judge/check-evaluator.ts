/**
 * Evaluates a step's checks over successive scenes. Its state is only timestamps, so a rewind can discard later
 * observations.
 */
import { originOf, parseImageReference } from "../../../shared/kubernetes/image-reference";
import type { Scene } from "../../worker/protocol/protocol";
import type { Comparison, Condition, Value } from "../format/condition";
import type { Wait } from "../format/lesson";
import { propertyTypeOf } from "../format/properties";
import { comparedOutput, hasFailed, successfulOutput, type CommandOutputLookup } from "./command-result";
import type { LearnerCommand } from "./learner-commands";
import { amountOf } from "./quantities";
import { readProperty, type PropertyValue } from "./read-property";
import { surplusRight } from "./rights";

/** Virtual time is in microseconds. */
export const SECOND = 1_000_000;

/** Values of the `{name}` placeholders. */
export type Names = Readonly<Record<string, PropertyValue>>;

/** Any word is a valid name, including properties of `Object.prototype`. */
export const addName = (names: Names, name: string, value: PropertyValue): Names => ({
  ...names,
  [name]: value,
});

export const withNames = (text: string, names: Names): string =>
  text.replaceAll(/\{(\w+)\}/g, (whole, name: string) =>
    Object.hasOwn(names, name) ? String(names[name]) : whole,
  );

export interface CheckContext {
  /** The scene at the start of the step. */
  readonly begin: Scene;
  readonly scene: Scene;
  readonly names: Names;
  readonly outputOf: CommandOutputLookup;
  /** The commands since the step began. */
  readonly commands?: readonly LearnerCommand[];
  /** Whether command lines are read with their standard spellings, which only a search in them needs. */
  readonly addsSpellings?: boolean;
  /** The output of the learner's commands since the step began. */
  readonly printed?: string;
}

function placeholdersIn(value: Value): readonly string[] {
  if (value.kind === "before") return [];
  const text = value.kind === "plain" ? String(value.value) : value.kind === "read" ? value.name : value.line;
  return Array.from(text.matchAll(/\{(\w+)\}/g), ([, name = ""]) => name);
}

/** In a command, braces have other uses, so only the name of a `let` that has found no value counts. */
const lacksName = (value: Value, names: Names): boolean =>
  placeholdersIn(value).some((name) =>
    Object.hasOwn(names, name) ? names[name] === undefined : value.kind !== "line",
  );

/** Undefined if the value is missing, or if its command is pending or has failed. */
export function valueOf(value: Value, context: CheckContext, left?: Value): PropertyValue {
  if (lacksName(value, context.names)) return undefined;
  switch (value.kind) {
    case "plain":
      return typeof value.value === "string" ? withNames(value.value, context.names) : value.value;
    case "read":
      return readProperty(value.subjects, withNames(value.name, context.names), value.property, context);
    case "before":
      return left === undefined ? undefined : valueOf(left, { ...context, scene: context.begin });
    case "line":
      return successfulOutput(withNames(value.line, context.names), context.outputOf);
  }
}

/** The value of the left side, as the condition compares it. */
export function observedValue(condition: Condition, context: CheckContext): PropertyValue {
  const { left } = condition;
  if (left.kind !== "line" || lacksName(left, context.names)) return valueOf(left, context);
  const line = withNames(left.line, context.names);
  const result = context.outputOf(line);
  return result && comparedOutput(condition, line, (text) => withNames(text, context.names), result);
}

/** The output of the first failed command that these values read; undefined if none has failed. */
export function commandErrorOf(values: readonly Value[], context: CheckContext): string | undefined {
  let error: string | undefined;
  const outputOf: CommandOutputLookup = (line) => {
    const result = context.outputOf(line);
    if (result && hasFailed(line, result)) error ??= result.printed.trim();
    return result;
  };
  for (const value of values) valueOf(value, { ...context, outputOf });
  return error;
}

type Present = NonNullable<PropertyValue>;

const contains = (a: Present, b: Present): boolean => String(a).includes(String(b));

const COMPARE: Readonly<Record<Comparison, (a: Present, b: Present) => boolean>> = {
  is: (a, b) => String(a) === String(b),
  "is not": (a, b) => String(a) !== String(b),
  "at least": (a, b) => amountOf(a) >= amountOf(b),
  "at most": (a, b) => amountOf(a) <= amountOf(b),
  "more than": (a, b) => amountOf(a) > amountOf(b),
  "less than": (a, b) => amountOf(a) < amountOf(b),
  has: contains,
  "allows only": (a, b) => surplusRight(String(a), String(b)) === undefined,
  allows: (a, b) => surplusRight(String(b), String(a)) === undefined,
  prints: contains,
  "does not print": (a, b) => !contains(a, b),
  "fails with": contains,
};

const isQuantity = (value: Value): boolean =>
  value.kind === "read" && value.subjects.some((one) => propertyTypeOf(one, value.property) === "quantity");

function imageKey(name: string): string {
  const reference = parseImageReference(name);
  return reference ? `${originOf(reference.repository)}:${reference.tag}` : name;
}

/** Whether one of the listed images is the wanted one. Its name may add a registry or a digest to the wanted name. */
const hasImage = (images: string, wanted: string): boolean =>
  images === wanted ||
  images.split(", ").some((one) => one.includes(wanted) && imageKey(one) === imageKey(wanted));

/** For these properties, the empty text is a value: a list without items. */
const LISTS: ReadonlySet<string> = new Set(
  "taints workloads rights copiedTo hops services pods typed terminal ran ranInTerminal printed".split(" "),
);

/** The output of `jq`, custom columns and Go templates for a field that is not set. */
const NO_VALUE: ReadonlySet<PropertyValue> = new Set(["null", "<none>", "<no value>"]);

/** Empty output, a field that is not set, or a resource that a container does not request. */
export function isUnset(value: PropertyValue, of: Value): boolean {
  if (isQuantity(of)) return value === "" || amountOf(value) === 0;
  if (of.kind === "line" && NO_VALUE.has(value)) return true;
  return value === "" && !(of.kind === "read" && LISTS.has(of.property));
}

/** Evaluates a condition in this scene, ignoring its timing. */
export function holds(condition: Condition, context: CheckContext): boolean {
  const { left, comparison, right } = condition;
  if (condition.isFaulty) return false;
  const a = observedValue(condition, comparison === "has" ? { ...context, addsSpellings: true } : context);
  const b = valueOf(right, context, left);
  if (a === undefined || b === undefined) return false;
  const isLiteral = right.kind === "plain" && placeholdersIn(right).length === 0;
  if (!isLiteral && isUnset(b, right.kind === "read" ? right : left)) return false;
  // Only these can ask for an absence.
  if (isUnset(a, left) && !["is", "has", "prints", "does not print", "fails with"].includes(comparison))
    return false;
  if (b === "" && !isLiteral && (comparison === "has" || comparison === "prints")) return false;
  const isEquality = comparison === "is" || comparison === "is not";
  if (isEquality && left.kind === "read" && left.property === "image")
    return hasImage(String(a), String(b)) === (comparison === "is");
  // `0.1` is `100m`.
  const isByAmount = isEquality && isQuantity(left);
  return isByAmount ? COMPARE[comparison](amountOf(a), amountOf(b)) : COMPARE[comparison](a, b);
}

/** Undefined while one of its commands is pending, which does not interrupt an `always` or a `for`. */
function outcomeOf(condition: Condition, context: CheckContext): boolean | undefined {
  let isPending = false;
  const outputOf: CommandOutputLookup = (line) => {
    const result = context.outputOf(line);
    isPending ||= result === undefined;
    return result;
  };
  const isTrue = holds(condition, { ...context, outputOf });
  return isPending ? undefined : isTrue;
}

/** True if the step's minimum wait has passed since the learner's first action. */
export const hasWaited = (wait: Wait | undefined, since: number | undefined, time: number): boolean =>
  wait === undefined || wait.isMost || (since !== undefined && time - since >= wait.seconds * SECOND);

export interface Verdict {
  readonly met: boolean;
  /** True if only a rewind can help: an `always` was violated, or a deadline has passed. */
  readonly lost: boolean;
  /** The current value of the left side. */
  readonly now: PropertyValue;
  /** The time since which a `for` condition has held, if it holds now. */
  readonly heldSince?: number | undefined;
}

/** Condition kinds that only count once all preceding `first` and `then` conditions were met. */
const SEQUENCED_KINDS: ReadonlySet<string> = new Set(["then", "within"]);

/** The times at which a condition was first true, and first false. */
interface ConditionHistory {
  so: number;
  not: number;
  /** For a `for` condition: the times at which it alternately became true and false. */
  changes: number[];
}

const heldSinceOf = ({ changes }: ConditionHistory): number | undefined =>
  changes.length % 2 === 1 ? changes.at(-1) : undefined;

export class CheckEvaluator {
  readonly #conditions: readonly Condition[];
  readonly #seen: ConditionHistory[];

  constructor(conditions: readonly Condition[]) {
    this.#conditions = conditions;
    this.#seen = conditions.map(() => ({ so: Infinity, not: Infinity, changes: [] }));
  }

  /** `since` is the time of the learner's first action, if any. */
  evaluate(context: CheckContext, since: number | undefined): readonly Verdict[] {
    const { time } = context.scene;
    for (const [i, condition] of this.#conditions.entries()) {
      const seen = this.#seen[i] as ConditionHistory;
      const isTrue = outcomeOf(condition, context);
      if (isTrue === undefined) continue;
      if (condition.when.kind === "for") {
        if (isTrue !== (heldSinceOf(seen) !== undefined)) seen.changes.push(time);
      } else if (!isTrue) seen.not = Math.min(seen.not, time);
      else if (!SEQUENCED_KINDS.has(condition.when.kind) || this.#prerequisitesMetAt(i) <= time)
        seen.so = Math.min(seen.so, time);
    }
    return this.#conditions.map((condition, i) => this.#verdict(condition, i, context, since));
  }

  /** Discards observations at or after `time`, following a rewind. */
  forgetFrom(time: number): void {
    for (const seen of this.#seen) {
      if (seen.so >= time) seen.so = Infinity;
      if (seen.not >= time) seen.not = Infinity;
      seen.changes = seen.changes.filter((at) => at < time);
    }
  }

  /** The time by which all preceding `first` and `then` conditions were met. */
  #prerequisitesMetAt(follower: number): number {
    const earlier = this.#conditions
      .slice(0, follower)
      .flatMap(({ when }, i) =>
        when.kind === "first" || when.kind === "then" ? [(this.#seen[i] as ConditionHistory).so] : [],
      );
    return Math.max(0, ...earlier);
  }

  #verdict(condition: Condition, i: number, context: CheckContext, since: number | undefined): Verdict {
    const seen = this.#seen[i] as ConditionHistory;
    const { so, not } = seen;
    const now = observedValue(condition, context);
    const { when } = condition;
    switch (when.kind) {
      case "now":
        return { met: holds(condition, context), lost: false, now };
      case "always":
        return {
          met: since !== undefined && so !== Infinity && not === Infinity,
          lost: not !== Infinity,
          now,
        };
      case "first":
      case "then":
        return { met: so !== Infinity, lost: false, now };
      case "for": {
        const heldSince = heldSinceOf(seen);
        const met = context.scene.time - (heldSince ?? Infinity) >= when.seconds * SECOND;
        return { met, lost: false, now, heldSince };
      }
      case "within": {
        const end = (since ?? Infinity) + when.seconds * SECOND;
        return { met: since !== undefined && so <= end, lost: so > end && context.scene.time > end, now };
      }
    }
  }
}
