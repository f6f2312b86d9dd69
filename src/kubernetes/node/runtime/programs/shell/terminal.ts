import { editorMark, textsOfMark } from "../../../../../shared/programs/editor-mark";
import { Future } from "../../../../../machine/kernel/future";
import type { Kernel } from "../../../../../machine/kernel/kernel";
import { Signal, type Task } from "../../../../../machine/kernel/task";
import { Pipe } from "../../../../../machine/userland/shell/pipe";
import type { Output } from "./io";

/** A TTY line discipline: echo, line buffering, Ctrl+C, Ctrl+D, and LF to CRLF translation. */
export class Terminal {
  readonly input: Pipe;
  /** Notified by Ctrl+C. */
  readonly interrupts: Signal;
  readonly #emit: Output;
  readonly #kernel: Kernel;
  #line = "";
  /** The pending result of an open editor. */
  #saved: Future<string | undefined> | undefined;

  constructor(kernel: Kernel, emit: Output) {
    this.input = new Pipe(kernel, false);
    this.interrupts = new Signal(kernel);
    this.#emit = emit;
    this.#kernel = kernel;
  }

  /** Handles program output. */
  write(text: string): void {
    this.#emit(text.replace(/\r?\n/g, "\r\n"));
  }

  /** Opens the client's editor. Returns the saved text, or undefined if it was not saved. */
  *edit(name: string, text: string): Task<string | undefined> {
    const saved = (this.#saved = new Future<string | undefined>(this.#kernel));
    this.#emit(
      `${editorMark([name, text])}Only the terminal of Kubarium's page has an editor. Press a key.\r\n`,
    );
    try {
      return yield* saved;
    } finally {
      this.#saved = undefined;
    }
  }

  /** Handles keyboard input. */
  type(keys: string): void {
    const marked = textsOfMark(keys);
    if (this.#saved !== undefined) this.#saved.resolve(marked?.[0]);
    else if (marked === undefined) for (const key of keys) this.#key(key);
  }

  #key(key: string): void {
    switch (key) {
      case "\r":
      case "\n":
        this.#emit("\r\n");
        this.input.write(`${this.#line}\n`);
        this.#line = "";
        break;
      case "\u0003":
        this.#line = "";
        this.#emit("^C\r\n");
        this.interrupts.notify();
        break;
      case "\u0004":
        if (this.#line === "") this.input.end();
        break;
      case "\u007f":
      case "\b":
        if (this.#line === "") break;
        this.#line = this.#line.slice(0, -1);
        this.#emit("\b \b");
        break;
      default:
        // Ignore other control characters, because there is no line editing.
        if (key < " " && key !== "\t") break;
        this.#line += key;
        this.#emit(key);
    }
  }
}
