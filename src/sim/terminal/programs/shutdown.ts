/** `shutdown`, `poweroff`, `halt` and `reboot`, as systemd has them. */
import { Future } from "../../kernel/future";
import type { Host } from "../../kernel/host";
import type { Task } from "../../kernel/task";
import { MINUTE, MS, SECOND, type Micros } from "../../kernel/time";
import { dateText, unixTime } from "../../userland/text/dates";
import type { ShellIo, ShellProgram } from "../../userland/shell/shell-io";
import { reportToolError } from "../../userland/tools/inputs";
import { options } from "../../userland/tools/options";

/** Begins a shutdown. @returns whether something delays it */
type ShutDown = (host: Host, reboots: boolean) => boolean;

const RULES = {
  flags: "HPprhkcfnW",
  long: { halt: "H", poweroff: "P", reboot: "r", force: "f", "no-wall": "W" },
};
/** The process that waits for the time of a shutdown. */
const SCHEDULED = "systemd-logind";
const DAY = 86_400;

/** `now`, `+5` or `23:30`, at so many seconds since 1970; undefined: it is none of these. */
function delayOf(when: string, seconds: number): Micros | undefined {
  if (when === "now") return 0;
  if (/^\+?\d{1,6}$/.test(when)) return Number(when) * MINUTE;
  const [, hour, minute] = /^([01]?\d|2[0-3]):([0-5]?\d)$/.exec(when) ?? [];
  if (hour === undefined) return undefined;
  return ((Number(hour) * 3600 + Number(minute) * 60 - (seconds % DAY) + DAY) % DAY) * SECOND;
}

/** `-f`: powers off without stopping processes first. */
function* force(host: Host, reboots: boolean): Task {
  yield* host.disk.fsync();
  const cut = (): void => {
    host.powerOff();
    if (reboots) host.powerOn();
  };
  host.kernel.schedule(20 * MS, cut, undefined);
}

function* shutdown(io: ShellIo, shutDown: ShutDown): Task<number> {
  const given = options(io.args, RULES);
  if (given.problem !== undefined) return reportToolError(io, given.problem);
  const { host, kernel } = io.process;
  const reboots = given.has("r") || (io.name === "reboot" && !given.has("p") && !given.has("P"));
  const [when = "+1"] = io.name === "shutdown" && !given.has("c") ? given.rest : ["now"];
  const seconds = Math.floor(unixTime(io.process.wallTime));
  const delay = delayOf(when, seconds);
  if (delay === undefined) return io.complain(`Failed to parse time specification: ${when}`);
  host.processes.get(SCHEDULED)?.kill({ code: 0, reason: "Completed" });
  if (given.has("c") || given.has("k")) return 0;
  if (delay > 0) {
    host.start(SCHEDULED, function* wait() {
      yield delay;
      shutDown(host, reboots);
    });
    const date = dateText(seconds + delay / SECOND, "%a %F %T UTC");
    io.err(`${reboots ? "Reboot" : "Shutdown"} scheduled for ${date}, use 'shutdown -c' to cancel.\n`);
    return 0;
  }
  if (given.has("f") && io.name !== "shutdown") yield* force(host, reboots);
  else if (shutDown(host, reboots)) return 0;
  // The session ends before the program does.
  return yield* new Future<number>(kernel);
}

export const shutdownTools = (shutDown: ShutDown): readonly (readonly [string, ShellProgram])[] =>
  ["halt", "poweroff", "reboot", "shutdown"].map((name) => [name, (io) => shutdown(io, shutDown)]);
