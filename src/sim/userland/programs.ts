/** The shell and programs for machines and containers, shared by all clusters. */
import { Lazy } from "../../shared/lazy";
import type { Result } from "../../shared/result";
import type { Interpreter } from "./shell/interpreter";
import type { ShellProgram } from "./shell/shell-io";

export interface Programs {
  /** Runs scripts. */
  readonly Interpreter: typeof Interpreter;
  /** What the shell does itself. */
  readonly builtins: ReadonlyMap<string, ShellProgram>;
  /** What any system can have. */
  readonly tools: ReadonlyMap<string, ShellProgram>;
  /** What only workstations and machines have. */
  readonly programs: ReadonlyMap<string, ShellProgram>;
  /** Reading and writing YAML, which is large too. */
  readonly yaml: {
    readonly read: (text: string) => Result<unknown, string>;
    readonly write: (value: unknown) => string;
  };
}

export const programs = new Lazy<Programs>("the shell and its programs");

/** What only machines of a cluster have: those who look after them want it. */
export const machinePrograms = new Lazy<ReadonlyMap<string, ShellProgram>>("the programs of machines");

/** What exercises call now and then on any machine. */
export const workshopPrograms = new Lazy<ReadonlyMap<string, ShellProgram>>("gzip, git and their like");
