/** Locale-independent string comparators. Text shown to users is sorted by locale instead. */

/** Compares by UTF-16 code units, like `Array.sort`. Sufficient for names and other ASCII. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Compares by code points, which matches Go's order by UTF-8 bytes. */
export function compareCodePoints(a: string, b: string): number {
  for (let i = 0; i < a.length && i < b.length; i++) {
    const x = a.codePointAt(i) as number;
    const y = b.codePointAt(i) as number;
    if (x !== y) return x - y;
  }
  return a.length - b.length;
}
