/** Lines of kubectl's log on standard error: `E0101 00:00:05.000000   12345 memcache.go:265] …`. */
import { formatMicroTime } from "../../../shared/time/time";
import type { Process } from "../../../machine/kernel/process";
import { goQuote } from "./quote";

/** Formats a klog warning line. */
export function klogWarning(process: Process, where: string, message: string): string {
  return `W${stampOf(process)} ${where}] ${message}\n`;
}

/** Formats a klog "Unhandled Error" line. */
export function klogError(process: Process, where: string, message: string): string {
  return `E${stampOf(process)} ${where}] "Unhandled Error" err=${goQuote(message)}\n`;
}

function stampOf(process: Process): string {
  const time = formatMicroTime(process.wallTime);
  return `${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)} ${String(process.pid).padStart(7)}`;
}
