/** Column formatting for tool output. */

type Rows = readonly (readonly string[])[];

/** Pads each cell to its column's width. @param left the left-aligned columns, by default all */
export function paddedCells(rows: Rows, left?: ReadonlySet<number>): Rows {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  return rows.map((row) =>
    row.map((cell, i) =>
      left?.has(i) === false ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0),
    ),
  );
}

/** Renders rows with aligned columns. @param gap the minimum number of spaces between columns */
export const inColumns = (rows: Rows, gap: number, left?: ReadonlySet<number>): string =>
  paddedCells(rows, left)
    .map((row) => `${row.join(" ".repeat(gap)).trimEnd()}\n`)
    .join("");
