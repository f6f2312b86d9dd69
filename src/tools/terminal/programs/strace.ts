/** strace: traces the file, process and signal calls of a command or running container. */
import { compareText } from "../../../shared/text/compare";
import { baseName, resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import { MS } from "../../../machine/kernel/time";
import { CriClient } from "../../../kubernetes/node/runtime/cri/client";
import { watchSyscalls, type Syscall } from "../../../kubernetes/node/runtime/cri/syscalls";
import { interpreterOf, type Folders } from "../../../machine/userland/filesystem/files";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import type { System } from "../../../machine/userland/system";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";
import { tools } from "../../../machine/userland/tools/tools";

type Note = (call: string, args: string) => void;

const FEWER = "Kubarium shows the calls for files, programs and signals, without their results";
const POLL = 100 * MS;

const quoted = (text: string): string => JSON.stringify(text);
const started = (words: readonly string[]): string =>
  `${quoted(words[0] ?? "")}, [${words.map(quoted).join(", ")}]`;
const opened = (path: string, how: string): string => `AT_FDCWD, ${quoted(path)}, ${how}`;
const [READING, WRITING] = ["O_RDONLY", "O_WRONLY|O_CREAT"];

function callOf({ kind, call = "", args, path = "", command = "" }: Syscall): Parameters<Note> {
  if (kind === "start") return ["execve", started(command.split(" "))];
  if (kind === "call") return [call, args ?? quoted(path)];
  return ["openat", opened(path, kind === "read" ? READING : WRITING)];
}

/** Maps file methods to `openat` flags. */
const OPENS: Readonly<Record<string | symbol, string>> = {
  read: READING,
  write: WRITING,
  list: `${READING}|O_DIRECTORY`,
};
const CALLS: Readonly<Record<string | symbol, string>> = {
  stat: "statx",
  mkdir: "mkdir",
  rmdir: "rmdir",
  remove: "unlink",
  move: "rename",
  chmod: "chmod",
  chown: "chown",
};

const traced = (files: Folders, note: Note): Folders =>
  new Proxy(files, {
    get(target, key) {
      const method: unknown = Reflect.get(target, key);
      if (typeof method !== "function") return method;
      return (path: string, ...rest: readonly unknown[]): unknown => {
        const [how, call] = [OPENS[key], CALLS[key]];
        if (how !== undefined) note("openat", opened(path, how));
        else if (call !== undefined) note(call, quoted(path));
        return Reflect.apply(method, target, [path, ...rest]);
      };
    },
  });

/** The syscalls that the dynamic loader makes before a libc program starts. */
const LOADING: readonly Parameters<Note>[] = [
  ["access", '"/etc/ld.so.preload", R_OK'],
  ["openat", opened("/etc/ld.so.cache", READING)],
  ["close", "3"],
  ["openat", opened("/lib/x86_64-linux-gnu/libc.so.6", READING)],
  ["read", '3, "\\177ELF"..., 832'],
  ["close", "3"],
];

function* run(io: ShellIo, words: readonly string[], note: Note): Task<number> {
  const [first = ""] = words;
  const script = first.includes("/")
    ? interpreterOf(io.files.read(resolvePath(io.cwd, first)) ?? "")
    : undefined;
  const [name = "", ...args] = [...(script ?? []), ...words];
  const { system } = io.place;
  const program = system.find(baseName(name));
  if (program === undefined) return reportToolError(io, `Can't stat '${name}': No such file or directory`);
  const files = traced(io.files, note);
  const inner: System = Object.create(system, { files: { value: files }, traceSyscall: { value: note } });
  const out = (text: string): void => {
    note("write", `1, ${quoted(text.slice(0, 32))}, ${text.length}`);
    io.out(text);
  };
  note("execve", started(words));
  // Show loader calls only for tools that are known to be dynamically linked.
  if (!system.dialect.busybox && tools.has(baseName(name))) for (const call of LOADING) note(...call);
  const code = yield* program({
    ...io,
    name: baseName(name),
    args,
    files,
    out,
    place: { ...io.place, system: inner },
  });
  note("exit_group", String(code));
  return code;
}

/** Traces a process until it exits or strace is interrupted. */
function* attach(io: ShellIo, pid: number, note: Note): Task<number> {
  const { host } = io.process;
  const process = [...host.processes.values()].find((one) => one.pid === pid);
  if (process === undefined)
    return reportToolError(io, `attach: ptrace(PTRACE_SEIZE, ${pid}): No such process`);
  const known = yield* new CriClient(io.process).call("ContainerDetails", {});
  const config = known.ok ? known.value.find((one) => one.pid === pid)?.config : undefined;
  io.err(`strace: Process ${pid} attached\n`);
  let isEnough = false;
  if (io.child !== undefined)
    io.child.onSignal = (signal) => (isEnough ||= signal === "INT" || signal === "TERM");
  const stop = watchSyscalls(host, (syscall) => {
    if (syscall.container === config) note(...callOf(syscall));
  });
  try {
    while (process.alive && !isEnough) yield POLL;
  } finally {
    stop();
  }
  if (isEnough) io.err(`strace: Process ${pid} detached\n`);
  return 0;
}

export function* strace(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "cCfwtTqvy", values: "peos", strict: true });
  const pid = opts.value("p");
  if (opts.problem !== undefined || (pid === undefined && opts.rest.length === 0))
    return reportToolError(io, opts.problem ?? "must have PROG [ARGS] or -p PID");
  const file = opts.has("o") ? resolvePath(io.cwd, opts.value("o") ?? "") : undefined;
  if (file !== undefined) io.files.write(file, "");
  const emit = (line: string): void =>
    file === undefined ? io.err(`${line}\n`) : io.files.write(file, `${io.files.read(file) ?? ""}${line}\n`);
  const wanted = opts
    .value("e")
    ?.replace(/^trace=/, "")
    .split(",");
  const counts = new Map<string, number>();
  const note: Note = (call, args) => {
    const kind = /^(?:kill|read|write|close|exit_group)$/.test(call) ? call : "file";
    if (wanted?.some((one) => ["all", call, kind].includes(one.replace("%", ""))) === false) return;
    counts.set(call, (counts.get(call) ?? 0) + 1);
    if (!opts.has("c")) emit(`${call}(${args})`);
  };
  io.err(`strace: ${FEWER}\n`);
  const code = yield* pid === undefined ? run(io, opts.rest, note) : attach(io, Number(pid), note);
  if (opts.has("c") || opts.has("C")) {
    const rows = [...counts].toSorted(([a, one], [b, other]) => other - one || compareText(a, b));
    const total = rows.reduce((sum, [, count]) => sum + count, 0);
    for (const [call, count] of [["syscall", "calls"], ...rows, ["total", total]])
      emit(`${String(count).padStart(9)} ${call}`);
  }
  return code;
}
