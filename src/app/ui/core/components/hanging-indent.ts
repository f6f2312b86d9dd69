/** Deeply nested lines keep some room for their text. */
const MAX_COLUMNS = 18;

/** The length of a YAML line's indentation, with the hyphens of its list items. */
export const indentationOf = (line: string): number => /^ *(?:- +)*/.exec(line)?.[0].length ?? 0;

/** The column at which a wrapped line continues: further in than its start, so that it reads as no new key. */
export const hangingIndent = (indentation: number): string => `${Math.min(indentation + 2, MAX_COLUMNS)}ch`;

/**
 * The classes of a line that starts each further row with an arrow, without which the row would look like nested YAML.
 * The line needs `ARROW_MASK` as `--arrow`, and its hanging indent as `--indent`.
 */
export const WRAPPED_LINE =
  "relative -indent-(--indent) before:absolute before:inset-[1lh_auto_0_calc(var(--indent)-1.7ch)] " +
  "before:w-[1.5ch] before:bg-mut before:forced-color-adjust-none before:[mask:var(--arrow)]";

const ARROW =
  "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 12 12'>" +
  "<path d='M2 1v4q0 2 2 2h7M8 4l3 3-3 3' fill='none' stroke='black' stroke-width='1.3'/></svg>";

export const ARROW_MASK = `url("data:image/svg+xml,${encodeURIComponent(ARROW)}") 0 0 / 100% 1lh`;
