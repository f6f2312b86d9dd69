/** What systemd knows of a service of a machine, and how `systemctl status` shows it. */
import { dateText, unixTime } from "../../userland/dates";
import type { ShellIo } from "../../userland/shell-io";
import { isRemoved, UNITS } from "../../userland/tools/servers";
import { SECOND, type Micros } from "../../kernel/time";
import { lineOf } from "./journalctl";

/** Where administrators put what they have to say of services. */
export const OWN_UNITS = "/etc/systemd/system";

const ABOUT: ReadonlyMap<string, string> = new Map([
  ["falco", "Falco: Container Native Runtime Security"],
  ["sshd", "OpenBSD Secure Shell server"],
]);

/** By the names that systemd has for them. */
export interface Unit {
  readonly Id: string;
  readonly Description: string;
  readonly LoadState: "loaded" | "masked" | "not-found";
  readonly ActiveState: "active" | "activating" | "inactive";
  readonly SubState: "running" | "auto-restart" | "dead";
  readonly UnitFileState: "enabled" | "disabled" | "masked";
  readonly MainPID: number;
  readonly FragmentPath: string;
  readonly DropInPaths: string;
  readonly ExecStart: string;
  readonly Environment: string;
}

/** The files that make a service what it is. */
export function filesOf({ files }: ShellIo, name: string): readonly string[] {
  const dropIns = [UNITS, OWN_UNITS].flatMap((top) => {
    const folder = `${top}/${name}.service.d`;
    return (files.list(folder) ?? []).map((file) => `${folder}/${file}`);
  });
  return [`${UNITS}/${name}.service`, ...dropIns];
}

export function unitOf(io: ShellIo, name: string): Unit {
  const { host } = io.process;
  const process = host.processes.get(name);
  const [path = "", ...dropIns] = filesOf(io, name);
  const text = [path, ...dropIns].map((file) => io.files.read(file) ?? "").join("\n");
  const said = (key: string): readonly string[] =>
    Array.from(text.matchAll(new RegExp(`^${key}="?(.+?)"?$`, "gm")), ([, value = ""]) => value);
  const isKnown = host.units.includes(name) && !isRemoved(io, name);
  // An empty file in the place of a unit masks it.
  const isMasked = io.files.read(`${OWN_UNITS}/${name}.service`) === "";
  const last = host.journal.entries(name).at(-1);
  const hasEnded = isKnown && !host.isStopped(name) && last !== undefined && last.at >= host.bootedAt;
  const isRunning = isKnown && process !== undefined;
  return {
    Id: `${name}.service`,
    Description: said("Description").at(-1) ?? ABOUT.get(name) ?? name,
    LoadState: isKnown ? (isMasked ? "masked" : "loaded") : "not-found",
    ActiveState: isRunning ? "active" : hasEnded ? "activating" : "inactive",
    SubState: isRunning ? "running" : hasEnded ? "auto-restart" : "dead",
    UnitFileState: isMasked ? "masked" : host.disabledUnits.has(name) ? "disabled" : "enabled",
    MainPID: isRunning ? process.pid : 0,
    FragmentPath: path,
    DropInPaths: dropIns.join(" "),
    ExecStart: said("ExecStart").at(-1) ?? "",
    Environment: said("Environment").join(" "),
  };
}

/** `Thu 2026-01-01 00:00:05 UTC; 3min 4s ago` */
function since(at: Micros, now: Micros): string {
  const seconds = Math.floor((now - at) / SECOND);
  const [h, min, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const ago = h > 0 ? `${h}h ${min}min` : min > 0 ? `${min}min ${s}s` : `${s}s`;
  return `since ${dateText(unixTime(at), "%a %Y-%m-%d %H:%M:%S")} UTC; ${ago} ago`;
}

/** As systemd shows a service, with so many of the last lines of its journal. */
export function printStatus(io: ShellIo, name: string, lines: number): void {
  const { host, now } = io.process;
  const unit = unitOf(io, name);
  const process = host.processes.get(name);
  const entries = host.journal.entries(name);
  const row = (title: string, text: string): void => io.out(`${title.padStart(12)} ${text}\n`);
  io.out(`${unit.SubState === "dead" ? "○" : "●"} ${unit.Id} - ${unit.Description}\n`);
  if (unit.LoadState === "masked") row("Loaded:", `masked (Reason: Unit ${unit.Id} is masked.)`);
  else row("Loaded:", `loaded (${unit.FragmentPath}; ${unit.UnitFileState}; preset: enabled)`);
  for (const [i, path] of filesOf(io, name).slice(1).entries()) {
    const slash = path.lastIndexOf("/");
    row(i === 0 ? "Drop-In:" : "", path.slice(0, slash));
    row("", `└─${path.slice(slash + 1)}`);
  }
  const hasFailed = unit.SubState === "auto-restart";
  const changed = process?.startedAt ?? entries.at(-1)?.at;
  const state = `${unit.ActiveState} (${unit.SubState})${hasFailed ? " (Result: exit-code)" : ""}`;
  row("Active:", changed === undefined ? state : `${state} ${since(changed, now)}`);
  if (hasFailed) {
    const end = entries.slice(-2).map((entry) => lineOf("", entry, true));
    const how = /Unable to locate executable/.test(end[0] ?? "")
      ? "code=exited, status=203/EXEC"
      : /code=.*/.exec(end[1] ?? "")?.[0].replace(/=1$/, "=1/FAILURE");
    const pid = entries.findLast((entry) => entry.pid !== 1)?.pid;
    if (pid !== undefined && unit.ExecStart !== "")
      row("Process:", `${pid} ExecStart=${unit.ExecStart} (${how})`);
  }
  if (process !== undefined) {
    row("Main PID:", `${process.pid} (${name})`);
    row("Memory:", `${(process.memoryBytes / 1_048_576).toFixed(1)}M`);
    row("CGroup:", `/system.slice/${unit.Id}`);
    row("", `└─${process.pid} ${process.commandLine?.() ?? name}`);
  }
  if (lines === 0 || entries.length === 0) return;
  io.out("\n");
  for (const entry of entries.slice(-lines)) io.out(lineOf(host.name, entry, false));
}
