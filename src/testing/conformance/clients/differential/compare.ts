/** Normalizes expected differences between the outputs of two clients. */
import type { ClientResult } from "../programs";
import type { TestClock } from "../client-harness";

/** Times in every notation that is printed: RFC 1123, Go's own, RFC 3339. */
const TIME = new RegExp(
  [
    String.raw`\b[A-Z][a-z]{2}, (\d\d) ([A-Z][a-z]{2}) (\d{4}) (\d\d:\d\d:\d\d) \+0000`,
    String.raw`\b(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) \+0000 UTC`,
    String.raw`\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z`,
  ].join("|"),
  "g",
);
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const SERVER = /https?:\/\/(127\.0\.0\.1:\d+\/token\/[\w-]+|10\.\d+\.\d+\.\d+:\d+)/g;
/** Ages that kubectl computes from its own clock. */
const AGE = /\b(?:\d+[ydhms])+\b/g;

/** The random temporary directories passed to diff, and their files' local modification times. */
const DIFF_FOLDER = /\/tmp\/(LIVE|MERGED)-\d+\//g;
const DIFF_TIME = /^((?:---|\+\+\+) \/tmp\/[^\t\n]*)\t.*$/gm;

/** Converts timestamps back to cluster time, since real kubectl received them in local time. */
export function inClusterTime(text: string, clock: Pick<TestClock, "original">): string {
  return text.replace(
    TIME,
    (
      whole: string,
      day?: string,
      month = "",
      year?: string,
      time?: string,
      date?: string,
      clockTime?: string,
    ) => {
      const number = String(MONTHS.indexOf(month) + 1).padStart(2, "0");
      if (day !== undefined) return clock.original(`${year}-${number}-${day}T${time}Z`);
      return clock.original(date === undefined ? whole : `${date}T${clockTime}Z`);
    },
  );
}

/** Masks client-specific details, such as the server address. */
export function normalizeResult(
  { code, stdout, stderr }: ClientResult,
  clock: TestClock | undefined,
): ClientResult {
  const text = (raw: string): string => {
    const placed = raw
      .replace(SERVER, "SERVER")
      .replace(DIFF_FOLDER, "/tmp/$1/")
      .replace(DIFF_TIME, "$1")
      .replace(CERTIFICATE, (found) => `certificate of ${found.length} characters`);
    return clock === undefined ? inClusterTime(placed, IDENTITY_CLOCK) : inClusterTime(placed, clock);
  };
  return { code, stdout: text(stdout), stderr: text(stderr) };
}

/** Certificate validity is shifted to each client's clock. */
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** The clock for a client that already uses cluster time. */
const IDENTITY_CLOCK: Pick<TestClock, "original"> = { original: (time) => time };

/**
 * Separates ages from the text and collapses column widths. Ages in `describe` and `events` can tick between
 * response and output, so they are compared with a tolerance of a second or two.
 */
export function extractAges(text: string): { readonly words: string; readonly ages: readonly number[] } {
  const ages: number[] = [];
  const words = text
    .replace(AGE, (age) => {
      ages.push(secondsOf(age));
      return "AGE";
    })
    // Leases are renewed while the programs run.
    .replace(/(RenewTime:\s+)\S+/g, "$1TIME")
    .replace(/ {2,}/g, "  ")
    .replace(/-{2,}/g, "--");
  return { words, ages };
}

const UNITS: Readonly<Record<string, number>> = { y: 31_536_000, d: 86_400, h: 3600, m: 60, s: 1 };

function secondsOf(age: string): number {
  let sum = 0;
  for (const [, count = "0", unit = "s"] of age.matchAll(/(\d+)([ydhms])/g))
    sum += Number(count) * (UNITS[unit] ?? 0);
  return sum;
}
