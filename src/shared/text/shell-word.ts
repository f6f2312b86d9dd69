/** Quotes a string as a single shell word. */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** Quotes and joins arguments, so that a shell splits the line into the same arguments. */
export const shellLine = (words: readonly string[]): string => words.map(shellWord).join(" ");

const WORD = /(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'])+/gs;
const QUOTED = /"((?:[^"\\]|\\.)*)"|'([^']*)'/gs;

/** Splits a line into arguments, honouring quotes but expanding nothing. */
export const quotedWords = (text: string): readonly string[] =>
  (text.match(WORD) ?? []).map((word) =>
    word.replaceAll(
      QUOTED,
      (_, double?: string, single?: string) => single ?? double?.replaceAll(/\\(["\\])/g, "$1") ?? "",
    ),
  );
