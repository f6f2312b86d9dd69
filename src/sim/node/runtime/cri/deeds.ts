/** What programs in containers do, for who watches them on their machine, as Falco does by the system's calls. */
import type { Host } from "../../../kernel/host";
import type { ContainerConfig, SandboxConfig } from "./types";

export interface Deed {
  /** A program is started; a file is opened; the kernel is asked for something else. */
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

type Watcher = (deed: Deed) => void;

const watchers = new WeakMap<Host, Set<Watcher>>();

/** Tells who watches; nobody does on most machines. */
export function tellOf(host: Host, deed: () => Deed): void {
  const all = watchers.get(host);
  if (all === undefined || all.size === 0) return;
  const told = deed();
  for (const watcher of all) watcher(told);
}

/** @returns how to stop watching */
export function watchDeeds(host: Host, watcher: Watcher): () => void {
  const all = watchers.get(host) ?? new Set();
  watchers.set(host, all);
  all.add(watcher);
  return () => void all.delete(watcher);
}
