/** systemd's `shutdown`, `poweroff`, `halt` and `reboot`. */
import { Future } from "../../../machine/kernel/future";
import type { Host } from "../../../machine/kernel/host";
import type { Task } from "../../../machine/kernel/task";
import { MINUTE, MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { dateText, unixTime } from "../../../machine/userland/text/dates";
import type { ShellIo, ShellProgram } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";

/** Starts a shutdown. @returns whether it is delayed */
type ShutDown = (host: Host, reboots: boolean) => boolean;

const RULES = {
  flags: "HPprhkcfnW",
  long: { halt: "H", poweroff: "P", reboot: "r", force: "f", "no-wall": "W" },
};
/** The name of the process that runs a scheduled shutdown. */
const SCHEDULED = "systemd-logind";
const DAY = 86_400;

/** Converts `now`, `+5` or `23:30` to a delay from the Unix time `seconds`. Returns undefined if it is invalid. */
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
  const opts = options(io.args, RULES);
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const { host, kernel } = io.process;
  const reboots = opts.has("r") || (io.name === "reboot" && !opts.has("p") && !opts.has("P"));
  const [when = "+1"] = io.name === "shutdown" && !opts.has("c") ? opts.rest : ["now"];
  const seconds = Math.floor(unixTime(io.process.wallTime));
  const delay = delayOf(when, seconds);
  if (delay === undefined) return io.printError(`Failed to parse time specification: ${when}`);
  host.processes.get(SCHEDULED)?.kill({ code: 0, reason: "Completed" });
  if (opts.has("c") || opts.has("k")) return 0;
  if (delay > 0) {
    host.start(SCHEDULED, function* wait() {
      yield delay;
      shutDown(host, reboots);
    });
    const date = dateText(seconds + delay / SECOND, "%a %F %T UTC");
    io.err(`${reboots ? "Reboot" : "Shutdown"} scheduled for ${date}, use 'shutdown -c' to cancel.\n`);
    return 0;
  }
  if (opts.has("f") && io.name !== "shutdown") yield* force(host, reboots);
  else if (shutDown(host, reboots)) return 0;
  // Block until the shutdown closes the session.
  return yield* new Future<number>(kernel);
}

export const shutdownTools = (shutDown: ShutDown): readonly (readonly [string, ShellProgram])[] =>
  ["halt", "poweroff", "reboot", "shutdown"].map((name) => [name, (io) => shutdown(io, shutDown)]);
