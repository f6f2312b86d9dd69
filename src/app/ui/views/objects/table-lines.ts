/** Breaks a role's rules, or a namespace's limits, into lines that fit a card. */
import type { TableRow } from "../../../../scene/objects/types";
import { shortenName } from "../shared/kit/text";
import { CARD_INSET, LETTER } from "./chip-rows";

const MAX_ROWS = 6;
/** The lines for one row's items, after the line on which its heads end. */
const MAX_ITEM_LINES = 2;

export interface TableLine {
  /** The part of the line that lists verbs, or names a limit. */
  readonly head: string;
  readonly rest: string;
  /** True if the line continues a row. */
  readonly isIndented: boolean;
}

export interface TableLines {
  readonly lines: readonly TableLine[];
  /** The number of rows that are only counted. */
  readonly omitted: number;
}

/** A resource loses its API group first. */
const fitted = (word: string, max: number): string =>
  word.length <= max ? word : shortenName(word.replace(/^([a-z]+\.)[a-z][^/[,:]+/, "$1…"), max);

function rowLines({ heads, items }: TableRow, max: number): TableLine[] {
  const lines = [{ head: "", rest: "", isIndented: false }];
  // A further line is indented by one character.
  const add = (part: "head" | "rest", word: string, reserve: number, maxLines: number): boolean => {
    const last = lines.at(-1) ?? { head: "", rest: "", isIndented: false };
    const text = fitted(word, max - 1 - reserve);
    const length = last.head.length + last.rest.length;
    const needed = Number(last.isIndented) + length + 1 + text.length;
    if (length === 0) last[part] = text;
    else if (needed + (lines.length === maxLines ? reserve : 0) <= max) last[part] += ` ${text}`;
    else if (lines.length < maxLines) lines.push({ head: "", rest: "", isIndented: true, [part]: text });
    else return false;
    return true;
  };
  const addAll = (part: "head" | "rest", words: readonly string[], end: string): void => {
    const maxLines = lines.length + MAX_ITEM_LINES;
    for (const [index, word] of words.entries()) {
      const left = words.length - index;
      const reserve = left > 1 ? ` +${words.length}${end}`.length : 0;
      if (add(part, word + (left > 1 ? "," : end), reserve, maxLines)) continue;
      add(part, `+${left}${end}`, 0, Infinity);
      return;
    }
  };
  addAll("head", heads, ":");
  addAll("rest", items, "");
  return lines;
}

/** @param width the card's outer width */
export function tableLinesOf(rows: readonly TableRow[], width: number): TableLines {
  const max = Math.floor((width - CARD_INSET) / LETTER);
  const shown = rows.length > MAX_ROWS ? rows.slice(0, MAX_ROWS - 1) : rows;
  return { lines: shown.flatMap((row) => rowLines(row, max)), omitted: rows.length - shown.length };
}
