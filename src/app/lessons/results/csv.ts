/** Writes tables as CSV for spreadsheets. */

export type Cell = string | number;

/** A spreadsheet evaluates a cell that starts with one of these. Some also accept the full-width signs. */
const SIGN = "[-=+@＝＋－＠]";
const FORMULA = new RegExp(`^\\s*${SIGN}`);
/** A spreadsheet would convert such text to a number, date or truth value, and lose its spelling. */
const VALUE = /^(?:[\d\s.,:/%$€()e+-]*\d[\s.%€)]*|true|false|wahr|falsch)$/i;
/** Months in English and German, and halves of the day. With a number, as in "Jan 5", they make a date or a time. */
const DATE_WORD = new RegExp(
  "(?<!\\p{L})(?:jan(?:uary?)?|feb(?:ruary?)?|mar(?:ch)?|märz?|mrz|apr(?:il)?|ma[yi]|jun[ei]?|jul[yi]?|aug(?:ust)?|" +
    "sep(?:t|tember)?|o[ck]t(?:ober)?|nov(?:ember)?|de[cz](?:ember)?|[ap]m)(?!\\p{L})",
  "giu",
);

const isValue = (text: string): boolean => VALUE.test(text.replaceAll(DATE_WORD, " "));

/** Marks users' text as text, with the apostrophe that spreadsheets use for that. */
export const asText = (text: string): string => (FORMULA.test(text) || isValue(text) ? `'${text}` : text);

/**
 * A spreadsheet that splits on another separator ignores the quotes, so a cell also starts after that separator, and
 * after a line break. Matches the position before a formula's sign there.
 */
const innerFormula = (separator: string): RegExp =>
  new RegExp(`(?=${SIGN})(?<=[${",;\t\r\n".replace(separator, "")}][\\s"]*)`, "g");

function quoted(cell: Cell, formula: RegExp): string {
  if (typeof cell === "number") return String(cell);
  const text = cell.replaceAll(formula, "'");
  return `"${(FORMULA.test(text) ? asText(text) : text).replaceAll('"', '""')}"`;
}

/** The byte order mark makes Excel read UTF-8. */
export function toCsv(rows: readonly (readonly Cell[])[], separator: string): string {
  const formula = innerFormula(separator);
  return `\uFEFF${rows.map((row) => `${row.map((cell) => quoted(cell, formula)).join(separator)}\r\n`).join("")}`;
}
