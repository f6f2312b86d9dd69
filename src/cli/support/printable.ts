/** Escapes user-supplied text so that no terminal, CI runner or XML parser interprets it. */

/** Control characters, line separators, bidi controls, and characters forbidden in XML 1.0. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\uFFFE\uFFFF]/gu;
const SHORT: Readonly<Record<string, string>> = { "\u001B": "^[", "\n": "\\n", "\r": "\\r", "\t": " " };
/** Runners obey `##[error]`, `##vso[…]` and `##teamcity[…]` anywhere in a line. This is the second `#`. */
const COMMAND = /(?<=#)#(?=[a-z]*\[)/gi;

const unicodeEscape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** Escapes text as a single line. */
export const printable = (text: string): string =>
  text
    .replaceAll(UNPRINTABLE, (unit) => SHORT[unit] ?? unicodeEscape(unit))
    .replaceAll(COMMAND, "\\#")
    // A workflow command of GitHub Actions.
    .replace(/^(\s*)::/, "$1\\::");

export const printableLines = (text: string): string => text.split("\n").map(printable).join("\n");

/** Escaped JSON that still parses to the original value. */
export const printableJson = (value: unknown): string =>
  JSON.stringify(value, null, 2)
    .replaceAll(UNPRINTABLE, (unit) => (unit === "\n" ? unit : unicodeEscape(unit)))
    .replaceAll(COMMAND, unicodeEscape);
