/**
 * Parses conditions such as `web.ready is 3`, `always users.ok at least 98 %`, `kubectl get pdb prints web`.
 * docs/writing-lessons.md has the whole grammar, for those who write lessons.
 */
import { own } from "../../../shared/data/own";
import { readQuantity } from "../../../shared/kubernetes/quantity";
import { normalizeTypography } from "../../../shared/text/typography";
import { nearest } from "./nearest";
import type { ProblemCollector } from "./problem";
import {
  isStored,
  nearestProperty,
  propertiesOf,
  SUBJECTS,
  subjectsOf,
  propertyTypeOf,
  type Subject,
  type PropertyType,
} from "./properties";
import { readSpan } from "./span";

/** An operand of a condition. */
export type Value =
  | { readonly kind: "plain"; readonly value: string | number | boolean }
  /** A property of an object on the stage. `name` may contain `{…}` placeholders. */
  | {
      readonly kind: "read";
      /** Candidate kinds for the name; the first match wins. */
      readonly subjects: readonly Subject[];
      readonly name: string;
      readonly property: string;
    }
  /** The same property's value at the start of the step. */
  | { readonly kind: "before" }
  /** The output of a shell command. */
  | { readonly kind: "line"; readonly line: string };

export const runsCommands = (value: Value): boolean =>
  value.kind === "line" || (value.kind === "read" && value.subjects.some(isStored));

export type Comparison =
  | "is"
  | "is not"
  | "at least"
  | "at most"
  | "more than"
  | "less than"
  | "has"
  /** For sets of rights. */
  | "allows only"
  | "allows"
  | "prints"
  | "does not print"
  /** The command fails, and its output contains the text. `fails` alone has the empty text. */
  | "fails with";

/** The timing requirement of a condition. */
export type When =
  /** At the time of evaluation. */
  | { readonly kind: "now" }
  /** Throughout the step. */
  | { readonly kind: "always" }
  /** At any time. A `then` only counts after the earlier ones were met. */
  | { readonly kind: "first" | "then" }
  /** Within this many seconds of the learner's first action. */
  | { readonly kind: "within"; readonly seconds: number }
  /** Continuously for this many seconds, up to now. */
  | { readonly kind: "for"; readonly seconds: number };

export interface Condition {
  /** The source text. */
  readonly text: string;
  readonly when: When;
  readonly left: Value;
  readonly comparison: Comparison;
  readonly right: Value;
  /** It has a playable problem, and is never met. */
  readonly isFaulty?: true;
}

const WHEN = /^(?:(?<word>always|first|then)|(?<timed>within|for) (?<span>[\d.]+ ?[a-z]+))[:,]? /;
const TIMING_KEYWORDS = ["always", "first", "then", "within", "for"];
const COMPARISONS: readonly Comparison[] = [
  "is not",
  "is",
  "at least",
  "at most",
  "more than",
  "less than",
  "has",
  "allows only",
  "allows",
  "prints",
  "does not print",
  "fails with",
];
const SUBSTRING_COMPARISONS: ReadonlySet<string> = new Set(["has", "prints", "does not print", "fails with"]);
/** Every text contains the empty one, so these ask whether there is any. */
const WITH_EMPTY_TEXT: Readonly<Record<string, Comparison>> = {
  has: "is",
  prints: "is",
  "does not print": "is not",
};
const COMPARED = new RegExp(`^(?<left>.+?) (?<comparison>${COMPARISONS.join("|")}) (?<right>.+)$`);
const NUMBER = /^(?<number>-?\d+(?:\.\d+)?) ?(?<unit>%)?$/;
const READ = /^(?:(?<kind>[a-z]+) )?(?<name>[\w{}][\w{}/-]*)\.(?<property>[a-z-]+)$/i;

const OPERATOR_ALIASES: readonly (readonly [RegExp, string])[] = [
  [/ (?:!=|≠) /, " is not "],
  [/ (?:>=|=>|≥) /, " at least "],
  [/ (?:<=|=<|≤) /, " at most "],
  [/ > /, " more than "],
  [/ < /, " less than "],
  [/ ==? /, " is "],
  [/ is (at least|at most|more than|less than) /, " $1 "],
];

/** This limit bounds the parsing time. */
const MAX_LENGTH = 1000;

export function readCondition(text: string, line: number, findings: ProblemCollector): Condition | undefined {
  const whole = normalizeTypography(text).trim();
  const input = whole.slice(0, MAX_LENGTH);
  const isLine = /^(?:(?:always|first|then|(?:within|for) [^:,]+)[:,]? )?(?:kubectl|helm) /.test(input);
  const timedText = isLine
    ? input
    : OPERATOR_ALIASES.reduce((all, [sign, words]) => all.replace(sign, words), input);
  const { word, timed, span = "" } = WHEN.exec(timedText)?.groups ?? {};
  const seconds = readSpan(span);
  const sides = readSides(timedText.replace(WHEN, ""), input, line, findings);
  if (sides === undefined) return undefined;
  const condition: Condition = { text: input, when: whenOf(word, timed, seconds), ...sides };
  if (whole.length > MAX_LENGTH)
    findings.addPlayable(line, "long-text", { length: whole.length, most: MAX_LENGTH });
  else if (timed !== undefined && seconds === undefined)
    findings.addPlayable(line, "wrong-condition", { text: input, at: span, near: `${timed} 2 min` });
  // The earlier output is not kept, so a command would be compared with itself.
  else if (sides.left.kind === "line" && sides.right.kind === "before")
    findings.addPlayable(line, "earlier-output", { text: input });
  else return condition;
  return { ...condition, isFaulty: true };
}

/** @param text the condition `input` without its timing */
function readSides(
  text: string,
  input: string,
  line: number,
  findings: ProblemCollector,
): Pick<Condition, "left" | "comparison" | "right"> | undefined {
  const found = COMPARED.exec(text) ?? COMPARED.exec(text.replace(/ fails$/, ' fails with ""'));
  const { left = "", comparison: written = "", right = "" } = found?.groups ?? {};
  if (written === "")
    return findings.add(line, "wrong-condition", { text: input, at: text, near: nearComparison(text) });
  const a = readValue(left, line, findings, input);
  // Output is always compared as text.
  const isWord = a?.kind === "line" && Object.hasOwn(BOOLEAN_WORDS, right.trim());
  const b: Value | undefined =
    isWord || SUBSTRING_COMPARISONS.has(written)
      ? { kind: "plain", value: right.replace(/^"(.*)"$/, "$1") }
      : readValue(right, line, findings, input);
  if (a === undefined || b === undefined || !validateLeftSide(a, input, left, line, findings))
    return undefined;
  if (written === "fails with" && a.kind !== "line")
    return findings.add(line, "wrong-condition", { text: input, at: "fails", near: "" });
  // The output of a command at the start of the step is not kept.
  if (b.kind === "before" && a.kind === "read" && runsCommands(a))
    return findings.add(line, "wrong-condition", { text: input, at: right, near: "" });
  const takes = typeMismatch(a, written as Comparison, b);
  if (takes !== undefined) return findings.add(line, "wrong-value", { text: input, value: right, takes });
  const comparison = (right === '""' && own(WITH_EMPTY_TEXT, written)) || (written as Comparison);
  return { left: a, comparison, right: b };
}

/** Rejects a constant left side: `web is 3` could never be true. */
function validateLeftSide(
  left: Value,
  text: string,
  at: string,
  line: number,
  findings: ProblemCollector,
): boolean {
  if (left.kind === "read" || left.kind === "line" || (left.kind === "plain" && hasPlaceholder(left.value)))
    return true;
  findings.add(line, "wrong-condition", { text, at, near: "" });
  return false;
}

/** Placeholders are only resolved while the lesson runs. */
const hasPlaceholder = (value: string | number | boolean): boolean => String(value).includes("{");

const LITERAL_TYPES: Readonly<Record<string, PropertyType>> = { number: "number", boolean: "yes or no" };
const ORDERING_COMPARISONS: ReadonlySet<Comparison> = new Set([
  "at least",
  "at most",
  "more than",
  "less than",
]);

/** Returns the expected type if the two sides can never match. */
function typeMismatch(
  left: Value,
  comparison: Comparison,
  right: Value,
): PropertyType | "no order" | undefined {
  if (left.kind !== "read" || SUBSTRING_COMPARISONS.has(comparison)) return undefined;
  const takes = left.subjects.map((subject) => propertyTypeOf(subject, left.property));
  const isQuantity = takes.includes("quantity");
  if (ORDERING_COMPARISONS.has(comparison) && !takes.includes("number") && !isQuantity) return "no order";
  if (right.kind !== "plain" || hasPlaceholder(right.value)) return undefined;
  if (isQuantity) return typeof readQuantity(String(right.value)) === "string" ? "quantity" : undefined;
  const literalType = LITERAL_TYPES[typeof right.value] ?? "text";
  return takes.includes("text") || takes.includes(literalType) ? undefined : takes[0];
}

function whenOf(word: string | undefined, timed: string | undefined, seconds: number | undefined): When {
  if (word !== undefined) return { kind: word as "always" | "first" | "then" };
  return seconds === undefined ? { kind: "now" } : { kind: timed === "for" ? "for" : "within", seconds };
}

/** Suggests an operator, such as `at least` for `web.ready atleast 3`. */
function nearComparison(text: string): string {
  const words = text.split(" ").slice(1);
  const pairs = words.map((word, i) => `${word} ${words[i + 1] ?? ""}`);
  return [...pairs, ...words].map((input) => nearest(input, COMPARISONS)).find(Boolean) ?? "";
}

const BOOLEAN_WORDS: Readonly<Record<string, boolean>> = { yes: true, no: false, true: true, false: false };

export function readValue(
  text: string,
  line: number,
  findings: ProblemCollector,
  whole = text,
): Value | undefined {
  const input = text.trim();
  if (input === "before") return { kind: "before" };
  if (/^(?:kubectl|helm) /.test(input)) return { kind: "line", line: input };
  const { number } = NUMBER.exec(input)?.groups ?? {};
  if (number !== undefined) return { kind: "plain", value: Number(number) };
  const word = own(BOOLEAN_WORDS, input);
  if (word !== undefined) return { kind: "plain", value: word };
  const read = READ.exec(input)?.groups;
  if (read === undefined) {
    // One word, or several in quotes.
    const quoted = /^"(?<inside>.*)"$|^(?<word>[\w{}][\w{}/.:-]*)$/.exec(input)?.groups;
    const value = quoted?.["inside"] ?? quoted?.["word"];
    return value === undefined
      ? findings.add(line, "wrong-condition", { text: whole, at: input, near: "" })
      : { kind: "plain", value };
  }
  const { kind, name = "", property = "" } = read;
  const all = subjectsOf(kind, name);
  const subjects = all.filter((subject) => propertiesOf(subject).includes(property));
  if (subjects.length > 0) return { kind: "read", subjects, name, property };
  if (kind !== undefined && all.length === 0)
    return findings.add(line, "wrong-condition", {
      text: whole,
      at: kind,
      near: nearest(kind, [...TIMING_KEYWORDS, ...SUBJECTS]),
    });
  const known = [...new Set(all.flatMap(propertiesOf))];
  const near = nearest(property, known) || nearestProperty(name, property);
  return findings.add(line, "unknown-property", { text: whole, property, near, known: known.join(", ") });
}
