/** Parses and formats Go durations: `1h30m`, `1.5s`, `300ms` (`time.ParseDuration`). */

const UNITS: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  μs: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};

/** Go's maximum duration: 2^63 nanoseconds, or 292 years. */
const LONGEST = 9_223_372_036_854_776;

/** Parses a duration to microseconds; undefined if invalid. */
export function parseGoDuration(text: string): number | undefined {
  if (text === "0" || text === "+0" || text === "-0") return 0;
  const sign = text.startsWith("-") ? -1 : 1;
  let rest = text.startsWith("-") || text.startsWith("+") ? text.slice(1) : text;
  if (rest === "") return undefined;
  let sum = 0;
  while (rest !== "") {
    const part = /^(\d+(?:\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h)/.exec(rest);
    if (part === null) return undefined;
    sum += Number(part[1]) * (UNITS[part[2] ?? ""] ?? 0);
    rest = rest.slice(part[0].length);
  }
  return sum > LONGEST ? undefined : sign * Math.round(sum);
}

/** Go's Duration.String: `30s`, `1m0s`, `1h0m0s`, `1.5s`, `500ms`, `0s`. */
export function formatGoDuration(exact: number, roundedTo = 1): string {
  const us = Math.round(exact / roundedTo) * roundedTo;
  if (us === 0) return "0s";
  const sign = us < 0 ? "-" : "";
  const size = Math.abs(us);
  if (size < 1000) return `${sign}${size}µs`;
  if (size < 1_000_000) return `${sign}${decimal(size, 1000)}ms`;
  const seconds = Math.floor(size / 1_000_000);
  const last = `${decimal((seconds % 60) * 1_000_000 + (size % 1_000_000), 1_000_000)}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes === 0) return sign + last;
  if (minutes < 60) return `${sign}${minutes}m${last}`;
  return `${sign}${Math.floor(minutes / 60)}h${minutes % 60}m${last}`;
}

function decimal(value: number, unit: number): string {
  const fraction = String(value % unit)
    .padStart(String(unit).length - 1, "0")
    .replace(/0+$/, "");
  return `${Math.floor(value / unit)}${fraction === "" ? "" : `.${fraction}`}`;
}
