/** The position of a secret value in a text. `to` is exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The page shows this in place of a secret value. */
export const HIDDEN = "••••";

/** Sorts the spans, joins those that overlap, and drops empty ones. */
export function merged(spans: readonly Span[]): readonly Span[] {
  const result: Span[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from)) {
    const last = result.at(-1);
    if (last !== undefined && span.from <= last.to)
      result[result.length - 1] = { from: last.from, to: Math.max(last.to, span.to) };
    else if (span.to > span.from) result.push(span);
  }
  return result;
}

export const valuesAt = (text: string, spans: readonly Span[]): readonly string[] =>
  merged(spans).map(({ from, to }) => text.slice(from, to));

export function replaceSpans(
  text: string,
  spans: readonly Span[],
  replace: (secret: string) => string,
): string {
  let result = "";
  let done = 0;
  for (const { from, to } of merged(spans)) {
    result += text.slice(done, from) + replace(text.slice(from, to));
    done = to;
  }
  return result + text.slice(done);
}

/** The span of a value that starts at `from`, without the quotes around it. */
export function unquotedSpan(from: number, value: string): Span {
  const quote = /^\\?["']/.exec(value)?.[0] ?? "";
  const isClosed = value.length > quote.length && value.endsWith(quote);
  return { from: from + quote.length, to: from + value.length - (isClosed ? quote.length : 0) };
}

/** The span of each match's first group that took part. The pattern needs the flags `d` and `g`. */
export const groupSpans = (text: string, pattern: RegExp): readonly Span[] =>
  Array.from(text.matchAll(pattern), (match) => {
    const [from, to] = match.indices?.slice(1).find(Boolean) ?? [0, 0];
    return unquotedSpan(from, text.slice(from, to));
  });
