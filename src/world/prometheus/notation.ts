/** Parses and formats Prometheus durations, numbers, patterns and metrics pages. */
import { EPOCH_SECONDS } from "../kit/api";
import { MS, SECOND, type Micros } from "../kit/kernel";
import { compileExpression, ExpressionError, memoize } from "../kit/shared";
import { Refusal, type Labels } from "./store";

const DURATION = /^(?:(\d+)y)?(?:(\d+)w)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?:(\d+)ms)?$/;
const UNITS = [...[365 * 86_400, 7 * 86_400, 86_400, 3600, 60, 1].map((seconds) => seconds * SECOND), MS];

export function durationOf(text: string): Micros {
  const parts = text === "0" ? [] : text === "" ? null : DURATION.exec(text);
  if (parts === null) throw new Refusal(`not a valid duration string: "${text}"`);
  return UNITS.reduce((sum, unit, i) => sum + unit * Number(parts[i + 1] ?? 0), 0);
}

export const unixOf = (time: Micros): number => (EPOCH_SECONDS * 1000 + Math.floor(time / MS)) / 1000;
export const numberOf = (text: string): number => Number(text.replace(/inf$/i, "Infinity"));
export const numberText = (value: number): string =>
  String(value)
    .replace(/^Infinity/, "+Inf")
    .replace("Infinity", "Inf");

/** Returns the capture groups of a full match, or false. */
export type Pattern = (text: string) => readonly string[] | false;

export const patternOf = memoize(200, (source: string): Pattern => {
  try {
    const expression = compileExpression(`^(?s:${source})$`);
    return memoize(2000, (text: string) => {
      const [spans] = expression.all(text);
      return spans !== undefined && spans.map(([from, to]) => (from < 0 ? "" : text.slice(from, to)));
    });
  } catch (e) {
    throw e instanceof ExpressionError ? new Refusal(e.message) : e;
  }
});

const LINE = /^([a-z_:][\w:]*(?:\s*\{.*\})?)\s+([-+]?(?:[\d.]+(?:e[-+]?\d+)?|inf|nan))(?:\s+-?\d+)?$/i;
const PAIR = /\s*([a-z_]\w*)\s*=\s*"((?:[^"\\]|\\.)*)"\s*(?:,|$)/giy;
const unreadable = (line: string): Refusal =>
  new Refusal(`expected a metric and its value while parsing: ${JSON.stringify(line.slice(0, 80))}`);

/** Parses a metrics page into series identifiers and values. */
export function readPage(text: string): readonly (readonly [head: string, value: number])[] {
  const lines = text.split("\n").map((line) => line.trim());
  return lines
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => {
      const [, head, value = ""] = LINE.exec(line) ?? [];
      if (head === undefined) throw unreadable(line);
      return [head, numberOf(value)];
    });
}

export function labelsOf(head: string): Labels {
  const [, name = "", inside = ""] = /^([\w:]+)\s*(?:\{(.*)\})?$/.exec(head) ?? [];
  const pairs = [...inside.matchAll(PAIR)];
  if (inside.slice(pairs.map(([all]) => all).join("").length).trim() !== "") throw unreadable(head);
  const plain = (value: string): string => value.replace(/\\(.)/g, (_, c: string) => (c === "n" ? "\n" : c));
  return {
    __name__: name,
    ...Object.fromEntries(pairs.map(([, key = "", value = ""]) => [key, plain(value)])),
  };
}
