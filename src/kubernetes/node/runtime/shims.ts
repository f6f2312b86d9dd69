/**
 * Shims sit between the runtime and container processes (containerd-shim-runc-v2). They belong to the host, so
 * containers survive a containerd crash, and a new containerd recovers them along with the exit codes of any that
 * ended. All shim state is lost on power-off.
 */
import { createLineBuffer } from "../../../shared/text/line-buffer";
import { Future } from "../../../machine/kernel/future";
import type { Host } from "../../../machine/kernel/host";
import type { ExitStatus, Process, Program } from "../../../machine/kernel/process";
import type { Micros } from "../../../machine/kernel/time";
import type { Folders } from "../../../machine/userland/filesystem/files";
import { emptyPipe, Pipe } from "../../../machine/userland/shell/pipe";
import { parseImageReference } from "../../../shared/kubernetes/image-reference";
import { titleOf } from "./programs/shell/environment";
import type { Output } from "./programs/shell/io";
import type { Terminal } from "./programs/shell/terminal";
import { lazyRuntime } from "./lazy-runtime";
import type { StopAction } from "./container-context";
import { containerGroup } from "./cri/control-group";
import { LogFile, logLink, logPath } from "./cri/log-file";
import type { ContainerConfig, SandboxConfig } from "./cri/types";
import { containerFiles, type OwnFiles } from "./files/container-files";
import { userOf } from "./files/container-user";
import { membershipOf } from "./pid-namespace";
import { podObserverOf } from "./cri/pod-observer";

/** pkg/kubelet/container/runtime.go: MaxContainerTerminationMessageLength and its siblings for logs. */
const MESSAGE_LENGTH = 4096;
const LOG_LENGTH = 2048;
const LOG_LINES = 80;

/** How and when a container's process ended. */
export interface ContainerExit {
  readonly code: number;
  readonly reason: string;
  readonly at: Micros;
}

/** The network namespace of a pod. */
export interface SandboxShim {
  readonly id: string;
  readonly config: SandboxConfig;
  /** The host's address for pods in the host's network. */
  readonly ip: string;
}

/** A container started during the current boot. */
export class ContainerShim {
  readonly id: string;
  readonly sandbox: SandboxShim;
  /** Replaced when its resources change. */
  config: ContainerConfig;
  readonly startedAt: Micros;
  /** Settles with the stop signal. */
  readonly term: Future<void>;
  readonly logFile: LogFile;
  /** The outputs of attached clients. */
  readonly viewers = new Set<Output>();
  readonly terminal: Terminal | undefined;
  readonly #stdin: Pipe;
  readonly #output = createLineBuffer((line) => this.log(line));
  readonly #shims: Shims;
  readonly #stop: StopAction;
  #process: Process | undefined;
  #exit: ContainerExit | undefined;
  #files: OwnFiles | undefined;

  constructor(shims: Shims, id: string, sandbox: SandboxShim, config: ContainerConfig, stop: StopAction) {
    const { kernel, disk } = shims.host;
    this.logFile = new LogFile(shims.host.clock.at);
    if (config.tty) this.terminal = new (lazyRuntime.get().Terminal)(kernel, (text) => this.#show(text));
    this.#stdin = this.terminal?.input ?? new Pipe(kernel, true);
    disk.write(logPath(sandbox.config, config.name, config.attempt), this.logFile);
    disk.write(logLink(sandbox.config, config.name, id), this.logFile);
    this.id = id;
    this.sandbox = sandbox;
    this.config = config;
    this.startedAt = kernel.now;
    this.term = new Future(kernel);
    this.#shims = shims;
    this.#stop = stop;
  }

  /** The container's file system, built on first access. */
  get files(): Folders {
    return (this.#files ??= containerFiles(this.#shims.host, this.sandbox, this.config));
  }

  /** Bytes in its writable layer. */
  get written(): number {
    return this.#files?.written ?? 0;
  }

  /** The termination message file's content. */
  get terminationLog(): string {
    const { terminationMessage } = this.config;
    return (terminationMessage && this.#files?.read(terminationMessage.path)) ?? "";
  }

  /** The termination message file's content or, with `FallbackToLogsOnError`, a failed container's log tail. */
  get message(): string {
    const { terminationMessage } = this.config;
    if (terminationMessage === undefined) return "";
    const written = this.terminationLog;
    if (written !== "" || !terminationMessage.orLogs || this.#exit?.code === 0) {
      return written.slice(0, MESSAGE_LENGTH);
    }
    return this.logFile.tail(LOG_LINES, LOG_LENGTH);
  }

  /** The main process, which may have exited. */
  get process(): Process | undefined {
    return this.#process;
  }

  get alive(): boolean {
    return this.#process?.alive === true;
  }

  /** undefined while it runs. */
  get exit(): ContainerExit | undefined {
    return this.#exit;
  }

  /** The subject of its facts: `pods/namespace/name`. */
  get subject(): string {
    return `pods/${this.sandbox.config.namespace}/${this.sandbox.config.name}`;
  }

  /** The standard input of the main program. */
  get input(): Pipe {
    return this.config.stdin ? this.#stdin : emptyPipe(this.#shims.host.kernel);
  }

  /** Handles input from an attached client. */
  type(data: string): void {
    if (!this.config.stdin) return;
    if (this.terminal === undefined) this.#stdin.write(data);
    else this.terminal.type(data);
  }

  /** Handles EOF from an attached client. */
  closeInput(): void {
    if (this.config.stdinOnce === true) this.#stdin.end();
  }

  /** Standard output and error of the main program. */
  write(text: string): void {
    if (this.terminal === undefined) this.#show(text);
    else this.terminal.write(text);
    this.#output.write(text);
  }

  #show(text: string): void {
    for (const viewer of this.viewers) viewer(text);
  }

  log(text: string | (() => string)): void {
    const { now: at } = this.#shims.host.kernel;
    if (typeof text !== "string") this.logFile.append({ at, text });
    else for (const line of text.split("\n")) this.logFile.append({ at, text: line });
  }

  /** Starts the main process. Called once. */
  start(program: Program): void {
    const { host } = this.#shims;
    // Resolve subPath mounts now, because they bind to the current file.
    // oxlint-disable-next-line typescript/no-meaningless-void-operator -- the getter resolves them.
    if (this.config.mounts.some(({ subPath }) => subPath !== undefined)) void this.files;
    const tag = parseImageReference(this.config.image)?.tag ?? "";
    const main: Program = (started) => {
      started.group = containerGroup(this.sandbox.config.podUid, this.config.name);
      started.output = (line) => this.log(line);
      started.commandLine = () => titleOf(this.config);
      const [sandbox, container] = [this.sandbox.config, this.config];
      started.uid = userOf(container).uid + (sandbox.firstUser ?? 0);
      const membership = membershipOf(started, { sandbox, container }, this.#target()?.process);
      podObserverOf(started)?.started(sandbox, container, started, membership);
      return program(started);
    };
    const process = host.start(processName(host, this), main, this.sandbox.ip, tag);
    this.#process = process;
    const { podUid } = this.sandbox.config;
    const data = { container: this.config.name, id: this.id, uid: podUid, attempt: this.config.attempt };
    process.fact("container-start", this.subject, data);
    process.exited.addWaiter({ settled: (status) => this.#ended(status as ExitStatus) });
    if (process.exited.settled) this.#ended(process.exited.value as ExitStatus);
  }

  /** The running container whose PID namespace this one joins. */
  #target(): ContainerShim | undefined {
    const { target } = this.config;
    if (target === undefined) return undefined;
    return containersOn(this.#shims.host).find(
      ({ alive, sandbox, config }) => alive && sandbox === this.sandbox && config.name === target,
    );
  }

  /** SIGTERM, or the image's own stop signal. */
  terminate(): void {
    if (!this.alive || this.term.settled || this.#process?.hangs) return;
    this.term.resolve();
    if (this.#stop.kind === "handled") return;
    const { after, code } = this.#stop;
    this.#process?.after(after, (shim: ContainerShim) => shim.#end(code), this as ContainerShim);
  }

  /** SIGKILL. */
  kill(): void {
    this.#end(137);
  }

  #end(code: number): void {
    if (this.alive) this.#process?.kill({ code, reason: code === 0 ? "Completed" : "Error" });
  }

  #ended(status: ExitStatus): void {
    if (this.#exit !== undefined) return;
    const { code } = status;
    const fallback = code === 0 ? "Completed" : "Error";
    const reason = status.reason === "OOMKilled" ? "OOMKilled" : fallback;
    this.#exit = { code, reason, at: this.#shims.host.kernel.now };
    this.#output.flush();
    this.logFile.close();
    const { podUid } = this.sandbox.config;
    const data = { container: this.config.name, id: this.id, uid: podUid, exitCode: code, reason };
    this.#process?.fact("container-exit", this.subject, data);
    this.#shims.onExit?.(this);
  }
}

/** A host's shims for the current boot. */
export class Shims {
  readonly host: Host;
  readonly boot: number;
  readonly sandboxes = new Map<string, SandboxShim>();
  readonly containers = new Map<string, ContainerShim>();
  /** The connected runtime's callback for container exits. */
  onExit: ((shim: ContainerShim) => void) | undefined;

  constructor(host: Host) {
    this.host = host;
    this.boot = host.boots;
  }
}

const byHost = new WeakMap<Host, Shims>();

/** Returns a host's shims, resetting them after a reboot. */
export function shimsOf(host: Host): Shims {
  const known = byHost.get(host);
  if (known !== undefined && known.boot === host.boots) return known;
  const fresh = new Shims(host);
  byHost.set(host, fresh);
  return fresh;
}

/** The containers started during the current boot, for views and fault injection. Read-only. */
export function containersOn(host: Host): readonly ContainerShim[] {
  return host.powered ? [...shimsOf(host).containers.values()] : [];
}

/**
 * Picks a unique host process name: the container name for hostNetwork pods, such as the control plane's, and
 * `pod/container` otherwise.
 */
function processName(host: Host, shim: ContainerShim): string {
  const { hostNetwork, namespace, name } = shim.sandbox.config;
  const plain = hostNetwork ? shim.config.name : `${name}/${shim.config.name}`;
  // Avoid unit names, because the process's exit would restart that unit.
  if (!host.processes.has(plain) && !host.units.includes(plain)) return plain;
  const full = `${namespace}/${name}/${shim.config.name}`;
  return host.processes.has(full) ? `${full}/${shim.id.slice(0, 8)}` : full;
}
