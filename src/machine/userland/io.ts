/**
 * The only interface between the shell and workstation programs (kubectl, etcdctl, `grep`). Each program runs as its
 * own process on the workstation, which Ctrl+C kills.
 */
import type { KubectlEvent } from "../../shared/contracts/kubectl-event";
import type { RequestFailure } from "../../shared/contracts/request-failure";
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { Files } from "./filesystem/files";

/** The object that an output line refers to, which the stage can highlight. */
export interface ObjectRef {
  /** API group; `""` for core. */
  readonly group: string;
  /** The plural resource name, such as `pods`. */
  readonly resource: string;
  /** `""` for cluster-scoped kinds. */
  readonly namespace: string;
  readonly name: string;
}

/** A failed file operation, with an OS error message such as `Read-only file system`. */
export class FileError extends Error {
  readonly path: string;

  constructor(path: string, why: string) {
    super(why);
    this.path = path;
  }
}

/** Standard input from a pipe, a redirection or the keyboard. */
export interface Input {
  /** False if the input is the keyboard. */
  readonly piped: boolean;
  /** The next line without its newline; undefined at the end. */
  line(): Task<string | undefined>;
  /** Reads all remaining input. */
  rest(): Task<string>;
}

/** The server's response (status such as `404 Not Found`), or an error in Go's wording. */
export type Download = ({ readonly status: string; readonly body: string } | { readonly problem: string }) & {
  /** Advice for a user who requested something that the simulation lacks. */
  readonly hint?: string | undefined;
};

export interface ProgramIo {
  /** The program's process, which provides its clock and connections. */
  readonly process: Process;
  /** Arguments without the program's own name. */
  readonly args: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  /** Absolute path of the working folder. */
  readonly cwd: string;
  readonly files: Files;
  readonly input: Input;
  /** Whether standard output is the terminal rather than a pipe or a file. */
  readonly isTerminal: boolean;
  /** Writes to standard output. `ref` identifies the object that the line describes. */
  out(text: string, ref?: ObjectRef): void;
  /** Writes to standard error. */
  err(text: string): void;
  /**
   * Opens the editor and returns the saved text, or undefined if it was closed without saving.
   * @param editor the user's preferred editor command
   */
  edit(name: string, text: string, editor?: string): Task<string | undefined>;
  /** Downloads a URL, following redirects. */
  download(url: string): Task<Download>;
  /** Resolves a hostname, or returns undefined on failure. If this is absent, all lookups fail. */
  readonly resolve?: (name: string) => Task<string | undefined>;
  /** Called for each failed API request. */
  readonly onRequestFailed?: ((failure: RequestFailure) => void) | undefined;
  /** Called when kubectl starts, and after each of its API requests. It must not influence the run. */
  readonly onKubectlEvent?: ((event: KubectlEvent) => void) | undefined;
  /** The program's own process handle. `onKey` returns true if it handled Ctrl+C. */
  readonly child?: { onKey: (() => boolean) | undefined } | undefined;
}

/** A program's entry point, which returns its exit code. */
export type WorkstationProgram = (io: ProgramIo) => Task<number>;
