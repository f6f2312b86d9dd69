/** Describes how a draft differs from the written one, as in `periodSeconds: 2 → 10`. */
import { shorten } from "../../../../shared/text/shorten";
import { commonEnds, rowsOf } from "../deck/edits";

export interface Difference {
  /** In the draft, from 1. */
  readonly line: number;
  readonly label: string;
}

const MAX_LABEL_LENGTH = 60;
/** A key, a value or an argument. An image is one word with its tag. */
const WORD = /[\p{L}\p{N}_./%@*-]+(?::[\p{L}\p{N}_./%@*-]+)*/gu;
const HIDDEN = "•••";

interface Word {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export const wordsOf = (row: string): readonly Word[] =>
  Array.from(row.matchAll(WORD), ({ 0: text, index }) => ({ text, from: index, to: index + text.length }));

/** Names a value by its key or flag, or else by the words around it. */
function valueLabel(row: string, words: readonly Word[], at: number, change: string): string {
  const [key, value] = [words[at - 1], words[at]];
  if (key && /[:=]/.test(row.slice(key.to, value?.from))) return `${key.text.replace(/^-+/, "")}: ${change}`;
  const around = (from: number, to: number): string[] =>
    words.slice(Math.max(0, from), to).map(({ text }) => text);
  return [...around(at - 3, at), change, ...around(at + 1, at + 2)].join(" ");
}

function labelsOf(before: string, after: string, isSecret: boolean): readonly string[] {
  const [old, words] = [wordsOf(before), wordsOf(after)];
  if (old.length === words.length) {
    const labels = words.flatMap(({ text }, at) => {
      if (text === old[at]?.text) return [];
      return isSecret ? HIDDEN : valueLabel(after, words, at, `${old[at]?.text} → ${text}`);
    });
    if (labels.length > 0) return labels;
  }
  if (isSecret) return [HIDDEN];
  const [start, end] = commonEnds(
    old.map(({ text }) => text),
    words.map(({ text }) => text),
  );
  const middle = (row: string, all: readonly Word[]): string => {
    const differing = all.slice(start, all.length - end);
    return differing.length === 0 ? "" : row.slice(differing[0]?.from, differing.at(-1)?.to);
  };
  const [removed, added] = [middle(before, old), middle(after, words)];
  if (removed && added) return [`${removed} → ${added}`];
  return [removed ? `− ${removed}` : `+ ${added || after.trim()}`];
}

interface Row {
  readonly text: string;
  readonly line: number;
  readonly isSecret: boolean;
}

const SECRET = /kind["']?: *["']?Secret\b|^\$ .*\s(?:secrets?)[\s/]/m;

/** Any row of a command or a manifest for a Secret may hold its value, and so may a file that it names. */
function filledRows(text: string): readonly Row[] {
  let line = 0;
  const parts = text.split(/\n(?=\$ |`{3}|---$)|(?<=^EOF)\n/m);
  const named = new Set(parts.filter((part) => SECRET.test(part)).flatMap((part) => part.split(/[\s=]+/)));
  return parts.flatMap((part) => {
    const file = /^\$ .*?> *([^\s<>]+)/.exec(part)?.[1];
    const isSecret = SECRET.test(part) || (file !== undefined && named.has(file));
    return rowsOf(part)
      .map((row) => ({ text: row.trimEnd(), line: ++line, isSecret }))
      .filter((row) => row.text !== "" && !row.text.startsWith("## "));
  });
}

/** The rows that have no equal among the others. */
function unmatched(rows: readonly Row[], others: readonly Row[]): readonly Row[] {
  const counts = new Map<string, number>();
  for (const { text } of others) counts.set(text, (counts.get(text) ?? 0) + 1);
  return rows.filter(({ text }) => (counts.set(text, (counts.get(text) ?? 0) - 1).get(text) ?? 0) < 0);
}

/** Empty if the lines are the same, in any order. */
export function differencesOf(written: string, draft: string): readonly Difference[] {
  const [all, rows] = [filledRows(written), filledRows(draft)];
  const [start, end] = commonEnds(
    all.map(({ text }) => text),
    rows.map(({ text }) => text),
  );
  const [old, edited] = [all.slice(start, all.length - end), rows.slice(start, rows.length - end)];
  const [removed, added] = [unmatched(old, edited), unmatched(edited, old)];
  // An edited row keeps its first word, unless all rows are still in their places.
  const keyOf = (row: Row): string =>
    removed.length === added.length ? "" : (wordsOf(row.text)[0]?.text ?? "");
  const originals = new Map<string, Row[]>();
  for (const row of removed.toReversed()) {
    const list = originals.get(keyOf(row)) ?? [];
    list.push(row);
    originals.set(keyOf(row), list);
  }
  const changes = added.flatMap((row) => {
    const original = originals.get(keyOf(row))?.pop();
    const labels = labelsOf(original?.text ?? "", row.text, row.isSecret || original?.isSecret === true);
    return labels.map((label) => ({ line: row.line, label }));
  });
  const deletions = [...originals.values()].flatMap((list) =>
    list
      .toReversed()
      .flatMap(({ text, isSecret }) =>
        labelsOf(text, "", isSecret).map((label) => ({ line: rows[start]?.line ?? 1, label })),
      ),
  );
  return [...changes, ...deletions].map(({ line, label }) => ({
    line,
    // The caption shows a label as code, between backticks.
    label: label === HIDDEN ? `Secret: ${HIDDEN}` : shorten(label.replaceAll("`", "'"), MAX_LABEL_LENGTH),
  }));
}
