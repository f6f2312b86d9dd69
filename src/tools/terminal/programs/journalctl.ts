/** journalctl: shows the logs of a machine's services. */
import type { Host } from "../../../machine/kernel/host";
import { parseTimespan } from "./timespan";
import type { JournalEntry } from "../../../machine/kernel/journal";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { dateText, readDate, unixTime } from "../../../machine/userland/text/dates";
import { matches } from "../../../machine/userland/shell/glob";
import { readPattern } from "../../../machine/userland/text/pattern";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options, type Options } from "../../../machine/userland/tools/options";
import { installedUnit } from "../../../machine/world";

const LONG = {
  unit: "u",
  lines: "n",
  follow: "f",
  "no-pager": "q",
  "pager-end": "e",
  catalog: "x",
  reverse: "r",
  since: "S",
  output: "o",
  boot: "b",
  until: "U",
  priority: "p",
  grep: "g",
  identifier: "t",
  dmesg: "k",
  full: "l",
  all: "a",
  quiet: "q",
  utc: "q",
};

const PRIORITIES = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

/** Resolves a unit name or alias. On Debian, the sshd unit is named `ssh`. */
export function unitNamed(typed: string): string {
  const name = typed.replace(/\.(?:service|socket)$/, "");
  return name === "ssh" ? "sshd" : (installedUnit(name)?.name ?? name);
}

/** Service output is always `info`. systemd logs a service's exit as `notice`. */
const priorityOf = ({ pid, text }: JournalEntry): number =>
  PRIORITIES.indexOf(pid === 1 && String(text).includes("exited") ? "notice" : "info");

/** Formats an entry: `Jan 01 00:00:07 worker-1 kubelet[12]: …`. */
export function lineOf(host: Host, { at, unit, pid, text }: JournalEntry, isBare: boolean): string {
  const message = typeof text === "string" ? text : text();
  const who = pid === 0 ? unit : `${pid === 1 ? "systemd" : unit}[${pid}]`;
  return isBare
    ? `${message}\n`
    : `${dateText(unixTime(host.clock.at(at)), "%b %d %H:%M:%S")} ${host.name} ${who}: ${message}\n`;
}

/** Parses `10 min ago`, `-5m` or a date to Unix seconds. */
function sinceOf(text: string, now: number): number | undefined {
  if (text === "now") return now;
  if (text === "today" || text === "yesterday") return now - (now % 86_400) - (text === "today" ? 0 : 86_400);
  const span = /^\d+$/.test(text) ? undefined : parseTimespan(text.replace(/^-| ago$/g, ""));
  return span === undefined ? readDate(text, now) : now - span / SECOND;
}

/** Builds the entry filter from the options, or returns an error message. */
function filterOf(host: Host, opts: Options, now: number): ((entry: JournalEntry) => boolean) | string {
  const units = [...opts.all("u"), ...opts.all("t")].map(unitNamed);
  const [from, to, level = "debug"] = [opts.value("S"), opts.value("U"), opts.value("p")];
  const since = from === undefined ? 0 : sinceOf(from, now);
  const until = to === undefined ? Infinity : sinceOf(to, now);
  if (since === undefined || until === undefined)
    return `Failed to parse timestamp: ${since === undefined ? from : to}`;
  const maxPriority = /^[0-7]$/.test(level) ? Number(level) : PRIORITIES.indexOf(level);
  if (maxPriority < 0) return `Unknown log level ${level}`;
  const wanted = opts.value("g") ?? "";
  const search = readPattern(wanted, { perl: true, ignoreCase: wanted === wanted.toLowerCase() });
  if (!search.ok) return `Bad pattern "${wanted}": ${search.error}`;
  return (entry) =>
    (!opts.has("k") || entry.pid === 0) &&
    (units.length === 0 || units.some((one) => matches(entry.unit, one))) &&
    unixTime(host.clock.at(entry.at)) >= since &&
    unixTime(host.clock.at(entry.at)) <= until &&
    priorityOf(entry) <= maxPriority &&
    (wanted === "" || search.value.test(lineOf(host, entry, true)));
}

export function* journalctl(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "fqexrbkla", values: "unSoUpgt", long: LONG });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const { host } = io.process;
  const { journal } = host;
  const isBare = opts.value("o") === "cat";
  const maxLines = Number(opts.value("n") ?? (opts.has("f") ? 10 : 1e6));
  if (!(maxLines >= 0)) return reportToolError(io, `Failed to parse lines '${opts.value("n")}'`);
  const filter = filterOf(io.process.host, opts, unixTime(io.process.wallTime));
  if (typeof filter === "string") return reportToolError(io, filter);
  let seen = journal.count;
  const found = journal.entries().filter((one) => filter(one) && (!opts.has("b") || one.at >= host.bootedAt));
  const shown = maxLines === 0 ? [] : found.slice(-maxLines);
  if (found.length === 0 && !opts.has("f")) io.out("-- No entries --\n");
  for (const entry of opts.has("r") ? shown.toReversed() : shown) io.out(lineOf(host, entry, isBare));
  while (opts.has("f")) {
    yield SECOND;
    for (const entry of journal.entries(undefined, seen).filter(filter)) io.out(lineOf(host, entry, isBare));
    seen = journal.count;
  }
  return 0;
}
