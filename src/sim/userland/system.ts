import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { Dialect } from "./text/dialect";
import type { Folders } from "./filesystem/files";
import type { ObjectRef } from "./io";
import type { Pipe } from "./shell/pipe";
import type { Names } from "./network/resolver";
import type { ShellProgram } from "./shell/shell-io";
import type { Child } from "./process/signals";

/** What shells and programs run on: a machine, or a container. */
export interface System {
  readonly hostname: string;
  readonly address: string;
  /** Of a container: the address of the machine that it runs on. */
  readonly machine?: string;
  /** The kernel that its sandbox plays, in place of the machine's. */
  readonly guestKernel?: { readonly release: string; readonly log: readonly string[] } | undefined;
  /** True for a probe, a hook or `kubectl exec`, as opposed to a container's main program. */
  readonly isExec?: boolean;
  /** True in a container, except for `kubectl exec` and a main program with standard input. */
  readonly isUnattended?: boolean;
  /** May a container do what only the machine's own root may? */
  readonly isPrivileged?: boolean;
  /** Of a container: the millicores that it can have. */
  readonly mostCpu?: () => number;
  /** Its programs take more memory, or give some back. Absent: nobody counts. */
  readonly hold?: (bytes: number) => void;
  readonly user: {
    readonly name: string;
    readonly uid: number;
    readonly gid: number;
    readonly groups: readonly number[];
  };
  readonly files: Folders;
  readonly dialect: Dialect;
  /** Where its programs lie, for `which`. */
  readonly folder: string;
  /** What its bash knows from the start. */
  readonly aliases: ReadonlyMap<string, string>;
  /** The program of this name, or the one that lies at a path. */
  find(name: string, path?: string): ShellProgram | undefined;
  known(): readonly string[];
  /** Where a program is that is not here, for who types its name. */
  elsewhere?(name: string): string | undefined;
  /** Starts a program, as a process of its own or as good as one. */
  start(words: readonly string[], program: (process: Process, child: Child) => Task<number>): Child;
  /** A number for a job that is more than one program. */
  newPid(): number;
  /** From now on such a job is among those that run here. */
  readonly adopt?: (job: Child) => void;
  /** What runs here, and can be sent signals. */
  readonly processes: readonly Child[];
  /** What it knows of the names of others. */
  readonly names: Names;
  /** Reports non-file system calls to tracers. */
  readonly tell?: (call: string, args: string) => void;
  /** Where the first process writes (`/proc/1/fd/1`). */
  readonly console?: (text: string) => void;
}

/** The terminal that a line was typed into. */
export interface Screen {
  readonly width: number;
  /** Does a person sit before it? */
  readonly tty: boolean;
  out(text: string, ref?: ObjectRef): void;
  err(text: string): void;
  /** Opens the editor; the text as saved, undefined when it was closed unsaved. */
  edit(name: string, text: string): Task<string | undefined>;
  /** Opens a page in the browser. Only the workstation has one. */
  readonly browse?: (url: string) => void;
  readonly keyboard: Pipe;
}
