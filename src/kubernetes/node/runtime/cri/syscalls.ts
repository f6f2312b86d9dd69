/** Publishes the system calls of containers to tracers on the same machine. */
import type { Host } from "../../../../machine/kernel/host";
import type { ContainerConfig, SandboxConfig } from "./types";

export interface Syscall {
  /** Program start, file open, or any other call. */
  readonly kind: "start" | "read" | "write" | "call";
  /** For `call`: the syscall name, and the arguments of non-file calls. */
  readonly call?: string | undefined;
  readonly args?: string;
  /** For `start`: the command line. */
  readonly command?: string;
  /** For `start`: whether the process has exited. */
  readonly isOver?: () => boolean;
  /** For `start`: whether the process has a TTY. */
  readonly tty?: boolean;
  /** The path, for file operations. */
  readonly path?: string;
  readonly sandbox: SandboxConfig;
  readonly container: ContainerConfig;
  readonly uid: number;
}

type Watcher = (syscall: Syscall) => void;

const watchers = new WeakMap<Host, Set<Watcher>>();

/** Notifies watchers. Most machines have none, so the event is built lazily. */
export function reportSyscall(host: Host, syscall: () => Syscall): void {
  const all = watchers.get(host);
  if (all === undefined || all.size === 0) return;
  const event = syscall();
  for (const watcher of all) watcher(event);
}

/** Subscribes to a host's syscalls, and returns an unsubscribe function. */
export function watchSyscalls(host: Host, watcher: Watcher): () => void {
  const all = watchers.get(host) ?? new Set();
  watchers.set(host, all);
  all.add(watcher);
  return () => void all.delete(watcher);
}
