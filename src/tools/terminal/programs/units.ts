/** systemd unit state and `systemctl status` output. */
import { dateText, unixTime } from "../../../machine/userland/text/dates";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { isRemoved, UNITS } from "../../../machine/userland/tools/servers";
import type { Host } from "../../../machine/kernel/host";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { lineOf } from "./journalctl";
import { installedUnit } from "../../../machine/world";

/** Directory for administrators' units and overrides. */
export const OWN_UNITS = "/etc/systemd/system";

const ABOUT: ReadonlyMap<string, string> = new Map([["sshd", "OpenBSD Secure Shell server"]]);

/** Unit properties, using systemd's names. */
export interface Unit {
  readonly Id: string;
  readonly Description: string;
  readonly LoadState: "loaded" | "masked" | "not-found";
  readonly ActiveState: "active" | "activating" | "inactive" | "failed";
  readonly SubState: "running" | "auto-restart" | "dead" | "exited" | "failed";
  readonly UnitFileState: "enabled" | "disabled" | "masked";
  readonly MainPID: number;
  readonly FragmentPath: string;
  readonly DropInPaths: string;
  readonly ExecStart: string;
  readonly Environment: string;
}

/** Returns a service's unit file and drop-ins. */
export function filesOf({ files }: Pick<ShellIo, "files">, name: string): readonly string[] {
  const dropIns = [UNITS, OWN_UNITS].flatMap((top) => {
    const folder = `${top}/${name}.service.d`;
    return (files.list(folder) ?? []).map((file) => `${folder}/${file}`);
  });
  const [packaged, own] = [`${UNITS}/${name}.service`, `${OWN_UNITS}/${name}.service`];
  return [!files.isFile(packaged) && files.isFile(own) ? own : packaged, ...dropIns];
}

/** The values of a key in the files of a service. */
export type Settings = (key: string) => readonly string[];

export function settingsOf(place: Pick<ShellIo, "files">, name: string): Settings {
  const texts = filesOf(place, name).map((file) => place.files.read(file) ?? "");
  const text = texts.join("\n").replaceAll(/\\\r?\n/g, " ");
  return (key) => {
    const all = Array.from(text.matchAll(new RegExp(`^ *${key} *=(.*)$`, "gm")), ([, value = ""]) =>
      value.trim(),
    );
    // An empty assignment resets the list.
    return all.slice(all.lastIndexOf("") + 1);
  };
}

const written = new WeakMap<Host, Set<string>>();

/** Returns the names of a machine's user-defined services. */
export function writtenOn(host: Host): Set<string> {
  const names = written.get(host) ?? new Set<string>();
  written.set(host, names);
  return names;
}

/** Exit code and boot number of each service that is not restarted. */
type Ends = Map<string, { readonly code: number; readonly boot: number }>;
const ends = new WeakMap<Host, Ends>();

export function endsOn(host: Host): Ends {
  const known: Ends = ends.get(host) ?? new Map();
  ends.set(host, known);
  for (const [name, { boot }] of known) if (boot !== host.boots) known.delete(name);
  return known;
}

export function unitOf(io: ShellIo, name: string): Unit {
  const { host } = io.process;
  const process = host.processes.get(name);
  const [path = "", ...dropIns] = filesOf(io, name);
  const settings = settingsOf(io, name);
  const setting = (key: string): readonly string[] =>
    settings(key).map((value) => value.replace(/^"(.*)"$/, "$1"));
  const isDeleted = writtenOn(host).has(name) && process === undefined && !io.files.isFile(path);
  const isKnown = host.units.includes(name) && !isRemoved(io, name) && !isDeleted;
  // An empty unit file masks the unit.
  const isMasked = io.files.read(`${OWN_UNITS}/${name}.service`) === "";
  const last = host.journal.entries(name).at(-1);
  const hasEnded = isKnown && !host.isStopped(name) && last !== undefined && last.at >= host.bootedAt;
  const isRunning = isKnown && process !== undefined;
  const code = endsOn(host).get(name)?.code;
  const hasFailed = code !== undefined && code !== 0;
  const idle = hasFailed ? "failed" : hasEnded ? "auto-restart" : "dead";
  return {
    Id: `${name}.service`,
    Description: setting("Description").at(-1) ?? ABOUT.get(name) ?? installedUnit(name)?.description ?? name,
    LoadState: isKnown ? (isMasked ? "masked" : "loaded") : "not-found",
    ActiveState: isRunning ? "active" : hasFailed ? "failed" : hasEnded ? "activating" : "inactive",
    SubState: isRunning ? (code === undefined ? "running" : "exited") : idle,
    UnitFileState: isMasked ? "masked" : host.disabledUnits.has(name) ? "disabled" : "enabled",
    MainPID: isRunning ? process.pid : 0,
    FragmentPath: path,
    DropInPaths: dropIns.join(" "),
    ExecStart: setting("ExecStart").at(-1) ?? "",
    Environment: setting("Environment").join(" "),
  };
}

/** Formats a start time: `Thu 2026-01-01 00:00:05 UTC; 3min 4s ago`. */
function since(at: Micros, now: Micros, date: Micros): string {
  const seconds = Math.floor((now - at) / SECOND);
  const [h, min, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const ago = h > 0 ? `${h}h ${min}min` : min > 0 ? `${min}min ${s}s` : `${s}s`;
  return `since ${dateText(unixTime(date), "%a %Y-%m-%d %H:%M:%S")} UTC; ${ago} ago`;
}

/** Prints `systemctl status` output with the last `lines` journal entries. */
export function printStatus(io: ShellIo, name: string, lines: number): void {
  const { host, now } = io.process;
  const unit = unitOf(io, name);
  const process = host.processes.get(name);
  const entries = host.journal.entries(name);
  const row = (title: string, text: string): void => io.out(`${title.padStart(12)} ${text}\n`);
  io.out(
    `${unit.SubState === "dead" ? "○" : unit.SubState === "failed" ? "×" : "●"} ${unit.Id} - ${unit.Description}\n`,
  );
  if (unit.LoadState === "masked") row("Loaded:", `masked (Reason: Unit ${unit.Id} is masked.)`);
  else row("Loaded:", `loaded (${unit.FragmentPath}; ${unit.UnitFileState}; preset: enabled)`);
  for (const [i, path] of filesOf(io, name).slice(1).entries()) {
    const slash = path.lastIndexOf("/");
    row(i === 0 ? "Drop-In:" : "", path.slice(0, slash));
    row("", `└─${path.slice(slash + 1)}`);
  }
  const hasFailed = unit.SubState === "auto-restart";
  const changed = process?.startedAt ?? entries.at(-1)?.at;
  const state =
    unit.SubState === "failed"
      ? "failed (Result: exit-code)"
      : `${unit.ActiveState} (${unit.SubState})${hasFailed ? " (Result: exit-code)" : ""}`;
  row("Active:", changed === undefined ? state : `${state} ${since(changed, now, host.clock.at(changed))}`);
  if (hasFailed) {
    const [end = ""] = entries.slice(-1).map((entry) => lineOf(host, entry, true));
    const how = /code=.*/.exec(end)?.[0].replace(/=1$/, "=1/FAILURE");
    const pid = entries.findLast((entry) => entry.pid !== 1)?.pid;
    if (pid !== undefined && unit.ExecStart !== "")
      row("Process:", `${pid} ExecStart=${unit.ExecStart} (${how})`);
  }
  if (process !== undefined && unit.SubState === "running") {
    row("Main PID:", `${process.pid} (${name})`);
    row("Memory:", `${(process.memoryBytes / 1_048_576).toFixed(1)}M`);
    row("CGroup:", `/system.slice/${unit.Id}`);
    row("", `└─${process.pid} ${process.commandLine?.() ?? name}`);
  }
  if (lines === 0 || entries.length === 0) return;
  io.out("\n");
  for (const entry of entries.slice(-lines)) io.out(lineOf(host, entry, false));
}
