/**
 * Evaluates a step's checks over successive scenes. Its state is only timestamps, so a rewind can discard later
 * observations.
 */
import type { Scene } from "../../worker/protocol/protocol";
import { runsCommands, type Comparison, type Condition, type Value } from "../format/condition";
import type { Wait } from "../format/lesson";
import { propertyTypeOf } from "../format/properties";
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

/** Returns a shell command's output, or undefined while it is pending. */
export type CommandOutputLookup = (line: string) => string | undefined;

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

export function valueOf(value: Value, context: CheckContext, left?: Value): PropertyValue {
  switch (value.kind) {
    case "plain":
      return typeof value.value === "string" ? withNames(value.value, context.names) : value.value;
    case "read":
      return readProperty(value.subjects, withNames(value.name, context.names), value.property, context);
    case "before":
      return left === undefined ? undefined : valueOf(left, { ...context, scene: context.begin });
    case "line":
      return context.outputOf(withNames(value.line, context.names))?.trim();
  }
}

const COMPARE: Readonly<Record<Comparison, (a: PropertyValue, b: PropertyValue) => boolean>> = {
  is: (a, b) => b !== undefined && String(a) === String(b),
  "is not": (a, b) => a !== undefined && String(a) !== String(b),
  "at least": (a, b) => amountOf(a) >= amountOf(b),
  "at most": (a, b) => amountOf(a) <= amountOf(b),
  "more than": (a, b) => amountOf(a) > amountOf(b),
  "less than": (a, b) => amountOf(a) < amountOf(b),
  has: (a, b) => a !== undefined && String(a).includes(String(b)),
  "allows only": (a, b) => a !== undefined && surplusRight(String(a), String(b)) === undefined,
  allows: (a, b) => a !== undefined && surplusRight(String(b), String(a)) === undefined,
  prints: (a, b) => a !== undefined && String(a).includes(String(b)),
  "does not print": (a, b) => a !== undefined && !String(a).includes(String(b)),
};

const isQuantity = (value: Value): boolean =>
  value.kind === "read" && value.subjects.some((one) => propertyTypeOf(one, value.property) === "quantity");

/** Evaluates a condition in this scene, ignoring its timing. */
export function holds({ left, comparison, right }: Condition, context: CheckContext): boolean {
  const searched = comparison === "has" ? { ...context, addsSpellings: true } : context;
  const [a, b] = [valueOf(left, searched), valueOf(right, context, left)];
  // `0.1` is `100m`.
  const isByAmount = a !== undefined && (comparison === "is" || comparison === "is not") && isQuantity(left);
  return isByAmount ? COMPARE[comparison](amountOf(a), amountOf(b)) : COMPARE[comparison](a, b);
}

/** Pending command output does not interrupt an `always` or `for` condition. */
const isKnown = ({ when, left }: Condition, context: CheckContext): boolean =>
  (when.kind !== "always" && when.kind !== "for") ||
  !runsCommands(left) ||
  valueOf(left, context) !== undefined;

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
      const isTrue = holds(condition, context);
      if (condition.when.kind === "for") {
        if (isKnown(condition, context) && isTrue !== (heldSinceOf(seen) !== undefined))
          seen.changes.push(time);
      } else if (!isTrue) {
        if (isKnown(condition, context)) seen.not = Math.min(seen.not, time);
      } else if (!SEQUENCED_KINDS.has(condition.when.kind) || this.#prerequisitesMetAt(i) <= time)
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
    const now = valueOf(condition.left, context);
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
