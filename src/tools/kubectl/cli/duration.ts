/** Parses Go durations to microseconds, with Go's error messages. */
import { parseGoDuration } from "../../../shared/time/go-duration";

const UNIT = /^(?:ns|us|µs|μs|ms|s|m|h)$/;

/** Parses like Go's time.ParseDuration. Returns microseconds or an error message. */
export function durationOrProblem(text: string): number | string {
  return parseGoDuration(text) ?? problemWith(text);
}

function problemWith(text: string): string {
  const quoted = JSON.stringify(text);
  let rest = text.replace(/^[-+]/, "");
  while (rest !== "") {
    const part = /^(\d+\.?\d*|\.\d+)([^\d.]*)/.exec(rest);
    if (part === null) break;
    const unit = part[2] as string;
    if (unit === "") return `time: missing unit in duration ${quoted}`;
    if (!UNIT.test(unit)) return `time: unknown unit ${JSON.stringify(unit)} in duration ${quoted}`;
    rest = rest.slice(part[0].length);
  }
  return `time: invalid duration ${quoted}`;
}
