/** Deeply nested lines keep some room for their text. */
const MAX_COLUMNS = 18;

/** The length of a YAML line's indentation, with the hyphens of its list items. */
export const indentationOf = (line: string): number => /^ *(?:- +)*/.exec(line)?.[0].length ?? 0;

/** The column at which a wrapped line continues: further in than its start, so that it reads as no new key. */
export const hangingIndent = (indentation: number): string => `${Math.min(indentation + 2, MAX_COLUMNS)}ch`;
