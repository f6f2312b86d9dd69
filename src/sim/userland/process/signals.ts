import { Future } from "../../kernel/future";
import type { Kernel } from "../../kernel/kernel";
import type { Process } from "../../kernel/process";
import type { Thread } from "../../kernel/thread";
import { Effort } from "./effort";

/** Exit code of what Ctrl+C ended. */
export const INTERRUPTED = 130;
/** Exit code of what wrote to a pipe that nobody reads. */
export const BROKEN_PIPE = 141;

const NUMBERS: Readonly<Record<string, number>> = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  ABRT: 6,
  KILL: 9,
  USR1: 10,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
  CHLD: 17,
  CONT: 18,
  STOP: 19,
  TSTP: 20,
  WINCH: 28,
};
/** Signals ignored unless handled. `sendSignal` implements stopping. */
const IGNORED: ReadonlySet<string> = new Set(["CHLD", "CONT", "WINCH", "STOP", "TSTP"]);

/** Normalizes `9`, `KILL`, `SIGKILL` and `kill` to one name. `0` tests whether a process exists. */
export function signalName(text: string): string | undefined {
  const name = text.toUpperCase().replace(/^SIG/, "");
  if (name === "0" || name === "EXIT" || NUMBERS[name] !== undefined) return name;
  return Object.keys(NUMBERS).find((known) => String(NUMBERS[known]) === name);
}

export interface ChildFacts {
  readonly pid: number;
  readonly command: string;
  /** Who runs it, if not whoever looks. */
  readonly user?: string;
  /** The process of its machine whose main program it is; absent: it is a part of another's. */
  readonly process?: Process;
  /** Makes it end from outside; need not settle `done`. */
  readonly end: (code: number) => void;
  /** A container's PID 1 receives only the signals that it handles. */
  readonly isInit?: boolean;
  /** Who passes signals on to it in their own time. */
  readonly relay?: (signal: string) => boolean;
}

/** A program that a shell has started, or a job of its own. */
export class Child {
  readonly pid: number;
  readonly command: string;
  readonly user: string | undefined;
  readonly process: Process | undefined;
  /** What runs it, if it is a part of another's process. */
  thread: Thread | undefined;
  /** Its exit code. */
  readonly done: Future<number>;
  /** What it does about a signal; false: it does not care. */
  onSignal: ((signal: string) => boolean) | undefined;
  /** What it does about the key Ctrl+C, before that becomes a signal; false: it does not care. */
  onKey: (() => boolean) | undefined;
  readonly #facts: ChildFacts;

  constructor(kernel: Kernel, facts: ChildFacts) {
    this.pid = facts.pid;
    this.command = facts.command;
    this.user = facts.user;
    this.process = facts.process;
    this.done = new Future(kernel);
    this.#facts = facts;
  }

  get isInit(): boolean {
    return this.#facts.isInit === true;
  }

  signal(name: string): void {
    if (this.done.settled || name === "0" || this.#facts.relay?.(name) === true) return;
    this.receiveSignal(name);
  }

  /** Does what it does about a signal. */
  receiveSignal(name: string): void {
    if ((name !== "KILL" && this.onSignal?.(name) === true) || IGNORED.has(name)) return;
    if (!this.isInit) this.#facts.end(128 + (NUMBERS[name] ?? 0));
  }
}

/** What Ctrl+C ends together: a line and all that it runs, or a job in the background. */
export class Group {
  readonly running = new Set<Child>();
  /** Settles when it is ended from outside. */
  readonly ended: Future<void>;
  /** Scripts that run scripts. */
  depth = 0;
  /** Of a job: its number among the processes. */
  pid: number | undefined;
  /** What is done by it at one instant. */
  readonly effort: Effort;

  constructor(kernel: Kernel) {
    this.ended = new Future(kernel);
    this.effort = new Effort(kernel);
  }

  /** Nothing more of it runs. */
  get interrupted(): boolean {
    return this.ended.settled;
  }

  /** Ctrl+C: for the program that takes care of it, or the end. */
  interrupt(isKey = false): void {
    for (const child of this.running)
      if ((isKey && child.onKey?.() === true) || child.onSignal?.("INT") === true) return;
    this.end("INT");
  }

  end(signal = "HUP"): void {
    this.ended.resolve();
    for (const child of [...this.running]) child.signal(signal);
  }
}
