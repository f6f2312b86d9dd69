/** Parses durations of virtual time, such as `30 s` or `10 min`. */

const SPAN = /^(?<count>\d{1,6}(?:\.\d{1,3})?) ?(?<unit>s|seconds?|m|min|minutes?|h|hours?)$/;
const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };

/** Returns seconds, or undefined if the text is not a duration. */
export function readSpan(text: string): number | undefined {
  const { count, unit = "" } = SPAN.exec(text.trim())?.groups ?? {};
  return count === undefined ? undefined : Number(count) * (SECONDS[unit.charAt(0)] as number);
}
