import type { Future } from "../../kernel/future";
import type { Host } from "../../kernel/host";
import type { Program } from "../../kernel/process";
import type { Micros } from "../../kernel/time";
import type { Folders } from "../../userland/filesystem/files";
import type { Pipe } from "../../userland/shell/pipe";
import type { ContainerConfig, RunAs, SandboxConfig } from "./cri/types";
import type { Terminal } from "./programs/shell/terminal";

/** What a program inside a container knows of the world it was put in. */
export interface ContainerContext {
  readonly host: Host;
  readonly sandbox: SandboxConfig;
  /** As it is now: its resources can change. */
  readonly container: ContainerConfig;
  /** Its address: the pod's, or the host's. */
  readonly ip: string;
  /** Is it seen by the main program, or by what somebody execs? */
  readonly isMain: boolean;
  /** True for `kubectl exec`, as opposed to a probe or a hook. */
  readonly isSession?: boolean;
  /** What its main program was started with. */
  readonly commandLine: string;
  /** Its files, as the user sees them whom it runs as. */
  readonly files: Folders;
  readonly user: RunAs;
  /** Settles when the container receives SIGTERM or the image's stop signal. */
  readonly term: Future<void>;
  /** The standard input of its main program. */
  readonly input: Pipe;
  /** undefined: it has none. */
  readonly terminal: Terminal | undefined;
  /** Writes text to its standard output: what has a whole line goes into the log. */
  readonly write: (text: string) => void;
  /** Writes to the container's log: lines, or how one reads when somebody looks at it. */
  readonly log: (text: string | (() => string)) => void;
}

/** Makes the main program of a container: what an image is, seen from the host. */
export type ImageProgram = (context: ContainerContext) => Program;

/** What the stop signal does to a program that does not take care of it itself. */
export type StopAction =
  /** It takes care of it: `term` is all that it gets. */
  | { readonly kind: "handled" }
  /** It ends, after a moment. */
  | { readonly kind: "ends"; readonly after: Micros; readonly code: number };
