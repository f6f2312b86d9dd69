/**
 * Says which checks of a step are met, looking at one instant after the other. All that it remembers are times: when
 * time goes back, what it has seen from then on is forgotten.
 */
import type { HistoryEntry, Scene } from "../../worker/protocol/protocol";
import type { Comparison, Condition, Value } from "../format/condition";
import type { Wait } from "../format/lesson";
import { readProperty, type Plain } from "./read-property";

/** In microseconds, as all of the cluster's times. */
const SECOND = 1_000_000;

/** What the names in braces stand for. */
export type Names = Readonly<Record<string, Plain>>;

/** Any word can be a name, also one that every object has. */
export const addName = (names: Names, name: string, value: Plain): Names => ({ ...names, [name]: value });

export const withNames = (text: string, names: Names): string =>
  text.replaceAll(/\{(\w+)\}/g, (whole, name: string) =>
    Object.hasOwn(names, name) ? String(names[name]) : whole,
  );

/** Asks for what a line prints; undefined while that is not known. */
export type AskLine = (line: string) => string | undefined;

export interface Sight {
  /** What the step began with. */
  readonly begin: Scene;
  readonly scene: Scene;
  readonly names: Names;
  readonly ask: AskLine;
  /** The history since the step began. */
  readonly entries?: readonly HistoryEntry[];
}

export function valueOf(value: Value, sight: Sight, left?: Value): Plain {
  switch (value.kind) {
    case "plain":
      return typeof value.value === "string" ? withNames(value.value, sight.names) : value.value;
    case "read":
      return readProperty(value.subjects, withNames(value.name, sight.names), value.property, sight);
    case "before":
      return left === undefined ? undefined : valueOf(left, { ...sight, scene: sight.begin });
    case "line":
      return sight.ask(withNames(value.line, sight.names));
  }
}

const COMPARE: Readonly<Record<Comparison, (a: Plain, b: Plain) => boolean>> = {
  is: (a, b) => String(a) === String(b),
  "is not": (a, b) => a !== undefined && String(a) !== String(b),
  "at least": (a, b) => Number(a) >= Number(b),
  "at most": (a, b) => Number(a) <= Number(b),
  "more than": (a, b) => Number(a) > Number(b),
  "less than": (a, b) => Number(a) < Number(b),
  has: (a, b) => a !== undefined && String(a).includes(String(b)),
  prints: (a, b) => a !== undefined && String(a).includes(String(b)),
  "does not print": (a, b) => a !== undefined && !String(a).includes(String(b)),
};

/** Is it so in this scene, whenever it ought to be? */
export function holds({ left, comparison, right }: Condition, sight: Sight): boolean {
  return COMPARE[comparison](valueOf(left, sight), valueOf(right, sight, left));
}

/** What a line prints is not known at once; that is no break in what must go on being so. */
const isKnown = ({ when, left }: Condition, sight: Sight): boolean =>
  (when.kind !== "always" && when.kind !== "for") ||
  left.kind !== "line" ||
  valueOf(left, sight) !== undefined;

/** Has as much time passed as the step wants, since the learner began to act? */
export const hasWaited = (wait: Wait | undefined, since: number | undefined, time: number): boolean =>
  wait === undefined || wait.isMost || (since !== undefined && time - since >= wait.seconds * SECOND);

export interface Verdict {
  readonly met: boolean;
  /** It cannot be met any more but by going back: an `always` that was broken, or a time that has passed. */
  readonly lost: boolean;
  /** What the left side is right now. */
  readonly now: Plain;
  /** Of a `for` that is so right now: since when. */
  readonly heldSince?: number | undefined;
}

/** Count only once all `first` and `then` above them have been so. */
const FOLLOWS: ReadonlySet<string> = new Set(["then", "within"]);

/** What is remembered of a condition: when it was first so, and when it first was not. */
interface Seen {
  so: number;
  not: number;
  /** Of a `for`: when it began to be so, when that ended, when it began again, and so on. */
  changes: number[];
}

const heldSinceOf = ({ changes }: Seen): number | undefined =>
  changes.length % 2 === 1 ? changes.at(-1) : undefined;

export class Judge {
  readonly #conditions: readonly Condition[];
  readonly #seen: Seen[];

  constructor(conditions: readonly Condition[]) {
    this.#conditions = conditions;
    this.#seen = conditions.map(() => ({ so: Infinity, not: Infinity, changes: [] }));
  }

  /** `since`: when the learner began to act; undefined before that. */
  look(sight: Sight, since: number | undefined): readonly Verdict[] {
    const { time } = sight.scene;
    for (const [i, condition] of this.#conditions.entries()) {
      const seen = this.#seen[i] as Seen;
      const isSo = holds(condition, sight);
      if (condition.when.kind === "for") {
        if (isKnown(condition, sight) && isSo !== (heldSinceOf(seen) !== undefined)) seen.changes.push(time);
      } else if (!isSo) {
        if (isKnown(condition, sight)) seen.not = Math.min(seen.not, time);
      } else if (!FOLLOWS.has(condition.when.kind) || this.#reached(i) <= time)
        seen.so = Math.min(seen.so, time);
    }
    return this.#conditions.map((condition, i) => this.#verdict(condition, i, sight, since));
  }

  /** Time went back: what was seen then or later has not been yet. */
  forgetFrom(time: number): void {
    for (const seen of this.#seen) {
      if (seen.so >= time) seen.so = Infinity;
      if (seen.not >= time) seen.not = Infinity;
      seen.changes = seen.changes.filter((at) => at < time);
    }
  }

  /** When everything that it follows had been so. */
  #reached(follower: number): number {
    const earlier = this.#conditions
      .slice(0, follower)
      .flatMap(({ when }, i) =>
        when.kind === "first" || when.kind === "then" ? [(this.#seen[i] as Seen).so] : [],
      );
    return Math.max(0, ...earlier);
  }

  #verdict(condition: Condition, i: number, sight: Sight, since: number | undefined): Verdict {
    const seen = this.#seen[i] as Seen;
    const { so, not } = seen;
    const now = valueOf(condition.left, sight);
    const { when } = condition;
    switch (when.kind) {
      case "now":
        return { met: holds(condition, sight), lost: false, now };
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
        const met = sight.scene.time - (heldSince ?? Infinity) >= when.seconds * SECOND;
        return { met, lost: false, now, heldSince };
      }
      case "within": {
        const end = (since ?? Infinity) + when.seconds * SECOND;
        return { met: since !== undefined && so <= end, lost: so > end && sight.scene.time > end, now };
      }
    }
  }
}
