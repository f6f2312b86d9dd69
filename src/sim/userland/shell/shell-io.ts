import type { Signal, Task } from "../../kernel/task";
import type { Micros } from "../../kernel/time";
import type { CompoundCommand } from "../../shell/script";
import type { ShellArray } from "./arrays";
import type { Means } from "../process/busy";
import type { ShellErrorKind } from "../text/dialect";
import type { Folders } from "../filesystem/files";
import type { ObjectRef, ProgramIo } from "../io";
import type { Pipe } from "./pipe";
import type { Child, Group } from "../process/signals";
import type { Descriptors, Streams } from "./streams";
import type { Screen, System } from "../system";
import type { ModelGapKind } from "../../kernel/model-gap";

/** What nobody waits for. */
export interface Job {
  readonly number: number;
  readonly text: string;
  readonly child: Child;
}

/** What a shell remembers between its lines. Programs of the shell itself (`cd`, `export`, …) change it. */
export interface ShellState {
  readonly variables: Map<string, string>;
  readonly arrays: Map<string, ShellArray>;
  readonly exported: Set<string>;
  /** `declare` attributes: `r` read-only, `i` integer, `l` lowercase, `u` uppercase. */
  readonly marks: Map<string, string>;
  readonly aliases: Map<string, string>;
  readonly functions: Map<string, CompoundCommand>;
  /** Functions that each bash has which this one starts. */
  readonly exportedFunctions: Set<string>;
  /** What is to be done on a signal, or at the end (`EXIT`). */
  readonly traps: Map<string, string>;
  /** `e`, `u`, `x` and the like, and `pipefail`. */
  readonly options: Set<string>;
  readonly history: string[];
  /** `$0`: its own name, or the script's. Empty: no shell, but who starts a program without one. */
  readonly name: string;
  /** Is it bash, and no simpler shell? */
  readonly isBash: boolean;
  args: readonly string[];
  jobs: readonly Job[];
  /** `$!` */
  lastJob: number | undefined;
  /** What `exec` has opened beyond 2. */
  descriptors?: Descriptors | undefined;
  /** When `SECONDS` was 0, once somebody has set it. */
  secondZero?: number;
  cwd: string;
  /** Exit code of the last pipeline. */
  status: number;
  /** Is it a shell that somebody has logged into over the network? Then `exit` ends it. */
  readonly login: boolean;
}

/** How a part of a script is left: of `break` and `continue`, how many loops. */
export interface Departure {
  readonly kind: "break" | "continue" | "return" | "exit";
  readonly levels: number;
}

/** What the shells of a line, or of a script, have in common. */
export interface Place {
  readonly system: System;
  /** Their own process: subshells are threads of it. */
  readonly process: ProgramIo["process"];
  /** `$$` */
  readonly pid: number;
  readonly begun: Micros;
  readonly group: Group;
  readonly screen: Screen;
  /** Signals awaiting their traps. `arrived` wakes waiters. */
  readonly signals: { readonly pending: string[]; readonly arrived: Signal };
  /** True for interactive shells, whose errors omit line numbers. */
  readonly typed: boolean;
}

/** What a program is run with beside its arguments. */
export interface RunOptions {
  /** What it reads; absent: what we read. */
  readonly stdin?: string;
  /** Variables for it alone. */
  readonly env?: ReadonlyMap<string, string>;
  /** Nothing of our own environment. */
  readonly bare?: boolean;
  /** A function of that name does not count. */
  readonly noFunction?: boolean;
  /** Called when the program, or any program that it runs, starts. */
  readonly started?: ((child: Child) => void) | undefined;
}

/** Extends the interface of external programs (kubectl) for Unix tools. */
export interface ShellIo extends ProgramIo, Means {
  /** The name that it was called by. */
  readonly name: string;
  readonly files: Folders;
  readonly input: Pipe;
  /** The file that standard output goes to, if it is one. */
  readonly outFile?: string | undefined;
  readonly state: ShellState;
  readonly place: Place;
  /** Itself, for whom signals may be; undefined for what is part of the shell. */
  readonly child: Child | undefined;
  /** Columns of the terminal. */
  readonly width: number;
  /** Writes for a program that it has started: that one ends if nobody reads. @returns whether anybody does */
  readonly passOn: Streams["out"];
  /** What can be read by a descriptor; undefined: it is not open for that. */
  inputAt(fd: number): Pipe | undefined;
  /** Is there a program of this name? */
  known(name: string): "program" | "builtin" | "function" | undefined;
  names(): readonly string[];
  /** Prints an error in this system's dialect and returns the exit code. */
  complain(problem: string, code?: number): number;
  /** Reports something that may exist in reality and has no model. A file's name may be relative. */
  reportGap(kind: ModelGapKind, subject: string): void;
  /** Prints a builtin's error about `what`. */
  trouble(trouble: ShellErrorKind, what: string, why: string): number;
  /** For what is part of the shell: leaves the script, a function or loops. @returns false when there is none */
  leave(departure: Departure): boolean;
  /**
   * For what is part of the shell: a variable of the function that runs.
   * @returns whether it was none of it yet; undefined: none runs
   */
  keepLocal(name: string): boolean | undefined;
  /** Runs a program or a part of the shell; its output goes where ours goes. */
  run(words: readonly string[], options?: RunOptions): Task<number>;
  /** Runs a whole command line in a shell of its own; its output goes where ours goes. */
  runLine(line: string): Task<number>;
  /** Runs a command line, and gives what it writes. */
  output(line: string): Task<string>;
  /** For what is part of the shell: runs lines as if they stood here; `isFile`: `return` leaves them. */
  runHere(text: string, isFile?: boolean): Task<number>;
  /** Accounts for long work, one step per character examined, so that Ctrl+C can interrupt it. */
  work(steps: number): Task;
  /** Installs a handler for Ctrl+C, which then no longer terminates the program. */
  onInterrupt(handler: () => void): void;
  /** Writes a line with what it is about. */
  row(text: string, ref: ObjectRef | undefined): void;
}

export type ShellProgram = (io: ShellIo) => Task<number>;
