/** User-defined systemd services. Their commands run on the machine and log to its journal. */
import { parseTimespan } from "./timespan";
import { createLineBuffer } from "../../../shared/text/line-buffer";
import { baseName } from "../../../shared/text/path";
import { err, ok, type Result } from "../../../shared/result";
import { quotedWords } from "../../../shared/text/shell-word";
import { Future } from "../../../machine/kernel/future";
import { unitExitMessage, EXIT_EXEC } from "../../../machine/kernel/host";
import type { Process, Program } from "../../../machine/kernel/process";
import { Signal, TIMED_OUT, within, type Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { systemFor } from "../../../machine/userland/process/accounts";
import { emptyPipe, filled } from "../../../machine/userland/shell/pipe";
import { programs } from "../../../machine/userland/programs";
import type { Place, ShellIo } from "../../../machine/userland/shell/shell-io";
import { newState } from "../../../machine/userland/shell/new-state";
import { Group } from "../../../machine/userland/process/signals";
import type { Child } from "../../../machine/userland/process/child";
import type { Screen, System } from "../../../machine/userland/system";
import { streamsOf } from "../shell";
import { endsOn, OWN_UNITS, settingsOf, writtenOn, type Settings } from "./units";

const ROOT = { name: "root", uid: 0, gid: 0, groups: [] };
const BEGINS: Micros = 50 * MS;
const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/** Limit on the program output retained for a service. */
const MAX_CAPTURED_CHARS = 65_536;

/**
 * Splits an Exec line without a shell. `$NAME` expands only as a whole word, `${NAME}` expands anywhere, and `>` is
 * literal.
 */
const commandOf = (line: string, variables: ReadonlyMap<string, string>): readonly string[] =>
  quotedWords(line.replace(/^[-+!]+/, "")).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? quotedWords(variables.get(word.slice(1)) ?? "")
      : word.replaceAll(/\$\$|%%|\$\{(\w+)\}/g, (all, name?: string) =>
          name === undefined ? all.charAt(0) : (variables.get(name) ?? ""),
        ),
  );

function variablesOf({ files }: System, settings: Settings): Map<string, string> {
  const inFiles = settings("EnvironmentFile").flatMap(
    (path) => files.read(path.replace(/^-/, ""))?.split("\n") ?? [],
  );
  const pairs = [...settings("Environment"), ...inFiles.filter((line) => !line.startsWith("#"))].flatMap(
    quotedWords,
  );
  const variables = new Map([["PATH", PATH]]);
  for (const pair of pairs) {
    const [, name, value = ""] = /^(\w+)=(.*)$/.exec(pair) ?? [];
    if (name !== undefined) variables.set(name, value);
  }
  return variables;
}

/** Wraps a system so that all child processes, including background jobs, are killed when the service exits. */
export function endingWith({ exited }: Process, system: System): System {
  const running = new Set<Child>();
  exited.addWaiter({ settled: () => running.forEach((child) => child.receiveSignal("KILL")) });
  const start: System["start"] = (words, program) => {
    const child = system.start(words, program);
    running.add(child);
    child.done.addWaiter({ settled: () => running.delete(child) });
    return child;
  };
  // The remaining members are inherited through the prototype.
  return Object.create(system, { start: { value: start } }) as System;
}

/** Creates the context for non-interactive programs, which are killed when the process exits. */
function placeOf(process: Process, system: System, streams: Pick<Screen, "keyboard" | "out" | "err">): Place {
  const { kernel } = process;
  function* edit(): Task<undefined> {
    return undefined;
  }
  const group = new Group(kernel);
  process.exited.addWaiter({ settled: () => group.end() });
  return {
    system: endingWith(process, system),
    process,
    pid: process.pid,
    begun: process.now,
    group,
    screen: { width: 80, tty: false, edit, ...streams },
    signals: { pending: [], arrived: new Signal(kernel) },
    typed: false,
  };
}

/** Runs a program for a service, with a timeout. @returns its output, or a Go-style error message */
export function* runUnattended(
  system: System,
  words: readonly string[],
  env: ReadonlyMap<string, string>,
  input: string,
  limit: Micros,
): Task<Result<string, string>> {
  let [stdout, stderr] = ["", ""];
  const child = system.start(words, function* run(process) {
    const keyboard = filled(process.kernel, input);
    const place = placeOf(process, system, {
      keyboard,
      out: (text) => void (stdout = (stdout + text).slice(0, MAX_CAPTURED_CHARS)),
      err: (text) => void (stderr = (stderr + text).slice(0, MAX_CAPTURED_CHARS)),
    });
    const state = newState("", new Map([["PATH", PATH], ...env]), { cwd: "/" });
    const { Interpreter } = programs.get();
    return yield* new Interpreter(place, state, { ...streamsOf(place.screen), input: keyboard }).words(words);
  });
  const code = yield* within(child.done, limit);
  child.signal("KILL");
  if (code === 0) return ok(stdout);
  return err(
    `${code === TIMED_OUT ? "context deadline exceeded" : `exit status ${code}`}: ${stderr.trimEnd()}`,
  );
}

/** Runs the service's commands in order until one fails. @returns the last exit code */
function* runCommands(process: Process, system: System, settings: Settings): Task<number> {
  const lines = createLineBuffer((line) => process.output?.(line));
  const out = lines.write;
  const place = placeOf(process, system, { keyboard: emptyPipe(process.kernel), out, err: out });
  const { screen } = place;
  const variables = variablesOf(system, settings);
  const cwd = settings("WorkingDirectory").at(-1) ?? "/";
  for (const line of [...settings("ExecStartPre"), ...settings("ExecStart")]) {
    const words = commandOf(line, variables);
    process.commandLine = () => words.join(" ");
    const [path = ""] = words;
    const isThere = system.files.isFile(path) || system.find(baseName(path)) !== undefined;
    if (path.startsWith("/") && !isThere && !line.startsWith("-")) {
      out(`${process.name}.service: Unable to locate executable '${path}': No such file or directory\n`);
      out(`${process.name}.service: Failed at step EXEC spawning ${path}: No such file or directory\n`);
      return EXIT_EXEC;
    }
    const { Interpreter } = programs.get();
    const code = yield* new Interpreter(place, newState("", variables, { cwd }), streamsOf(screen)).words(
      words,
    );
    lines.flush();
    if (code !== 0 && !line.startsWith("-")) return code === 126 || code === 127 ? EXIT_EXEC : code;
  }
  return 0;
}

const programOf = (system: System, name: string): Program =>
  function* service(process) {
    const { host } = process;
    const settings = settingsOf(system, name);
    const ends = endsOn(host);
    ends.delete(name);
    const restart = settings("Restart").at(-1) ?? "no";
    // The host restarts a killed process unless its unit is stopped.
    const settled = (): void => {
      if (!host.processes.has(name)) host.stopUnit(name);
    };
    if (restart === "no") process.exited.addWaiter({ settled });
    // Advance the clock, so that a service that restarts itself cannot loop forever at one instant.
    yield BEGINS;
    const code = yield* runCommands(process, system, settings);
    if (restart === "always" || restart === (code === 0 ? "on-success" : "on-failure"))
      process.exit(code, code === 0 ? "Completed" : "Error");
    const remains = code === 0 && /^(?:yes|true|on|1)$/.test(settings("RemainAfterExit").at(-1) ?? "");
    ends.set(name, { code, boot: host.boots });
    const note = (text: string): void => host.journal.add({ at: process.now, unit: name, pid: 1, text });
    if (code !== 0) note(unitExitMessage(name, code));
    if (code !== 0) note(`${name}.service: Failed with result 'exit-code'.`);
    if (!remains) host.stopUnit(name);
    yield* new Future<void>(process.kernel);
  };

/** The minimum restart delay. Faster restarts would hit real systemd's start limit. */
const MIN_RESTART_DELAY: Micros = SECOND;

function delayOf(settings: Settings): Micros {
  const delay = parseTimespan(settings("RestartSec").at(-1) ?? "") ?? 0;
  return Math.max(MIN_RESTART_DELAY, Math.min(delay, 1e6 * SECOND));
}

/** @returns the reason that a user-defined unit cannot be run, or undefined if it is valid */
export function whyNoService(place: Pick<System, "files">, name: string): string | undefined {
  if (/^(?:etcd|kube-(?:apiserver|scheduler|proxy)|(?:kube|cloud)-controller-manager)$/.test(name))
    return `Kubarium's machines run ${name} in a pod, and not as a service.`;
  return settingsOf(place, name)("ExecStart").length === 0 ? "Its unit has no line ExecStart=." : undefined;
}

/** Registers new unit files as services, without starting or enabling them. */
export function findUnits({ process: { host }, place: { system } }: ShellIo): void {
  for (const file of system.files.list(OWN_UNITS) ?? []) {
    const name = /^([\w.-]+)\.service$/.exec(file)?.[1];
    if (name === undefined || host.units.includes(name) || host.processes.has(name)) continue;
    if (whyNoService(system, name) !== undefined) continue;
    writtenOn(host).add(name);
    host.addUnit({
      name,
      program: programOf(systemFor(system, ROOT), name),
      get restartDelay() {
        return delayOf(settingsOf(system, name));
      },
    });
    host.disabledUnits.add(name);
  }
}

/** Waits for a `oneshot` service to finish. @returns the exit code for systemctl */
export function* awaited(io: ShellIo, name: string): Task<number> {
  const { host } = io.process;
  if (settingsOf(io, name)("Type").at(-1) !== "oneshot") return 0;
  const process = host.processes.get(name);
  // Sleep first, because the recorded exit code is from the previous run until the service starts.
  do yield 100 * MS;
  while (process?.alive === true && !endsOn(host).has(name));
  if ((endsOn(host).get(name)?.code ?? 0) === 0) return 0;
  io.err(
    `Job for ${name}.service failed because the control process exited with error code.\n` +
      `See "systemctl status ${name}.service" and "journalctl -xeu ${name}.service" for details.\n`,
  );
  return 1;
}
