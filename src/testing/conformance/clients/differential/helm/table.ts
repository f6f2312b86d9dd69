const SIGNS: Readonly<Record<string, string>> = { "⏎": "\n", "␍": "\r", "⇥": "\t", "´": "`" };

/** Splits a text into items at each ` ¦ ` and line break. An item has `SIGNS` for what a raw string cannot show. */
export const table = (text: string): readonly string[] =>
  text
    .trim()
    .split(/ ¦ |\n/)
    .map((item) => item.replace(/[⏎␍⇥´]/g, (sign) => SIGNS[sign] ?? sign));
