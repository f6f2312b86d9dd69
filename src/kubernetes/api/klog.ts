/**
 * Formats component logs like klog:
 * `I0101 00:00:07.123456       1 leaderelection.go:258] "Successfully acquired lease" lock="kube-system/x"`.
 */
import { formatMicroTime } from "../../shared/time/time";

/** A process to log to. Its output is undefined if not captured. */
export interface LogTarget {
  readonly wallTime: number;
  readonly output: unknown;
  print(line: () => string): void;
}

export type Severity = "I" | "W" | "E" | "F";
/** The key-value pairs of a structured log line, in output order. */
export type LogValues = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** Writes a plain line. `where`: file and line of upstream's source. */
export function klog(to: LogTarget, severity: Severity, where: string, text: string): void {
  if (to.output === undefined) return;
  const now = to.wallTime;
  to.print(() => klogLine(now, severity, where, text));
}

/** Logs that a component has started listening. */
export function klogServing(to: LogTarget, port: number, isLocal = false): void {
  klog(to, "I", "secure_serving.go:211", `Serving securely on ${isLocal ? "127.0.0.1" : "[::]"}:${port}`);
}

export function klogLine(now: number, severity: Severity, where: string, text: string): string {
  return `${severity}${stamp(now)}       1 ${where}] ${text}`;
}

/** Writes a structured line. */
export function klogS(
  to: LogTarget,
  severity: Severity,
  where: string,
  message: string,
  values: LogValues = {},
): void {
  if (to.output === undefined) return;
  const now = to.wallTime;
  to.print(() => `${severity}${stamp(now)}       1 ${where}] ${structured(message, values)}`);
}

/** Formats a klog timestamp: `MMDD hh:mm:ss.uuuuuu`. */
function stamp(now: number): string {
  const time = formatMicroTime(now);
  return `${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}`;
}

function structured(message: string, values: LogValues): string {
  const parts = Object.entries(values).map(([key, value]) => ` ${key}=${JSON.stringify(value)}`);
  return JSON.stringify(message) + parts.join("");
}
