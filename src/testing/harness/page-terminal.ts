import type { Cluster } from "../../cluster/cluster";
import type { ClusterConfig } from "../../cluster/commands";
import { SECOND } from "../../machine/kernel/time";
import type { ShellInput } from "../../tools/terminal/terminal";
import { ClusterHarness } from "./cluster-harness";

/** Columns of the terminal. */
const WIDTH = 160;

/** A headless version of the page's terminal, which runs command lines and captures their output. */
export class PageTerminal {
  static #lines = 0;
  readonly #cluster: Cluster;
  readonly #session: string;

  constructor(cluster: Cluster, session: string) {
    this.#cluster = cluster;
    this.#session = session;
  }

  /** Starts a command, which may span several lines, without waiting for it to finish. */
  type(line: string): TypedLine {
    const id = `line-${++PageTerminal.#lines}`;
    const typed = new TypedLine(this.#cluster, id);
    const begun = this.#cluster.apply({ type: "shell", id, session: this.#session, line, width: WIDTH });
    if (!begun.ok) throw new Error(begun.error);
    return typed;
  }
}

/** A started command line, with its output so far and its exit code. */
export class TypedLine {
  out = "";
  err = "";
  /** Stdout and stderr, interleaved. */
  screen = "";
  /** The exit code; undefined while the command is running. */
  code: number | undefined;
  /** The text that the command has opened in the editor. */
  edited: string | undefined;
  readonly #cluster: Cluster;
  readonly #id: string;

  constructor(cluster: Cluster, id: string) {
    this.#cluster = cluster;
    this.#id = id;
    cluster.machines.terminals.listen(id, {
      output: (stream, text) => {
        this.screen += text;
        if (stream === "out") this.out += text;
        else this.err += text;
      },
      edit: (_name, text) => void (this.edited = text),
      exit: (code) => void (this.code = code),
    });
  }

  /** True if the command has exited or is waiting for input. */
  get waits(): boolean {
    return this.#cluster.machines.terminals.state(this.#id) !== "running";
  }

  /** Advances time until the condition holds or `seconds` have passed. @returns whether it holds */
  until(holds: () => boolean, seconds: number): boolean {
    const { kernel } = this.#cluster;
    const end = kernel.now + seconds * SECOND;
    while (!holds()) {
      if ((kernel.nextTime() ?? end) >= end) return false;
      kernel.step();
    }
    return true;
  }

  /** Sends input and echoes it like the page's terminal. Does nothing if the command has exited. */
  input(input: ShellInput): void {
    if (this.code !== undefined) return;
    if (input.kind === "text") this.screen += `${input.text}\n`;
    if (input.kind === "interrupt") this.screen += "^C\n";
    this.#cluster.apply({ type: "shell-input", id: this.#id, input });
  }

  /** Waits for the command to exit, and sends Ctrl+C after `seconds`. @returns false on timeout */
  finish(seconds: number): boolean {
    const ended = (): boolean => this.code !== undefined;
    if (this.until(ended, seconds)) return true;
    this.input({ kind: "interrupt" });
    this.until(ended, 60);
    return false;
  }
}

/** Boots a small cluster without a workload. @returns a function that runs a command line and returns its output */
export function smallTerminal(config: Partial<ClusterConfig> = {}): (line: string) => string {
  const world = new ClusterHarness({ masters: 1, workers: 2, workload: "none", ...config });
  world.run(40 * SECOND);
  const terminal = new PageTerminal(world.cluster, "test");
  return (line) => {
    const typed = terminal.type(line);
    typed.finish(400);
    return typed.out + typed.err;
  };
}
