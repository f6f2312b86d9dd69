import type { Process } from "../kernel/process";
import type { Folders } from "./filesystem/files";

export interface InputObserver {
  onVariable(name: string, isSet: boolean): void;
  /** Called when a program that is not a builtin starts. The returned function receives its exit code. */
  onProgram(words: readonly string[]): (code: number) => void;
  /** Returns an equivalent file system that records reads. */
  watchFiles(files: Folders): Folders;
}

/** Observers of the input that the shells inside a process use. They must not influence the run. */
export const inputObservers = new WeakMap<Process, InputObserver>();
