import type { Process } from "../../../kernel/process";
import type { Task } from "../../../kernel/task";
import { ProgramFile, type Folders } from "../../../userland/filesystem/files";
import type { Input } from "../../../userland/io";
import type { Names } from "../../../userland/network/resolver";
import type { ContainerContext } from "../container-context";
import type { Output } from "./shell/io";

/** How a program of an image is called: by a container's start, a shell in it, or somebody who execs. */
export interface Call {
  readonly process: Process;
  readonly context: ContainerContext;
  /** Its own name and its arguments. */
  readonly words: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  /** The folder that it is called in. */
  readonly cwd: string;
  readonly files: Folders;
  readonly input: Input;
  /** Does somebody read at a terminal what it writes? */
  readonly isTerminal: boolean;
  readonly out: Output;
  readonly err: Output;
  /** Runs another program of the image; its exit code. */
  readonly run: (words: readonly string[]) => Task<number>;
}

/** A program of an image, as code: gives its exit code. */
export type Executable = (call: Call) => Task<number>;

/** A program that runs wherever its file is taken. */
export class PortableProgram extends ProgramFile {
  readonly run: Executable;

  constructor(run: Executable) {
    super();
    this.run = run;
  }
}

/** Where a program looks names up. */
export const namesOf = ({ files, context }: Call): Names => ({
  hosts: () => files.read("/etc/hosts"),
  dns: context.sandbox.dns,
});
