import type { Future } from "../../../machine/kernel/future";
import type { Host } from "../../../machine/kernel/host";
import type { Program } from "../../../machine/kernel/process";
import type { Micros } from "../../../machine/kernel/time";
import type { Folders } from "../../../machine/userland/filesystem/files";
import type { Pipe } from "../../../machine/userland/shell/pipe";
import type { ContainerConfig, RunAs, SandboxConfig } from "./cri/types";
import type { Terminal } from "./programs/shell/terminal";

/** The environment of a program running in a container. */
export interface ContainerContext {
  readonly host: Host;
  readonly sandbox: SandboxConfig;
  /** The current config, which changes on resize. */
  readonly container: ContainerConfig;
  /** The pod IP, or the host IP with hostNetwork. */
  readonly ip: string;
  /** True for the main process, false for an exec. */
  readonly isMain: boolean;
  /** True for `kubectl exec`, as opposed to a probe or a hook. */
  readonly isSession?: boolean;
  /** The main process's command line. */
  readonly commandLine: string;
  /** The file system, accessed with the container user's permissions. */
  readonly files: Folders;
  readonly user: RunAs;
  /** Settles when the program receives SIGTERM or the image's stop signal. */
  readonly term: Future<void>;
  /** For a program that a shell has forked: the main process's context, which alone gets the container's signal. */
  readonly forkedFrom?: ContainerContext;
  /** The standard input of its main program. */
  readonly input: Pipe;
  /** Undefined without a TTY. */
  readonly terminal: Terminal | undefined;
  /** Writes to stdout. Complete lines are logged. */
  readonly write: (text: string) => void;
  /** Writes to the container log. Pass a function to format the line lazily. */
  readonly log: (text: string | (() => string)) => void;
}

/** Creates a container's main program. */
export type ImageProgram = (context: ContainerContext) => Program;

/** How a program reacts to the stop signal. */
export type StopAction =
  /** The program handles `term` itself. */
  | { readonly kind: "handled" }
  /** The program exits after a delay. */
  | { readonly kind: "ends"; readonly after: Micros; readonly code: number };
