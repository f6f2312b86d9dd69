import type { Command } from "../../shell/script";
import type { ShellArray } from "./arrays";
import type { Departure } from "./shell-io";

/** The previous values of variables shadowed by a function's locals. */
export type Shadowed = Map<
  string,
  {
    readonly value: string | undefined;
    readonly array: ShellArray | undefined;
    readonly marks: string | undefined;
  }
>;

/** The execution state of a shell or subshell. */
export interface Frame {
  /** The number of enclosing loops. */
  loops: number;
  /** A pending `break`, `continue`, `return` or `exit`, which skips the remaining commands. */
  leaving: Departure | undefined;
  /** The number of enclosing conditions, in which `set -e` is suppressed. */
  tested: number;
  /** The shadowed variables of each function on the call stack. */
  readonly locals: Shadowed[];
  /** The last command of `sh -c`, which replaces the shell as if it began with `exec`. */
  last?: Command | undefined;
  /** The current line number. */
  line: number;
}
