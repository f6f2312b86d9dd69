/** systemctl: the services of the machine. */
import { compareText } from "../../../shared/compare";
import { formatTime } from "../../api/notation/time";
import type { Task } from "../../kernel/task";
import { inColumns } from "../../userland/columns";
import type { ShellIo } from "../../userland/shell-io";
import { misused } from "../../userland/tools/inputs";
import { options } from "../../userland/tools/options";

/** What `systemctl is-active` exits with when it is not, and `status` too. */
const INACTIVE = 3;
const NOT_FOUND = 4;
const NOT_LOADED = 5;

const VERBS = ["start", "stop", "restart", "status", "cat", "enable", "disable", "is-active", "is-enabled"];
const FOLDER = "/usr/lib/systemd/system";

/** Falco's package has a service for each of its drivers: here they are one. */
export const unitNamed = (name: string): string =>
  name.replace(/\.service$/, "").replace(/^falco-(?:modern-bpf|bpf|kmod)$/, "falco");

/** All that is installed, or all that is loaded. There are services alone. */
function listUnits(io: ShellIo, isFiles: boolean, isServices: boolean): void {
  const { host } = io.process;
  const names = isServices ? host.units.toSorted(compareText) : [];
  const rows = names.map((name) => {
    const unit = `${name}.service`;
    if (isFiles) return [unit, host.disabledUnits.has(name) ? "disabled" : "enabled", "enabled"];
    const [active, sub] = host.processes.has(name) ? ["active", "running"] : ["inactive", "dead"];
    return [unit, "loaded", active, sub, name];
  });
  const head = isFiles ? ["UNIT FILE", "STATE", "PRESET"] : ["UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"];
  io.out(inColumns([head, ...rows], 1));
  io.out(`\n${names.length} ${isFiles ? "unit files" : "loaded units"} listed.\n`);
}

/** As systemd shows a service, as far as anything is known of it. */
function printStatus(io: ShellIo, name: string): void {
  const { host } = io.process;
  const process = host.processes.get(name);
  const state = host.disabledUnits.has(name) ? "disabled" : "enabled";
  const [dropIn] = io.files.list(`${FOLDER}/${name}.service.d`) ?? [];
  const about = /^Description=(.*)$/m.exec(io.files.read(`${FOLDER}/${name}.service`) ?? "")?.[1];
  const isIdle = host.isStopped(name) || host.disabledUnits.has(name);
  const sign = process === undefined && isIdle ? "○" : "●";
  io.out(`${sign} ${name}.service${about === undefined ? "" : ` - ${about}`}\n`);
  io.out(`     Loaded: loaded (${FOLDER}/${name}.service; ${state}; preset: enabled)\n`);
  if (dropIn !== undefined) io.out(`    Drop-In: ${FOLDER}/${name}.service.d\n             └─${dropIn}\n`);
  const ended = isIdle ? "inactive (dead)" : "activating (auto-restart) (Result: exit-code)";
  if (process === undefined) io.out(`     Active: ${ended}\n`);
  else {
    io.out(`     Active: active (running) since ${formatTime(process.startedAt)}\n`);
    io.out(`   Main PID: ${process.pid} (${name})\n`);
  }
}

/** The files that make a service what it is. */
function printUnit(io: ShellIo, name: string): void {
  const unit = `${FOLDER}/${name}.service`;
  const dropIns = (io.files.list(`${unit}.d`) ?? []).map((file) => `${unit}.d/${file}`);
  const texts = [unit, ...dropIns].map((path) => `# ${path}\n${io.files.read(path) ?? ""}`);
  io.out(texts.join("\n"));
}

export function* systemctl(io: ShellIo): Task<number> {
  const given = options(io.args, {
    flags: "lqna",
    values: "ts",
    long: { now: "n", "no-pager": "q", quiet: "q", all: "a", type: "t", state: "s", "no-legend": "q" },
  });
  if (given.problem !== undefined) return misused(io, given.problem);
  const [verb, ...names] = given.rest;
  const { host } = io.process;
  if (verb === "daemon-reload") return 0;
  const kind = given.value("t") ?? "service";
  if (verb === "list-unit-files" || verb === "list-units") {
    listUnits(io, verb === "list-unit-files", kind === "service");
    return 0;
  }
  if (verb === undefined || !VERBS.includes(verb)) {
    io.err(`Unknown command verb '${verb ?? ""}'. Here: ${VERBS.join(", ")}, list-units, list-unit-files.\n`);
    return 1;
  }
  if (names.length === 0) {
    io.err("Too few arguments.\n");
    return 1;
  }
  let code = 0;
  for (const name of names.map(unitNamed)) {
    const loaded = host.units.includes(name);
    const process = host.processes.get(name);
    if (verb === "is-active") {
      io.out(process === undefined ? "inactive\n" : "active\n");
      if (process === undefined) code = INACTIVE;
    } else if (!loaded) {
      const unit = `Unit ${name}.service`;
      if (verb === "status") io.err(`${unit} could not be found.\n`);
      else if (verb === "cat") io.err(`No files found for ${name}.service.\n`);
      else
        io.err(`Failed to ${verb} ${name}.service: ${unit} not ${verb === "stop" ? "loaded" : "found"}.\n`);
      code = verb === "status" ? NOT_FOUND : NOT_LOADED;
    } else if (verb === "is-enabled") {
      const isDisabled = host.disabledUnits.has(name);
      io.out(isDisabled ? "disabled\n" : "enabled\n");
      if (isDisabled) code = 1;
    } else if (verb === "enable" || verb === "disable") {
      if (verb === "enable") host.disabledUnits.delete(name);
      else host.disabledUnits.add(name);
      if (given.has("n")) host[verb === "enable" ? "startUnit" : "stopUnit"](name);
    } else if (verb === "cat") printUnit(io, name);
    else if (verb === "status") {
      printStatus(io, name);
      if (process === undefined) code = INACTIVE;
    } else {
      if (verb !== "start") host.stopUnit(name);
      if (verb !== "stop") host.startUnit(name);
    }
  }
  return code;
}
