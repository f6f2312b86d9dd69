/** Writes tables as CSV for spreadsheets. */

export type Cell = string | number;

/** A spreadsheet would evaluate such text as a formula. Some also accept the full-width signs. */
const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** A spreadsheet would convert such text to a number, date or truth value, and lose its spelling. */
const VALUE = /^(?:[\d\s.,:/%$€()e+-]*\d[\s.%€)]*|true|false|wahr|falsch)$/i;

/** Marks users' text as text, with the apostrophe that spreadsheets use for that. */
export const asText = (text: string): string => (FORMULA.test(text) || VALUE.test(text) ? `'${text}` : text);

function quoted(cell: Cell): string {
  if (typeof cell === "number") return String(cell);
  return `"${(FORMULA.test(cell) ? asText(cell) : cell).replaceAll('"', '""')}"`;
}

/** The byte order mark makes Excel read UTF-8. */
export const toCsv = (rows: readonly (readonly Cell[])[], separator: string): string =>
  `\uFEFF${rows.map((row) => `${row.map(quoted).join(separator)}\r\n`).join("")}`;
