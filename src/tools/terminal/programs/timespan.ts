/** Parses systemd time spans: `90`, `1min 30s`, `1.5h`. */
import { SECOND, type Micros } from "../../../machine/kernel/time";

const SECONDS: readonly (readonly [RegExp, number])[] = [
  [/^us(?:ec)?$/, 1e-6],
  [/^ms(?:ec)?$/, 1e-3],
  [/^(?:s|sec|seconds?)?$/, 1],
  [/^(?:m|min|minutes?)$/, 60],
  [/^(?:h|hr|hours?)$/, 3600],
  [/^(?:d|days?)$/, 86_400],
  [/^(?:w|weeks?)$/, 604_800],
  [/^(?:M|months?)$/, 2_629_800],
  [/^(?:y|years?)$/, 31_557_600],
];

/** Returns undefined if the time span is invalid. */
export function parseTimespan(text: string): Micros | undefined {
  let [sum, read] = [0, 0];
  for (const [part, count, unit = ""] of text.matchAll(/\s*(\d+(?:\.\d+)?)\s*([a-zM]*)\s*/gy)) {
    sum += Number(count) * (SECONDS.find(([names]) => names.test(unit))?.[1] ?? Number.NaN);
    read += part.length;
  }
  return read > 0 && read === text.length && Number.isFinite(sum) ? Math.round(sum * SECOND) : undefined;
}
