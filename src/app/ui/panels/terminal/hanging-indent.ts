/** The indentation, and a key whose value is aligned with others, as in `kubectl describe`. */
const MARGIN = /^( +)(?:[^:]{1,40}: {2,})?/;

/** Breaks each indented line that exceeds `columns`, and continues it below its value. */
export const withHangingIndent = (output: string, columns: number): string =>
  output
    .split("\n")
    .map((line) => {
      const [margin, indent = ""] = MARGIN.exec(line) ?? [];
      // The width of other characters, such as a tab or a color's code, is not their number.
      if (margin === undefined || line.length <= columns || /[^ -~]/.test(line)) return line;
      const hang = Math.min(Math.max(margin.length, indent.length + 2), Math.floor(columns / 2));
      const rows = [line.slice(0, columns)];
      const size = Math.max(1, columns - hang);
      for (let at = columns; at < line.length; at += size)
        rows.push(" ".repeat(hang) + line.slice(at, at + size));
      return rows.join("\n");
    })
    .join("\n");
