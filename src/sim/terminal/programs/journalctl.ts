/** journalctl: what the services of the machine have written. */
import type { JournalEntry } from "../../kernel/journal";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { dateText, readDate, unixTime } from "../../userland/dates";
import type { ShellIo } from "../../userland/shell-io";
import { misused } from "../../userland/tools/inputs";
import { options } from "../../userland/tools/options";
import { unitNamed } from "./systemctl";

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
};

/** `Jan 01 00:00:07 worker-1 kubelet[12]: …` */
export function lineOf(host: string, { at, unit, pid, text }: JournalEntry, isBare: boolean): string {
  const said = typeof text === "string" ? text : text();
  const who = pid === 1 ? "systemd" : unit;
  return isBare
    ? `${said}\n`
    : `${dateText(unixTime(at), "%b %d %H:%M:%S")} ${host} ${who}[${pid}]: ${said}\n`;
}

/** `10 min ago`, `-5m`, or a date: in seconds since 1970. */
function sinceOf(text: string, now: number): number | undefined {
  const [, count, unit = ""] = /^-?\s*(\d+)\s*([smhd])\w*(?:\s+ago)?$/.exec(text) ?? [];
  if (count === undefined) return readDate(text, now);
  return now - Number(count) * ({ s: 1, m: 60, h: 3600, d: 86_400 }[unit] ?? 1);
}

export function* journalctl(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "fqexrb", values: "unSo", long: LONG });
  if (given.problem !== undefined) return misused(io, given.problem);
  const { host } = io.process;
  const { journal } = host;
  const unit = given.all("u").map(unitNamed).at(-1);
  const isBare = given.value("o") === "cat";
  const most = Number(given.value("n") ?? (given.has("f") ? 10 : 1e6));
  if (!(most >= 0)) return misused(io, `Failed to parse lines '${given.value("n")}'`);
  const now = unixTime(io.process.now);
  const said = given.value("S");
  const since = said === undefined ? 0 : sinceOf(said, now);
  if (since === undefined) return misused(io, `Failed to parse timestamp: ${said}`);
  let seen = journal.count;
  const found = journal.entries(unit).filter(({ at }) => unixTime(at) >= since);
  const shown = most === 0 ? [] : found.slice(-most);
  if (found.length === 0 && !given.has("f")) io.out("-- No entries --\n");
  for (const entry of given.has("r") ? shown.toReversed() : shown) io.out(lineOf(host.name, entry, isBare));
  while (given.has("f")) {
    yield SECOND;
    for (const entry of journal.entries(unit, seen)) io.out(lineOf(host.name, entry, isBare));
    seen = journal.count;
  }
  return 0;
}
