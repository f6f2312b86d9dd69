/** Tracee: traces the system calls that a machine's other containers report. */
import { formatMicroTime } from "../kit/api";
import { alpine, type Entry } from "../kit/entry";
import { MS } from "../kit/kernel";
import {
  containersOn,
  MIB,
  watchSyscalls,
  type ContainerConfig,
  type Executable,
  type Syscall,
} from "../kit/runtime";
import { baseName, tryGoFlags } from "../kit/shared";

const FEWER = "Kubarium shows the calls of containers for files, programs and signals, without their results";
const SCOPE = /^(?:container|(?:container|pid)=new|(?:comm|event|e)=[\w,.-]+)$/;
const POLL = 200 * MS;
const WIDTHS = [16, 6, 16, 7, 25];

const row = (...cells: readonly string[]): string =>
  `${cells
    .map((cell, i) => cell.padEnd(WIDTHS[i] ?? 0))
    .join(" ")
    .trimEnd()}\n`;

function eventOf({
  kind,
  call = "",
  args,
  path,
  command = "",
}: Syscall): readonly [name: string, args: string] {
  if (kind === "start") return ["execve", `pathname: ${command.split(" ")[0]}, argv: [${command}]`];
  if (kind === "call") return [call, args ?? `pathname: ${path}`];
  return ["openat", `pathname: ${path}, flags: ${kind === "read" ? "O_RDONLY" : "O_WRONLY|O_CREAT"}`];
}

const tracee: Executable = function* ({ process, context, words, out, err }) {
  const given = tryGoFlags(words.slice(1), "scope,filter,s= scope,trace,t= events,e=");
  const scopes = [...given.all("scope"), ...given.all("events").map((names) => `event=${names}`)];
  const unknown = given.problem ?? scopes.find((one) => !SCOPE.test(one));
  if (unknown !== undefined)
    return (
      err(
        `tracee: ${unknown}: supports only --events and the scopes container, container=new, pid=new and comm\n`,
      ),
      1
    );
  const { host } = process;
  if (host.kind === "workstation")
    return (err("tracee: in Kubarium it watches the pods of a node: run it in a pod\n"), 1);
  if (context.container.privileged !== true) return (err("tracee: insufficient privileges to run\n"), 1);
  const allows = (scope: RegExp, name: string): boolean =>
    scopes.every((one) => !scope.test(one) || one.replace(scope, "").split(",").includes(name));
  /** Each container's most recent program and syscall. */
  const seen = new WeakMap<ContainerConfig, { readonly program: string; readonly syscall: Syscall }>();
  /** Lines are formatted lazily, because a starting container has no PID yet. */
  const lines: (() => string)[] = [];
  /** Newest first. Each callback reports its program's exit, if it has exited. */
  let running: (() => boolean)[] = [];
  const noteEnds = (): void => void (running = running.filter((hasEnded) => !hasEnded()));
  const stop = watchSyscalls(host, (syscall) => {
    const { container, command, isOver, uid } = syscall;
    const shim = containersOn(host).find(({ config }) => config === container);
    if (shim === undefined || container === context.container) return;
    if (shim.startedAt < process.startedAt && scopes.includes("container=new")) return;
    const last = seen.get(container);
    const program = command === undefined ? last?.program : baseName(command.split(" ")[0] ?? "");
    // Reads before the container starts or after it exits come from the runtime.
    if (program === undefined || shim.exit !== undefined) return;
    seen.set(container, { program, syscall });
    // Calls such as mkdir are also reported as a write. Skip the duplicate.
    if (
      !allows(/^comm=/, program) ||
      (last?.syscall.kind === "call" && last.syscall.path === syscall.path && syscall.kind === "write")
    )
      return;
    const printEvent = (event: string, args = ""): void => {
      const time = formatMicroTime(process.wallTime).slice(11, 26).replace(".", ":");
      if (allows(/^e(?:vent)?=/, event))
        lines.push(() => row(time, String(uid), program, String(shim.process?.pid), event, args));
    };
    noteEnds();
    printEvent(...eventOf(syscall));
    if (isOver !== undefined)
      running.unshift(
        () => (isOver() || shim.exit !== undefined) && (printEvent("sched_process_exit"), true),
      );
  });
  process.exited.addWaiter({ settled: stop });
  err(`tracee: ${FEWER}\n`);
  out(row("TIME", "UID", "COMM", "PID", "EVENT", "ARGS"));
  try {
    for (; !context.term.settled; yield POLL) {
      noteEnds();
      for (const line of lines.splice(0)) out(line());
    }
  } finally {
    stop();
  }
  return 0;
};

export const IMAGES: readonly Entry[] = [
  {
    names: "aquasec/tracee",
    tags: "any",
    base: [alpine],
    size: 60 * MIB,
    tools: "alpine",
    entrypoint: ["/tracee/entrypoint.sh"],
    programs: { "entrypoint.sh": tracee, tracee, "tracee-ebpf": tracee },
  },
];
