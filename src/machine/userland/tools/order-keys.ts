/** Sort keys for `sort`: numeric variants, months and versions. */

export const plainNumber = (text: string): number =>
  Number(/^[ \t]*(-?(?:\d+(?:\.\d*)?|\.\d+))/.exec(text)?.[1] ?? 0);

/** The key for `sort -g`. Non-numeric text sorts first. */
export const generalNumber = (text: string): number =>
  Number(/^[ \t]*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/.exec(text)?.[1] ?? Number.NEGATIVE_INFINITY);

const UNITS = "KMGTPEZY";

/** The key for sizes such as `2K` and `1.5G`, which compare by suffix first. */
export function humanNumber(text: string): number {
  const [, number = "0", unit = ""] = /^[ \t]*(-?(?:\d+(?:\.\d*)?|\.\d+))([KkMGTPEZY]?)/.exec(text) ?? [];
  const value = Number(number);
  const rank = unit === "" ? 0 : UNITS.indexOf(unit.toUpperCase()) + 1;
  return Math.sign(value) * (rank * 1e12 + Math.min(Math.abs(value), 1e12 - 1));
}

const MONTHS = "JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC";

export function monthNumber(text: string): number {
  const at = MONTHS.indexOf(text.trimStart().slice(0, 3).toUpperCase());
  return at >= 0 && at % 3 === 0 && text.trim() !== "" ? at / 3 + 1 : 0;
}

/** Letters sort before other characters, and `~` before everything, including the end of the string. */
const rank = (sign: string | undefined): number => {
  if (sign === undefined || /\d/.test(sign)) return 0;
  if (sign === "~") return -1;
  return /[A-Za-z]/.test(sign) ? sign.charCodeAt(0) : sign.charCodeAt(0) + 256;
};

/** Compares versions: digit runs numerically, and the rest character by character. */
export function byVersion(a: string, b: string): number {
  const [x, y] = [withoutSuffix(a), withoutSuffix(b)];
  return byParts(x, y) || byParts(a, b) || (a < b ? -1 : a > b ? 1 : 0);
}

const withoutSuffix = (text: string): string => text.replace(/(?:\.[A-Za-z~][\w~]*)*$/, "");

function byParts(a: string, b: string): number {
  let [i, j] = [0, 0];
  while (i < a.length || j < b.length) {
    while ((i < a.length && !/\d/.test(a[i] as string)) || (j < b.length && !/\d/.test(b[j] as string))) {
      const order = rank(a[i]) - rank(b[j]);
      if (order !== 0) return order;
      i++;
      j++;
    }
    const [x, y] = [digitsAt(a, i), digitsAt(b, j)];
    const [m, n] = [x.replace(/^0+/, ""), y.replace(/^0+/, "")];
    if (m.length !== n.length) return m.length - n.length;
    if (m !== n) return m < n ? -1 : 1;
    i += x.length;
    j += y.length;
  }
  return 0;
}

const digitsAt = (text: string, at: number): string => /^\d*/.exec(text.slice(at))?.[0] ?? "";
