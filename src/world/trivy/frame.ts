/** Draws a bordered table. The first row is the header. */
export function frame(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => (row[i] ?? "").length)));
  const line = (left: string, between: string, right: string): string =>
    `${left}${widths.map((width) => "─".repeat(width + 2)).join(between)}${right}\n`;
  const text = (row: readonly string[]): string =>
    `│${widths.map((width, i) => ` ${(row[i] ?? "").padEnd(width)} `).join("│")}│\n`;
  const [head = [], ...body] = rows.map(text);
  return (
    line("┌", "┬", "┐") + head + line("├", "┼", "┤") + body.join(line("├", "┼", "┤")) + line("└", "┴", "┘")
  );
}
