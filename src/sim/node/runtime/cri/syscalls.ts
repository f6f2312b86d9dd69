/** Publishes the system calls of containers to tracers on the same machine. */
import type { Host } from "../../../kernel/host";
import type { ContainerConfig, SandboxConfig } from "./types";

export interface Syscall {
  /** Program start, file open, or any other call. */
  readonly kind: "start" | "read" | "write" | "call";
  /** Of a call: its name, and its arguments if it is not about a file. */
  readonly call?: string | undefined;
  readonly args?: string;
  /** Of a start: the command line. */
  readonly command?: string;
  /** Of a start: is it over by now? */
  readonly isOver?: () => boolean;
  /** Of a start: does somebody sit before it? */
  readonly tty?: boolean;
  /** Of a file. */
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

/** @returns how to stop watching */
export function watchSyscalls(host: Host, watcher: Watcher): () => void {
  const all = watchers.get(host) ?? new Set();
  watchers.set(host, all);
  all.add(watcher);
  return () => void all.delete(watcher);
}
