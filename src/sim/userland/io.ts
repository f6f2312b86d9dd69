/**
 * The only interface between the shell and workstation programs (kubectl, etcdctl, `grep`). Each program runs as its
 * own process on the workstation, which Ctrl+C kills.
 */
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { Files } from "./filesystem/files";

/** An object that a line of output is about, for the stage to light up. */
export interface ObjectRef {
  /** API group; `""` for core. */
  readonly group: string;
  /** Plural, e.g. `pods`. */
  readonly resource: string;
  /** `""` for cluster-scoped kinds. */
  readonly namespace: string;
  readonly name: string;
}

/** Something cannot be done to a file: the system's own words, as `Read-only file system`. */
export class FileError extends Error {
  readonly path: string;

  constructor(path: string, why: string) {
    super(why);
    this.path = path;
  }
}

/** What comes in from a pipe, a redirection or the keyboard. */
export interface Input {
  /** False: the keyboard, nothing is piped in. */
  readonly piped: boolean;
  /** The next line without its newline; undefined at the end. */
  line(): Task<string | undefined>;
  /** All that is left. */
  rest(): Task<string>;
}

/** The server's response (status such as `404 Not Found`), or an error in Go's wording. */
export type Download = ({ readonly status: string; readonly body: string } | { readonly problem: string }) & {
  /** Advice for a user who requested something that the simulation lacks. */
  readonly hint?: string | undefined;
};

export interface ProgramIo {
  /** The process that runs it: its clock, its connections. */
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
  /** Writes to standard output; `ref`: what this text, a line, is about. */
  out(text: string, ref?: ObjectRef): void;
  /** Writes to standard error. */
  err(text: string): void;
  /**
   * Opens the editor on a text; gives the text as saved, undefined when it was closed unsaved.
   * @param editor the command that somebody wants for that
   */
  edit(name: string, text: string, editor?: string): Task<string | undefined>;
  /** Fetches a text, as `curl -L` does. */
  download(url: string): Task<Download>;
  /** The address of a name; undefined: it has none. Where this is absent, no name has one. */
  readonly resolve?: (name: string) => Task<string | undefined>;
  /** The program's own process handle. `onKey` returns true if it handled Ctrl+C. */
  readonly child?: { onKey: (() => boolean) | undefined } | undefined;
}

/** A program: runs to its exit code. */
export type WorkstationProgram = (io: ProgramIo) => Task<number>;
