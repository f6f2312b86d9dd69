/** The shell and programs for machines and containers, shared by all clusters. */
import { Lazy } from "../../shared/lazy";
import type { Result } from "../../shared/result";
import type { Interpreter } from "./shell/interpreter";
import type { ShellProgram } from "./shell/shell-io";

export interface Programs {
  /** Runs scripts. */
  readonly Interpreter: typeof Interpreter;
  /** Shell builtins. */
  readonly builtins: ReadonlyMap<string, ShellProgram>;
  /** Tools for both machines and containers. */
  readonly tools: ReadonlyMap<string, ShellProgram>;
  /** Programs available only on the workstation and cluster machines. */
  readonly programs: ReadonlyMap<string, ShellProgram>;
  /** The YAML parser and encoder, which are also large enough to load lazily. */
  readonly yaml: {
    readonly read: (text: string) => Result<unknown, string>;
    readonly write: (value: unknown) => string;
  };
}

export const programs = new Lazy<Programs>("the shell and its programs");

/** Administration tools available only on cluster machines. */
export const machinePrograms = new Lazy<ReadonlyMap<string, ShellProgram>>("the programs of machines");

/** Less common tools used in exercises, available on all machines. */
export const workshopPrograms = new Lazy<ReadonlyMap<string, ShellProgram>>("gzip, git and their like");
