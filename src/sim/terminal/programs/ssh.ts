/** ssh and scp: the way to the machines of the cluster. Messages are OpenSSH's. */
import { labHint } from "./lab-names";
import { sshKeygen } from "./ssh-keygen";
import { openTunnel, tunnelsIn, type Tunnel } from "./tunnels";
import { baseName, resolvePath } from "../../../shared/path";
import { isRecord } from "../../../shared/record";
import { PORTS } from "../../api/ports";
import { STREAM_END, type Connection, type Exchange, type TransportError } from "../../kernel/connection";
import { Future } from "../../kernel/future";
import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";
import type { Thread } from "../../kernel/thread";
import { SECOND, type Micros } from "../../kernel/time";
import { CONNECT_TIMEOUT } from "../../userland/dial";
import { emptyPipe } from "../../userland/pipe";
import { resolve } from "../../userland/resolver";
import type { ShellIo, ShellProgram } from "../../userland/shell-io";
import { type SshFile, type SshInput, type SshNews, type SshRequest } from "../sshd";
import { misused } from "../../userland/tools/inputs";
import { CriClient } from "../../node/runtime/cri/client";
import { sh } from "../../userland/sh";
import type { System } from "../../userland/system";
import { options, type Options, type OptionRules } from "../../userland/tools/options";

/** Exit code of ssh itself, as against that of what ran there. */
const FAILED = 255;
/** A machine that is silent for so long is given up (ServerAliveInterval 15, ServerAliveCountMax 3). */
const SILENCE: Micros = 45 * SECOND;

const RULES: OptionRules = { flags: "tTqvAxXnN46Cf", values: "plioFEJLD", strict: true };

/** A way to the sshd of a machine. */
interface Way {
  readonly host: string;
  readonly port: number;
  readonly connection: Connection;
}

/** Those that have a name here, or the first of many. */
function machinesOf({ process: { host } }: ShellIo): readonly string[] {
  const nodes = [...host.kernel.network.hosts.values()].filter(({ kind }) =>
    /^(?:master|worker)$/.test(kind),
  );
  const names = nodes.map(({ name }) => name);
  return names.length > 8 ? [...names.slice(0, 8), "…"] : names;
}

/** Prepares the connection; a number: it cannot be, and that is said. `program`: who asks. */
function* wayTo(io: ShellIo, destination: string, given: Options, portFlag: string): Task<Way | number> {
  const [, user, host = ""] = /^(?:([^@]*)@)?(.*)$/.exec(destination) ?? [];
  const found = yield* resolve(io.process, host, io.place.system.names);
  if (!found.ok) {
    io.err(`ssh: Could not resolve hostname ${host}: Name or service not known\n`);
    io.err(labHint(io, host));
    if (io.place.typed) io.err(`The machines of this cluster: ${machinesOf(io).join(", ")}\n`);
    return FAILED;
  }
  const port = Number(given.value(portFlag) ?? PORTS.ssh.port);
  if (!Number.isInteger(port) || port < 1 || port > 65535) {
    io.err(`Bad port '${given.value(portFlag)}'\n`);
    return FAILED;
  }
  if ((user ?? given.value("l") ?? "root") !== "root") {
    io.err(`${user ?? given.value("l")}@${host}: Permission denied (publickey).\n`);
    return FAILED;
  }
  const seconds = given.all("o").flatMap((o) => /^ConnectTimeout[= ](\d+)$/i.exec(o)?.[1] ?? []);
  const dialTimeout = seconds[0] === undefined ? CONNECT_TIMEOUT : Number(seconds[0]) * SECOND;
  return {
    host,
    port,
    connection: io.process.connect(found.value.address, port, { dialTimeout, keepalive: SILENCE }),
  };
}

const WHY: Readonly<Record<TransportError, string>> = {
  refused: "Connection refused",
  timeout: "Connection timed out",
  lost: "Connection timed out",
  reset: "Connection reset by peer",
  closed: "Connection reset by peer",
};

function unreachable(io: ShellIo, { host, port }: Way, error: TransportError): number {
  io.err(`ssh: connect to host ${host} port ${port}: ${WHY[error]}\n`);
  return FAILED;
}

function* ssh(io: ShellIo): Task<number> {
  const given = options(io.args, RULES);
  if (given.problem !== undefined) return misused(io, given.problem, FAILED);
  const [destination, ...words] = given.rest;
  if (destination === undefined) {
    io.err(
      "usage: ssh [-fNtT] [-D port] [-L address] [-l user] [-o option] [-p port] destination [command]\n",
    );
    return FAILED;
  }
  const tunnels = tunnelsIn(given);
  if (!tunnels.ok) return io.complain(tunnels.error, FAILED);
  const way = yield* wayTo(io, destination, given, "p");
  if (typeof way === "number") return way;
  const command = words.slice(words[0] === "--" ? 1 : 0).join(" ") || undefined;
  if (given.has("N")) return yield* stay(io, given, way, tunnels.value);
  if (given.has("f"))
    return command === undefined
      ? io.complain("Cannot fork into background without a command to execute.", FAILED)
      : yield* stay(io, given, way, tunnels.value, command);
  if (!areOpen(io, io.process, given, way, tunnels.value)) return FAILED;
  const wanted = command === undefined || given.has("t");
  if (wanted && io.input.piped)
    io.err("Pseudo-terminal will not be allocated because stdin is not a terminal.\n");
  const tty = wanted && !io.input.piped;
  const { begun, code, end } = yield* session(io, way.connection, command, tty);
  if (begun !== undefined) return unreachable(io, way, begun);
  if (code !== undefined) {
    if (tty) io.err(`Connection to ${way.host} closed.\n`);
    return code;
  }
  if (end === "lost") io.err(`Timeout, server ${way.host} not responding.\n`);
  else io.err(`Connection to ${way.host} closed by remote host.\n`);
  return FAILED;
}

/** Opens the ports of tunnels. @returns false: one is taken, and ssh was told to end then */
function areOpen(
  io: ShellIo,
  process: Process,
  given: Options,
  way: Way,
  tunnels: readonly Tunnel[],
): boolean {
  const taken = tunnels.filter((one) => !openTunnel(process, one, way.connection, (text) => io.err(text)));
  if (taken.length > 0) io.err("Could not request local forwarding.\n");
  return taken.length === 0 || !given.all("o").some((one) => /^ExitOnForwardFailure[= ]yes$/i.test(one));
}

/** Keeps tunnels while the machine is there or a command runs; with `-f` in the background, once they are open. */
function* stay(
  io: ShellIo,
  given: Options,
  way: Way,
  tunnels: readonly Tunnel[],
  command?: string,
): Task<number> {
  const opened = new Future<number>(io.process.kernel);
  function* keepOpen(process: Process): Task<number> {
    const connection = process === io.process ? way.connection : process.connect(way.connection.ip, way.port);
    const exchange = connection.start({ method: "stay" } satisfies SshRequest, { timeout: 0, quiet: false });
    const begun = yield* exchange.response;
    if (!begun.ok || !exchange.streaming) return unreachable(io, way, begun.ok ? "reset" : begun.error);
    if (!areOpen(io, process, given, way, tunnels)) return FAILED;
    opened.resolve(0);
    if (command !== undefined) {
      const alone = { ...io, process, input: emptyPipe(process.kernel) };
      return (yield* session(alone, connection, command, false)).code ?? FAILED;
    }
    yield* exchange.inbox.receive();
    io.err(`Connection to ${way.host} closed by remote host.\n`);
    return FAILED;
  }
  if (!given.has("f")) return yield* keepOpen(io.process);
  const { done } = io.place.system.start([io.name, ...io.args], keepOpen);
  done.addWaiter({ settled: () => opened.resolve(FAILED) });
  return yield* opened;
}

interface Ended {
  /** Why it did not even begin. */
  readonly begun?: TransportError;
  /** Undefined when it broke. */
  readonly code?: number | undefined;
  readonly end?: Exchange["endError"];
}

/** A command on a machine, or a shell, before this program's own terminal. */
function* session(
  io: ShellIo,
  connection: Connection,
  command: string | undefined,
  tty: boolean,
): Task<Ended> {
  const request: SshRequest = { method: "session", command, tty, width: io.width };
  const exchange = connection.start(request, { timeout: 0, quiet: false });
  const begun = yield* exchange.response;
  // Whoever answers without a stream is no sshd.
  if (!begun.ok || !exchange.streaming) return { begun: begun.ok ? "reset" : begun.error };
  const say = (input: SshInput): void => exchange.send(input, false);
  const code = yield* follow(io, exchange, say, tty);
  connection.close();
  return { code, end: exchange.endError };
}

/** Leaves a container for the machine beneath it, where its sshd has a shell for this. */
function* enter(io: ShellIo, machine: string, words: readonly string[]): Task<number> {
  const command = words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(" ");
  const connection = io.process.connect(machine, PORTS.ssh.port, { dialTimeout: CONNECT_TIMEOUT });
  const tty = io.isTerminal && !io.input.piped;
  const { code = FAILED } = yield* session(io, connection, words.length === 0 ? undefined : command, tty);
  return code;
}

/** `chroot /host`, in a pod that has its machine's root there. */
function* chroot(io: ShellIo): Task<number> {
  const [root = "", ...words] = io.args;
  const { machine } = io.place.system;
  const path = resolvePath(io.cwd, root);
  if (path === "/") return yield* io.run(words.length === 0 ? ["sh"] : words);
  if (machine !== undefined && io.files.isFolder(`${path}/etc/kubernetes`))
    return yield* enter(io, machine, words);
  io.err(
    io.files.isFolder(path)
      ? `chroot: can't execute '${words[0] ?? "/bin/sh"}': No such file or directory\n`
      : `chroot: can't change root directory to '${root}': No such file or directory\n`,
  );
  return 127;
}

/** `nsenter -t PID -n ss -tln`: the machine's programs in a container's network; with `-m`, the container's own. */
function* enterContainer(io: ShellIo, given: Options): Task<number> {
  const pid = given.value("t");
  if (pid === undefined) return misused(io, "no target PID specified");
  const target = [...io.process.host.processes.values()].find((one) => String(one.pid) === pid);
  if (target === undefined) return misused(io, `cannot open /proc/${pid}/ns/net: No such file or directory`);
  const words = given.rest.length === 0 ? ["sh"] : given.rest;
  const known = yield* new CriClient(io.process).call("ContainerDetails", {});
  const id = known.ok ? known.value.find((one) => one.pid === target.pid)?.id : undefined;
  if (id !== undefined && (given.has("m") || given.has("a")))
    return yield* io.run(["crictl", "exec", given.rest.length === 0 ? "-it" : "-i", id, ...words]);
  if (!given.has("n")) return yield* io.run(words);
  // What is made from it has all else of it.
  const system = Object.create(io.place.system, { address: { value: target.ip } }) as System;
  return yield* sh({
    ...io,
    name: "bash",
    args: ["-c", '"$@"', "bash", ...words],
    place: { ...io.place, system },
  });
}

/** `nsenter -t 1 -m -u -i -n -p COMMAND`: into the machine's own namespaces. */
function* nsenter(io: ShellIo): Task<number> {
  const long = { target: "t", mount: "m", uts: "u", ipc: "i", net: "n", pid: "p", all: "a", cgroup: "C" };
  const given = options(io.args, {
    flags: "ZFe",
    values: "tSGrw",
    optional: "muinpCUTa",
    long,
    strict: true,
  });
  if (given.problem !== undefined) return misused(io, given.problem);
  const { machine, isPrivileged } = io.place.system;
  if (given.value("t") !== "1")
    return machine === undefined
      ? yield* enterContainer(io, given)
      : misused(io, "from a container only the namespaces of process 1 can be entered here");
  if (machine === undefined) return yield* io.run(given.rest.length === 0 ? ["sh"] : given.rest);
  if (isPrivileged !== true)
    return misused(io, "reassociate to namespace 'ns/ipc' failed: Operation not permitted");
  return yield* enter(io, machine, given.rest);
}

/** Shows what the session says, and gives it what it asks for; its exit code, undefined when it broke. */
function* follow(
  io: ShellIo,
  exchange: Exchange,
  say: (input: SshInput) => void,
  tty: boolean,
): Task<number | undefined> {
  let reader: Thread<void> | undefined;
  if (tty)
    io.onInterrupt(() => {
      // It asks anew for what is typed from now on.
      reader?.kill();
      say({ t: "interrupt" });
    });
  for (;;) {
    const item = (yield* exchange.inbox.receive()) as SshNews | typeof STREAM_END;
    if (item === STREAM_END) return undefined;
    switch (item.t) {
      case "text":
        if (item.stream === "out") io.out(item.text, item.ref);
        else io.err(item.text);
        break;
      case "read":
        reader = io.process.spawn("stdin", typed(io, say));
        break;
      case "edit":
        io.process.spawn("editor", edited(io, item.name, item.text, say));
        break;
      case "exit":
        return item.code;
    }
  }
}

function* typed(io: ShellIo, say: (input: SshInput) => void): Task {
  const text = yield* io.input.line();
  say(text === undefined ? { t: "end" } : { t: "line", text });
}

function* edited(io: ShellIo, name: string, text: string, say: (input: SshInput) => void): Task {
  say({ t: "edited", text: yield* io.edit(name, text) });
}

/** One end of a copy: a file here, or on a machine. */
interface Place {
  readonly host: string | undefined;
  readonly path: string;
}

function placeOf(name: string): Place {
  const colon = name.indexOf(":");
  const slash = name.indexOf("/");
  return colon < 0 || (slash >= 0 && slash < colon)
    ? { host: undefined, path: name }
    : { host: name.slice(0, colon), path: name.slice(colon + 1) };
}

function* scp(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "qvCBp346r", values: "PioF" });
  if (given.problem !== undefined) return misused(io, given.problem);
  const target = given.rest.at(-1);
  const sources = given.rest.slice(0, -1);
  if (target === undefined || sources.length === 0) {
    io.err("usage: scp [-q] [-o ssh_option] [-P port] source ... target\n");
    return 1;
  }
  let code = 0;
  for (const source of sources) {
    const failed = yield* copied(io, given, placeOf(source), placeOf(target));
    if (failed) code = 1;
  }
  return code;
}

/** Copies a folder into one that is there, or under a new name; true when anything failed. */
function* copiedFolder(
  io: ShellIo,
  given: Options,
  from: Place,
  to: Place,
  names: readonly string[],
): Task<boolean> {
  const isThere =
    to.host === undefined
      ? io.files.isFolder(resolvePath(io.cwd, to.path))
      : (yield* asked(io, given, to.host, { method: "get", path: to.path }))?.names !== undefined;
  const folder = isThere ? `${to.path || "."}/${baseName(from.path.replace(/\/+$/, ""))}` : to.path;
  let failed = false;
  for (const entry of names) {
    const name = entry.replace(/\/$/, "");
    const inner = { ...from, path: `${from.path}/${name}` };
    if (yield* copied(io, given, inner, { ...to, path: `${folder}/${name}` })) failed = true;
  }
  return failed;
}

/** Copies one file; true when that failed. */
function* copied(io: ShellIo, given: Options, from: Place, to: Place): Task<boolean> {
  let content: unknown;
  const name = baseName(from.path);
  const problem = (text: string): true => {
    io.err(`scp: ${text}\n`);
    return true;
  };
  if (from.host === undefined) {
    const path = resolvePath(io.cwd, from.path);
    content = io.files.content(path);
    const names = io.files.list(path);
    if (names !== undefined && given.has("r")) return yield* copiedFolder(io, given, from, to, names);
    if (content === undefined)
      return problem(
        io.files.isFolder(path)
          ? `local "${from.path}" is not a regular file`
          : `stat local "${from.path}": No such file or directory`,
      );
  } else {
    const answer = yield* asked(io, given, from.host, { method: "get", path: from.path });
    if (answer === undefined) return true;
    if (answer.names !== undefined && given.has("r"))
      return yield* copiedFolder(io, given, from, to, answer.names);
    if (answer.problem !== undefined) return problem(`${from.path}: ${answer.problem}`);
    ({ content } = answer);
  }
  if (to.host !== undefined) {
    const request = { method: "put", path: to.path, name, content } as const;
    const answer = yield* asked(io, given, to.host, request);
    if (answer === undefined) return true;
    if (answer.problem !== undefined) return problem(`dest open "${to.path}": ${answer.problem}`);
  } else {
    const path = resolvePath(io.cwd, to.path);
    const end = io.files.isFolder(path) ? resolvePath(path, name) : path;
    if (typeof content === "string") io.files.write(end, content);
    else io.files.put(end, content as object);
  }
  if (io.isTerminal && !given.has("q")) io.out(`${name.padEnd(Math.max(20, io.width - 30))} 100%\n`);
  return false;
}

const isSshFile = (answer: unknown): answer is SshFile =>
  isRecord(answer) && Object.keys(answer).every((key) => /^(?:content|names|problem)$/.test(key));

/** What sshd answers; undefined when nothing does, which is said. */
function* asked(
  io: ShellIo,
  given: Options,
  destination: string,
  request: SshRequest,
): Task<SshFile | undefined> {
  const way = yield* wayTo(io, destination, given, "P");
  if (typeof way !== "number") {
    const result = yield* way.connection.call(request, { timeout: 0, quiet: false });
    way.connection.close();
    if (result.ok && isSshFile(result.value)) return result.value;
    unreachable(io, way, result.ok ? "reset" : result.error);
  }
  io.err("scp: Connection closed\n");
  return undefined;
}

/** The ways out of a container. */
export const leavingTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["chroot", chroot],
  ["nsenter", nsenter],
]);

export const remoteTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["ssh", ssh],
  ["scp", scp],
  ["ssh-keygen", sshKeygen],
]);
