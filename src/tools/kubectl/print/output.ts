/** Writes aligned rows to stdout, each with a reference to its object. */
import type { ObjectRef } from "../../../machine/userland/io";
import type { Context } from "../context";
import { Tabwriter, type TabwriterOptions } from "./tabwriter";

export class RowOutput {
  readonly #out: Pick<Context, "out">;
  readonly #writer: Tabwriter;
  #refs: (ObjectRef | undefined)[] = [];
  #written = 0;
  #separate = false;

  constructor(out: Pick<Context, "out">, options: Partial<TabwriterOptions> = {}) {
    this.#out = out;
    this.#writer = new Tabwriter(options);
  }

  /** The number of lines written. */
  get written(): number {
    return this.#written;
  }

  row(cells: readonly string[], ref?: ObjectRef): void {
    this.#writer.write(`${cells.join("\t")}\n`);
    this.#refs.push(ref);
  }

  /** Inserts a blank line before the next output. */
  separate(): void {
    this.#separate = true;
  }

  flush(): void {
    const text = this.#writer.flush();
    const refs = this.#refs;
    this.#refs = [];
    if (text === "") return;
    if (this.#separate) this.#out.out("\n");
    this.#separate = false;
    const lines = text.split("\n");
    lines.pop();
    for (const [i, line] of lines.entries()) this.#out.out(`${line}\n`, refs[i]);
    this.#written += lines.length;
  }

  /** Resets the column widths. */
  forget(): void {
    this.#writer.forget();
  }
}
