/** Backslash escape contexts: `$'…'` and `printf` formats, `printf %b` arguments, and `echo -e`. */
export type EscapedIn = "text" | "argument" | "echo";

/** The octal escape syntax, which varies by context. */
const OCTAL: Readonly<Record<EscapedIn, string>> = {
  text: "[0-7]{1,3}",
  argument: "0?[0-7]{1,3}",
  echo: "0[0-7]{0,3}",
};

const escapeOf = (octal: string): RegExp =>
  new RegExp(
    String.raw`((?:\\x[\da-fA-F]{1,2}|\\${octal})+)|\\u([\da-fA-F]{1,4})|\\U([\da-fA-F]{1,8})|\\([abeEfnrtv\\'"?])`,
    "g",
  );
const ESCAPES: Readonly<Record<EscapedIn, RegExp>> = {
  text: escapeOf(OCTAL.text),
  argument: escapeOf(OCTAL.argument),
  echo: escapeOf(OCTAL.echo),
};

const SIGNS: Readonly<Record<string, string>> = {
  a: "\u0007",
  b: "\b",
  e: "\u001B",
  E: "\u001B",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** Decodes consecutive byte escapes as UTF-8. */
function characters(escapes: string): string {
  const bytes = escapes
    .split("\\")
    .slice(1)
    .map((code) =>
      code.startsWith("x") ? Number.parseInt(code.slice(1), 16) : Number.parseInt(code, 8) & 255,
    );
  try {
    return decodeURIComponent(bytes.map((byte) => `%${byte.toString(16).padStart(2, "0")}`).join(""));
  } catch {
    return String.fromCharCode(...bytes);
  }
}

export const unescaped = (text: string, where: EscapedIn = "text"): string =>
  text.replace(ESCAPES[where], (all, bytes?: string, short?: string, long?: string, sign = "") => {
    if (bytes !== undefined) return characters(bytes);
    const code = Number.parseInt(short ?? long ?? "", 16);
    if (!Number.isNaN(code)) return code > 0x10ffff ? all : String.fromCodePoint(code);
    // Escaped quotes and `\?` are recognized only in the `text` context.
    return where !== "text" && /['"?]/.test(sign) ? all : (SIGNS[sign] ?? sign);
  });

/** Decodes escapes up to `\c`, which suppresses all further output. */
export function unescapedUntilStop(
  text: string,
  where: EscapedIn,
): { readonly text: string; readonly stops: boolean } {
  const [before = ""] = /^(?:[^\\]|\\[^c])*/s.exec(text) ?? [];
  const stops = text.startsWith("\\c", before.length);
  return { text: unescaped(stops ? before : text, where), stops };
}
