import { SECOND } from "../../machine/kernel/time";
import { PageTerminal, type TypedLine } from "./page-terminal";
import type { ClusterHarness } from "./cluster-harness";

/** Test driver that types commands into the page's terminal and reads their output. */
export class Operator {
  readonly #world: ClusterHarness;
  readonly #terminal: PageTerminal;

  constructor(world: ClusterHarness) {
    this.#world = world;
    this.#terminal = new PageTerminal(world.cluster, "operator");
  }

  /** Runs a command line to completion. */
  type(line: string, seconds = 120): TypedLine {
    const typed = this.#terminal.type(line);
    if (!typed.finish(seconds)) throw new Error(`it does not end: ${line}\n${typed.screen}`);
    return typed;
  }

  /** Reruns a command line every second until its output contains `text`. */
  until(line: string, text: string, seconds = 300): string {
    const end = this.#world.now + seconds * SECOND;
    for (;;) {
      const { screen } = this.type(line);
      if (screen.includes(text)) return screen;
      if (this.#world.now > end)
        throw new Error(`not within ${seconds} s: "${text}" from ${line}\n${screen}`);
      this.#world.run(SECOND);
    }
  }

  /** Applies a manifest. */
  apply(text: string): void {
    this.#world.do({ type: "write-file", path: "/root/given.yaml", text });
    const typed = this.type("kubectl apply -f given.yaml");
    if (typed.code !== 0) throw new Error(typed.screen);
  }
}
