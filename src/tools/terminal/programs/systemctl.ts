/** systemctl: manages a machine's services. */
import { compareText } from "../../../shared/text/compare";
import { own } from "../../../shared/data/own";
import type { Task } from "../../../machine/kernel/task";
import { inColumns } from "../../../machine/userland/text/columns";
import { matches } from "../../../machine/userland/shell/glob";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError, notSimulated } from "../../../machine/userland/tools/inputs";
import { options, type Options } from "../../../machine/userland/tools/options";
import { readSshdFiles, sshdFiles } from "../sshd";
import { unitNamed } from "./journalctl";
import { awaited, findUnits, whyNoService } from "./own-units";
import { endsOn, filesOf, OWN_UNITS, printStatus, unitOf, type Unit } from "./units";

/** The exit code of `is-active` and `status` for an inactive unit. */
const INACTIVE = 3;
const NOT_FOUND = 4;
const NOT_LOADED = 5;

const RULES = {
  flags: "lqNaFVHxf",
  values: "tspn",
  long: {
    now: "N",
    "no-pager": "x",
    "no-block": "x",
    plain: "x",
    force: "f",
    full: "l",
    quiet: "q",
    all: "a",
    type: "t",
    state: "s",
    signal: "s",
    failed: "F",
    "no-legend": "H",
    property: "p",
    value: "V",
    lines: "n",
  },
} as const;

interface Call {
  readonly io: ShellIo;
  readonly flags: Options;
  readonly name: string;
  readonly unit: Unit;
}

/** Lists unit files or loaded units. Only service units are simulated. */
function listUnits(io: ShellIo, opts: Options, isFiles: boolean): void {
  const patterns = opts.rest.slice(1);
  const states = opts.has("F") ? ["failed"] : opts.value("s")?.split(",");
  const names = (opts.value("t") ?? "service").includes("service") ? io.process.host.units : [];
  const rows = names
    .toSorted(compareText)
    .map((name) => unitOf(io, name))
    .filter(({ LoadState }) => LoadState !== "not-found")
    .filter(({ Id }) => patterns.length === 0 || patterns.some((one) => matches(Id, one)))
    .map((unit) =>
      isFiles
        ? [unit.Id, unit.UnitFileState, "enabled"]
        : [unit.Id, unit.LoadState, unit.ActiveState, unit.SubState, unit.Description],
    )
    .filter((row) =>
      states === undefined
        ? opts.has("a") || !row.includes("inactive")
        : row.slice(1, isFiles ? 2 : 4).some((state) => states.includes(state)),
    );
  const head = isFiles ? ["UNIT FILE", "STATE", "PRESET"] : ["UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"];
  if (opts.has("H")) return io.out(inColumns(rows, 1));
  io.out(inColumns([head, ...rows], 1));
  io.out(`\n${rows.length} ${isFiles ? "unit files" : "loaded units"} listed.\n`);
}

function printState({ io, flags }: Call, word: string, code: number): number {
  if (!flags.has("q")) io.out(`${word}\n`);
  return code;
}

function show({ io, flags, unit }: Call): number {
  const requested = flags.all("p").flatMap((list) => list.split(","));
  for (const [key, value] of Object.entries(unit))
    if (requested.length === 0 || requested.includes(key))
      io.out(`${flags.has("V") ? "" : `${key}=`}${value}\n`);
  return 0;
}

/** Unsupported sshd_config directives, which change the listen address or restrict sessions. */
const UNSUPPORTED_SSHD =
  /^[ \t]*(Port(?![ \t=]+22\b)|ListenAddress(?![ \t=]+0\.0\.0\.0$)|Match|ForceCommand|ChrootDirectory)[ \t=]/im;

function reloadSshd(io: ShellIo): number {
  const { host } = io.process;
  readSshdFiles(host);
  for (const [path, text] of sshdFiles.get(host) ?? []) {
    if (typeof text !== "string" || !/\/sshd_config(?:\.d\/.*\.conf)?$/.test(path)) continue;
    const keyword = UNSUPPORTED_SSHD.exec(text)?.[1];
    if (keyword !== undefined) return notSimulated(io, `${keyword} in ${path}`);
  }
  return 0;
}

function restart({ io, name }: Call): number {
  const { host } = io.process;
  // SSH sessions survive an sshd restart.
  if (name !== "sshd") host.stopUnit(name);
  host.startUnit(name);
  return name === "sshd" ? reloadSshd(io) : 0;
}

const switched = (isOn: boolean) =>
  function change({ io, flags, name, unit }: Call): number {
    const { host } = io.process;
    const link = `'${OWN_UNITS}/multi-user.target.wants/${unit.Id}'`;
    if (isOn === host.disabledUnits.has(name) && !flags.has("q"))
      io.err(isOn ? `Created symlink ${link} → '${unit.FragmentPath}'.\n` : `Removed ${link}.\n`);
    host.disabledUnits[isOn ? "delete" : "add"](name);
    if (flags.has("N")) host[isOn ? "startUnit" : "stopUnit"](name);
    return 0;
  };

function mask({ io, flags, name, unit }: Call): number {
  if (unit.LoadState === "loaded" && unit.FragmentPath.startsWith(OWN_UNITS)) {
    io.err(`Failed to mask unit: File '${unit.FragmentPath}' already exists\n`);
    return 1;
  }
  io.files.write(`${OWN_UNITS}/${unit.Id}`, "");
  io.err(`Created symlink '${OWN_UNITS}/${unit.Id}' → '/dev/null'.\n`);
  io.process.host.disabledUnits.add(name);
  if (flags.has("N")) io.process.host.stopUnit(name);
  return 0;
}

function unmask({ io, unit }: Call): number {
  const path = `${OWN_UNITS}/${unit.Id}`;
  if (unit.LoadState === "masked" && io.files.remove(path)) io.err(`Removed '${path}'.\n`);
  return 0;
}

/** Queries that also work for a nonexistent service. */
const QUERIES: Readonly<Record<string, (call: Call) => number>> = {
  "is-active": (call) => printState(call, call.unit.ActiveState, call.unit.MainPID === 0 ? INACTIVE : 0),
  "is-failed": (call) => printState(call, call.unit.ActiveState, Number(call.unit.ActiveState !== "failed")),
  show,
};

const VERBS: typeof QUERIES = {
  ...QUERIES,
  start: ({ io, name }) => (io.process.host.startUnit(name), 0),
  stop: ({ io, name }) => (io.process.host.stopUnit(name), 0),
  restart,
  "reload-or-restart": restart,
  "try-restart": (call) => (call.unit.MainPID === 0 ? 0 : restart(call)),
  reload({ io, name, unit }) {
    if (name === "sshd") return reloadSshd(io);
    io.err(`Failed to reload ${unit.Id}: Job type reload is not applicable for unit ${unit.Id}.\n`);
    return INACTIVE;
  },
  status({ io, flags, name, unit }) {
    printStatus(io, name, Number(flags.value("n") ?? 10));
    return unit.MainPID === 0 ? INACTIVE : 0;
  },
  cat({ io, name }) {
    const texts = filesOf(io, name).map((path) => `# ${path}\n${io.files.read(path) ?? ""}`);
    io.out(texts.join("\n"));
    return 0;
  },
  enable: switched(true),
  disable: switched(false),
  "is-enabled": (call) =>
    printState(call, call.unit.UnitFileState, call.unit.UnitFileState === "enabled" ? 0 : 1),
  mask,
  unmask,
};

/** Checks that the verb is allowed for the unit. @returns the exit code on error, and otherwise undefined */
function refused(verb: string, { io, name, unit: { Id, LoadState } }: Call): number | undefined {
  if (LoadState === "masked" && /start$|^enable$/.test(verb)) {
    io.err(`Failed to ${verb} ${Id}: Unit ${Id} is masked.\n`);
    return 1;
  }
  if (LoadState !== "not-found" || Object.hasOwn(QUERIES, verb)) return undefined;
  if (verb === "status") io.err(`Unit ${Id} could not be found.\n`);
  else if (verb === "cat") io.err(`No files found for ${Id}.\n`);
  else io.err(`Failed to ${verb} ${Id}: Unit ${Id} not ${verb === "stop" ? "loaded" : "found"}.\n`);
  const why = io.files.isFile(`${OWN_UNITS}/${Id}`) ? whyNoService(io, name) : undefined;
  if (why !== undefined) io.err(`${why}\n`);
  return verb === "status" ? NOT_FOUND : NOT_LOADED;
}

/** `systemctl edit kubelet`: edits an override drop-in. */
function* edit({ io, unit }: Call): Task<number> {
  return yield* io.run(["vi", `${OWN_UNITS}/${unit.Id}.d/override.conf`]);
}

/** `systemctl kill -s STOP containerd` */
function* kill({ io, flags, unit }: Call): Task<number> {
  return unit.MainPID === 0
    ? 0
    : yield* io.run(["kill", `-${flags.value("s") ?? "TERM"}`, String(unit.MainPID)]);
}

export function* systemctl(io: ShellIo): Task<number> {
  const opts = options(io.args, RULES);
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const [verb = "list-units", ...names] = opts.rest;
  findUnits(io);
  const ends = endsOn(io.process.host);
  if (verb === "reset-failed")
    for (const [name, { code }] of ends)
      if (code !== 0 && (names.length === 0 || names.map(unitNamed).includes(name))) ends.delete(name);
  if (/^(?:daemon-reload|daemon-reexec|reset-failed)$/.test(verb)) return 0;
  if (/^(?:reboot|poweroff|halt)$/.test(verb)) return yield* io.run([verb]);
  if (verb === "list-unit-files" || verb === "list-units") {
    listUnits(io, opts, verb === "list-unit-files");
    return 0;
  }
  const run = own(VERBS, verb);
  if (run === undefined && verb !== "edit" && verb !== "kill") {
    const known = Object.keys(VERBS).join(", ");
    io.err(`Unknown command verb '${verb}'. Here: ${known}, edit, kill, list-units, list-unit-files.\n`);
    return 1;
  }
  if (names.length === 0) {
    io.err("Too few arguments.\n");
    return 1;
  }
  let code = 0;
  for (const name of names.map(unitNamed)) {
    const call = { io, flags: opts, name, unit: unitOf(io, name) };
    code = (refused(verb, call) ?? run?.(call) ?? (yield* (verb === "kill" ? kill : edit)(call))) || code;
    if (verb.endsWith("start") || (verb === "enable" && opts.has("N")))
      code = (yield* awaited(io, name)) || code;
  }
  return code;
}
