/** Column formatting for tool output. */

type Rows = readonly (readonly string[])[];

/** Each cell as wide as the widest of its column. @param left the columns that are aligned left; default: all */
export function paddedCells(rows: Rows, left?: ReadonlySet<number>): Rows {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  return rows.map((row) =>
    row.map((cell, i) =>
      left?.has(i) === false ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0),
    ),
  );
}

/** Rows as lines in which their columns stand one below the other. @param gap fewest spaces between them */
export const inColumns = (rows: Rows, gap: number, left?: ReadonlySet<number>): string =>
  paddedCells(rows, left)
    .map((row) => `${row.join(" ".repeat(gap)).trimEnd()}\n`)
    .join("");
