import type { Cluster } from "../cluster/cluster";
import type { ClusterConfig } from "../cluster/commands";
import { SECOND } from "../kernel/time";
import type { ShellInput } from "../terminal/terminal";
import { ClusterHarness } from "./cluster-harness";

/** Columns of the terminal. */
const WIDTH = 160;

/** A terminal of the page, without the page: lines are typed, and what they print is read. */
export class PageTerminal {
  static #lines = 0;
  readonly #cluster: Cluster;
  readonly #session: string;

  constructor(cluster: Cluster, session: string) {
    this.#cluster = cluster;
    this.#session = session;
  }

  /** Types a line, or several that belong together; it has begun when this returns. */
  type(line: string): TypedLine {
    const id = `line-${++PageTerminal.#lines}`;
    const typed = new TypedLine(this.#cluster, id);
    const begun = this.#cluster.apply({ type: "shell", id, session: this.#session, line, width: WIDTH });
    if (!begun.ok) throw new Error(begun.error);
    return typed;
  }
}

/** A line that was typed: what it printed so far, and how it ended. */
export class TypedLine {
  out = "";
  err = "";
  /** Both, as they stand on the screen. */
  screen = "";
  /** Undefined while it runs. */
  code: number | undefined;
  /** What the line has opened in the editor and waits for. */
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

  /** Whether it has ended, or reads what is typed. */
  get waits(): boolean {
    return this.#cluster.machines.terminals.state(this.#id) !== "running";
  }

  /** Lets time pass until something is so, for so many seconds at most. @returns whether it is so */
  until(holds: () => boolean, seconds: number): boolean {
    const { kernel } = this.#cluster;
    const end = kernel.now + seconds * SECOND;
    while (!holds()) {
      if ((kernel.nextTime() ?? end) >= end) return false;
      kernel.step();
    }
    return true;
  }

  /** Gives it something, as the page's terminal shows it; nothing happens when it has ended meanwhile. */
  input(input: ShellInput): void {
    if (this.code !== undefined) return;
    if (input.kind === "text") this.screen += `${input.text}\n`;
    if (input.kind === "interrupt") this.screen += "^C\n";
    this.#cluster.apply({ type: "shell-input", id: this.#id, input });
  }

  /** Waits for its end, and stops it with Ctrl+C after so many seconds. @returns whether it ended by itself */
  finish(seconds: number): boolean {
    const ended = (): boolean => this.code !== undefined;
    if (this.until(ended, seconds)) return true;
    this.input({ kind: "interrupt" });
    this.until(ended, 60);
    return false;
  }
}

/** A small, empty cluster. @returns what types a line at its terminal, and gives what that has printed */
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
