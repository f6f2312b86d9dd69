/**
 * What can be asked of a cluster: `web.ready is 3`, `always users.ok at least 98 %`, `kubectl get pdb prints web`.
 * docs/writing-lessons.md has the whole grammar, for those who write lessons.
 */
import { own } from "../../shared/own";
import { nearest } from "./nearest";
import { plainText } from "./plain-file";
import type { Findings } from "./problem";
import {
  nearestProperty,
  propertiesOf,
  SUBJECTS,
  subjectsOf,
  takesOf,
  type Subject,
  type Takes,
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

export type Comparison =
  | "is"
  | "is not"
  | "at least"
  | "at most"
  | "more than"
  | "less than"
  | "has"
  | "prints"
  | "does not print";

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
}

const WHEN = /^(?:(?<word>always|first|then)|(?<timed>within|for) (?<span>[\d.]+ ?[a-z]+))[:,]? /;
const TIMES = ["always", "first", "then", "within", "for"];
const COMPARISONS: readonly Comparison[] = [
  "is not",
  "is",
  "at least",
  "at most",
  "more than",
  "less than",
  "has",
  "prints",
  "does not print",
];
const PARTS: ReadonlySet<string> = new Set(["has", "prints", "does not print"]);
const COMPARED = new RegExp(`^(?<left>.+?) (?<comparison>${COMPARISONS.join("|")}) (?<right>.+)$`);
const NUMBER = /^(?<number>-?\d+(?:\.\d+)?) ?(?<unit>%)?$/;
const READ = /^(?:(?<kind>[a-z]+) )?(?<name>[\w{}][\w{}/-]*)\.(?<property>[a-z-]+)$/i;

const SIGNS: readonly (readonly [RegExp, string])[] = [
  [/ (?:!=|≠) /, " is not "],
  [/ (?:>=|=>|≥) /, " at least "],
  [/ (?:<=|=<|≤) /, " at most "],
  [/ > /, " more than "],
  [/ < /, " less than "],
  [/ ==? /, " is "],
  [/ is (at least|at most|more than|less than) /, " $1 "],
];

/** Longer conditions are truncated to bound the parsing time. */
const LONGEST = 1000;

export function readCondition(text: string, line: number, findings: Findings): Condition | undefined {
  const said = plainText(text).trim().slice(0, LONGEST);
  const isLine = /^(?:(?:always|first|then|(?:within|for) [^:,]+)[:,]? )?kubectl /.test(said);
  let rest = isLine ? said : SIGNS.reduce((all, [sign, words]) => all.replace(sign, words), said);
  const { word, timed, span = "" } = WHEN.exec(rest)?.groups ?? {};
  const seconds = readSpan(span);
  if (timed === "for" && seconds === undefined)
    return findings.add(line, "wrong-condition", { text: said, at: span, near: "for 2 min" });
  const when = whenOf(word, timed, seconds);
  rest = rest.replace(WHEN, "");
  const { left = "", comparison = "", right = "" } = COMPARED.exec(rest)?.groups ?? {};
  if (comparison === "")
    return findings.add(line, "wrong-condition", { text: said, at: rest, near: nearComparison(rest) });
  const a = readValue(left, line, findings, said);
  // Output is always compared as text.
  const b: Value | undefined = PARTS.has(comparison)
    ? { kind: "plain", value: right.replace(/^"(.*)"$/, "$1") }
    : readValue(right, line, findings, said);
  if (a === undefined || b === undefined || !isAsked(a, said, left, line, findings)) return undefined;
  const takes = misfit(a, comparison as Comparison, b);
  if (takes !== undefined) return findings.add(line, "wrong-value", { text: said, value: right, takes });
  return { text: said, when, left: a, comparison: comparison as Comparison, right: b };
}

/** Rejects a constant left side: `web is 3` could never be true. */
function isAsked(left: Value, text: string, at: string, line: number, findings: Findings): boolean {
  if (left.kind === "read" || left.kind === "line" || (left.kind === "plain" && isOpen(left.value)))
    return true;
  findings.add(line, "wrong-condition", { text, at, near: "" });
  return false;
}

/** Placeholders are only resolved while the lesson runs. */
const isOpen = (value: string | number | boolean): boolean => String(value).includes("{");

const GIVEN: Readonly<Record<string, Takes>> = { number: "number", boolean: "yes or no" };
const ORDERS: ReadonlySet<Comparison> = new Set(["at least", "at most", "more than", "less than"]);

/** Returns the expected type if the two sides can never match. */
function misfit(left: Value, comparison: Comparison, right: Value): Takes | "no order" | undefined {
  if (left.kind !== "read" || PARTS.has(comparison)) return undefined;
  const takes = left.subjects.map((subject) => takesOf(subject, left.property));
  if (ORDERS.has(comparison) && !takes.includes("number")) return "no order";
  if (right.kind !== "plain" || isOpen(right.value)) return undefined;
  const given = GIVEN[typeof right.value] ?? "text";
  return takes.includes("text") || takes.includes(given) ? undefined : takes[0];
}

function whenOf(word: string | undefined, timed: string | undefined, seconds: number | undefined): When {
  if (word !== undefined) return { kind: word as "always" | "first" | "then" };
  return seconds === undefined ? { kind: "now" } : { kind: timed === "for" ? "for" : "within", seconds };
}

/** Suggests an operator, such as `at least` for `web.ready atleast 3`. */
function nearComparison(text: string): string {
  const words = text.split(" ").slice(1);
  const pairs = words.map((word, i) => `${word} ${words[i + 1] ?? ""}`);
  return [...pairs, ...words].map((said) => nearest(said, COMPARISONS)).find(Boolean) ?? "";
}

const WORDS: Readonly<Record<string, boolean>> = { yes: true, no: false, true: true, false: false };

export function readValue(text: string, line: number, findings: Findings, whole = text): Value | undefined {
  const said = text.trim();
  if (said === "before") return { kind: "before" };
  if (said.startsWith("kubectl ")) return { kind: "line", line: said };
  const { number } = NUMBER.exec(said)?.groups ?? {};
  if (number !== undefined) return { kind: "plain", value: Number(number) };
  const word = own(WORDS, said);
  if (word !== undefined) return { kind: "plain", value: word };
  const read = READ.exec(said)?.groups;
  if (read === undefined) {
    // One word, or several in quotes.
    const quoted = /^"(?<inside>.*)"$|^(?<word>[\w{}][\w{}/.:-]*)$/.exec(said)?.groups;
    const value = quoted?.["inside"] ?? quoted?.["word"];
    return value === undefined
      ? findings.add(line, "wrong-condition", { text: whole, at: said, near: "" })
      : { kind: "plain", value };
  }
  const { kind, name = "", property = "" } = read;
  const all = subjectsOf(kind, name);
  const subjects = all.filter((one) => propertiesOf(one).includes(property));
  if (subjects.length > 0) return { kind: "read", subjects, name, property };
  if (kind !== undefined && all.length === 0)
    return findings.add(line, "wrong-condition", {
      text: whole,
      at: kind,
      near: nearest(kind, [...TIMES, ...SUBJECTS]),
    });
  const known = [...new Set(all.flatMap(propertiesOf))];
  const near = nearest(property, known) || nearestProperty(name, property);
  return findings.add(line, "unknown-property", { text: whole, property, near, known: known.join(", ") });
}
