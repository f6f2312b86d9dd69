/**
 * A workstation terminal: connects the screen, the line editor and the shell in the worker. Outlasts the panel that
 * shows it.
 */
import type { Completion, LineEnd, ShellInput, TerminalNews } from "../../worker/protocol/protocol";
import { text } from "../i18n/text";
import { LineEditor, columns, commonStart, keysOf, TAB, type LineEvent } from "./line-editor";
import { oneLine } from "./one-line";
import { printable } from "./printable";
import { redraw, type Drawn } from "./prompt-line";

export interface Screen {
  readonly columns: () => number;
  readonly write: (text: string) => void;
  readonly clear: () => void;
}

/** The console's interface to the shell in the worker. */
export interface Wire {
  readonly run: (line: string, width: number) => Promise<LineEnd>;
  readonly input: (id: string, input: ShellInput) => Promise<unknown>;
  readonly complete: (text: string, width: number) => Promise<Completion>;
  readonly unfinished: (line: string) => Promise<boolean>;
  readonly state: () => Promise<{ readonly cwd: string; readonly history: readonly string[] }>;
}

const DIM = "\u001B[90m";
const BLUE = "\u001B[34m";
const RED = "\u001B[31m";
const PLAIN = "\u001B[0m";

/** Control keys handled while a command runs. All others apply only at the prompt. */
const WHILE_RUNNING = "\r\n\b\u0003\u0004";

const HOME = "/root";
const shortened = (cwd: string): string =>
  cwd === HOME ? "~" : cwd.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd;

export class Console {
  readonly line = new LineEditor();
  /** Id of the running command; `""` if not known yet (or before `begin`), null at the prompt. */
  #running: string | null = "";
  #cwd = HOME;
  #drawn: Drawn = { row: 0 };
  /** Earlier lines of an unfinished command (an open quote, a here-document). */
  #above: string[] = [];
  /** Keys for the prompt, such as the rest of a multi-line paste, wait while a command runs. */
  #waiting: { readonly key: string; readonly forPrompt: boolean }[] = [];
  /** Number of queued keys that the previous command left unread. */
  #unread = 0;
  /** Lines from elsewhere on the page, to run when the prompt is idle. */
  #later: readonly string[] = [];
  #busy = false;
  /** Incremented on rewind, so stale responses are ignored. */
  #epoch = 0;
  /** The last output ended in the middle of a line. */
  #midLine = false;
  /** The last command entered at the prompt, and the last input line sent to it. */
  #entered = "";
  #given = "";
  readonly #screen: Screen;
  readonly #wire: Wire;
  readonly #changed: () => void;

  constructor(screen: Screen, wire: Wire, changed: () => void) {
    this.#screen = screen;
    this.#wire = wire;
    this.#changed = changed;
  }

  get running(): boolean {
    return this.#running !== null && this.#running !== "";
  }

  /** True if nothing is running or partly typed. */
  get idle(): boolean {
    const { text, search } = this.line;
    return this.#running === null && text === "" && search === null && this.#above.length === 0;
  }

  /** Prints the greeting, loads the history and shows the prompt. */
  async begin(): Promise<void> {
    this.#screen.write(`${DIM}${text.terminal.greeting}${PLAIN}\r\n`);
    await this.#learn();
    this.#running = null;
    this.#prompt();
    void this.#work();
  }

  /** Handles typed or pasted input. */
  type(data: string): void {
    const keys = keysOf(data.replaceAll("\r\n", "\r"));
    // Ctrl+C must reach the running command, not wait behind queued keys.
    if (data === "\u0003") this.#dropKeys();
    const forPrompt = this.#running === null && /\r./.test(data);
    this.#waiting.push(...keys.map((key) => ({ key, forPrompt })));
    void this.#work();
  }

  /** Enters lines when the prompt is free. @returns whether they wait for a running command */
  enterLater(lines: readonly string[]): boolean {
    this.#later = [...this.#later, ...lines];
    void this.#work();
    return this.running;
  }

  /** Handles a command's start and output events from the worker. */
  hear(news: TerminalNews): void {
    if (news.t === "output") this.#print(news.text);
    if (news.t !== "started") return;
    this.#running = news.id;
    this.#changed();
    void this.#work();
  }

  /** Prints the kubectl equivalent of a stage action. */
  note(line: string): void {
    this.line.remember(line);
    this.#insert(`${DIM}$ ${printable(line)}   ${text.terminal.fromStage}`);
  }

  /** Prints a lesson's command, or complete lines of its output. */
  show(what: "line" | "answer", said: string): void {
    this.#insert((what === "line" ? `${BLUE}$${PLAIN} ` : "") + printable(said));
  }

  /** Writes above the prompt. */
  #insert(rows: string): void {
    if (this.#running === null) this.#erase();
    this.#screen.write(`${rows}${PLAIN}\r\n`);
    if (this.#running === null) this.#draw();
  }

  /**
   * @returns a getter for the line that repeats the current operation: the last input of a shell in a pod or on a
   * machine while that shell runs, otherwise the last command
   */
  again(): () => string {
    const [running, entered, given] = [this.#running, this.#entered, this.#given];
    return () => (this.#running === running && given !== "" ? given : entered);
  }

  /** Sends the editor's result to the command that opened it. */
  edited(id: string, saved: string | null): void {
    void this.#wire.input(id, { kind: "edited", text: saved }).catch(() => {});
  }

  interrupt(): void {
    if (this.#running) void this.#wire.input(this.#running, { kind: "interrupt" }).catch(() => {});
  }

  /** Discards the running command and later input after a rewind or a change of cluster, and prints `notice`. */
  async rewound(word: string): Promise<void> {
    this.#epoch++;
    const wasRunning = this.#running !== null;
    this.#running = null;
    this.#busy = false;
    this.#dropKeys();
    this.#above = [];
    if (!wasRunning) this.#erase();
    else if (this.#midLine) this.#screen.write("\r\n");
    this.#midLine = false;
    if (wasRunning) this.line.reset();
    this.#screen.write(`${DIM}── ${word} ──${PLAIN}\r\n`);
    this.#changed();
    const epoch = this.#epoch;
    await this.#learn();
    // The user may have typed or even entered a command meanwhile.
    if (epoch === this.#epoch) this.refresh();
  }

  /** Redraws the line after the width or the prompt has changed. */
  refresh(): void {
    if (this.#running === null) this.#draw();
  }

  async #learn(): Promise<void> {
    const { cwd, history } = await this.#wire.state();
    this.#cwd = cwd;
    this.line.setHistory(history.map(oneLine));
  }

  async #work(): Promise<void> {
    if (this.#busy) return;
    this.#busy = true;
    const epoch = this.#epoch;
    try {
      while (epoch === this.#epoch) {
        if (this.#waiting.length === 0 && this.#running === null) this.#takeLater();
        const [next] = this.#waiting;
        if (next === undefined || this.#running === "" || (this.#running !== null && next.forPrompt)) return;
        this.#waiting.shift();
        this.#unread = Math.max(0, this.#unread - 1);
        await (this.#running === null
          ? this.#atPrompt(next.key)
          : this.#whileRunning(this.#running, next.key));
      }
    } finally {
      if (epoch === this.#epoch) this.#busy = false;
    }
  }

  #takeLater(): void {
    const [line, ...others] = this.#later;
    this.#later = others;
    if (line !== undefined)
      this.#waiting = keysOf(`\u0015${line}\r`).map((key) => ({ key, forPrompt: true }));
  }

  async #atPrompt(key: string): Promise<void> {
    const event = this.line.key(key);
    if (event !== undefined) await this.#follow(event);
  }

  async #follow(event: LineEvent): Promise<void> {
    switch (event.t) {
      case "changed":
        this.#draw();
        return;
      case "line":
        await this.#enter(event.line);
        return;
      case "complete":
        await this.#complete();
        return;
      case "interrupt":
        this.line.moveTo(this.line.text.length);
        this.#draw();
        this.#screen.write("^C\r\n");
        this.line.reset();
        this.#above = [];
        this.#prompt();
        return;
      case "end":
        this.#screen.write(`\r\n${DIM}${text.terminal.stays}${PLAIN}\r\n`);
        this.#prompt();
        return;
      case "clear":
        this.#screen.clear();
        this.#drawn = { row: 0 };
        this.#draw();
    }
  }

  async #enter(line: string): Promise<void> {
    this.#finishLine(line);
    const whole = [...this.#above, line].join("\n");
    if (whole.trim() === "") {
      this.#prompt();
      return;
    }
    const epoch = this.#epoch;
    // From here on there is no prompt to redraw.
    this.#running = "";
    const unfinished = await this.#wire.unfinished(whole).catch(() => false);
    if (epoch !== this.#epoch) return;
    if (unfinished) {
      this.#running = null;
      this.#above.push(line);
      this.#prompt();
      return;
    }
    this.#above = [];
    this.#entered = oneLine(whole);
    this.#given = "";
    this.line.remember(this.#entered);
    this.#run(whole);
  }

  /** Draws the line a last time, with the cursor at its end, and goes below it. */
  #finishLine(line: string): void {
    const { prompt, length } = this.#promptText();
    const { write } = redraw(this.#drawn, prompt, length, line, line.length, this.#screen.columns());
    this.#screen.write(`${write}\r\n`);
    this.#drawn = { row: 0 };
  }

  #run(line: string): void {
    this.#midLine = false;
    const epoch = this.#epoch;
    this.#wire.run(line, this.#screen.columns()).then(
      ({ cwd, unread }) => {
        if (epoch !== this.#epoch) return;
        this.#cwd = cwd;
        this.#ended(unread);
      },
      (error: unknown) => {
        if (epoch !== this.#epoch) return;
        this.#screen.write(
          `${RED}${printable(error instanceof Error ? error.message : String(error))}${PLAIN}\r\n`,
        );
        this.#ended([]);
      },
    );
  }

  /** As in a real terminal, input that the command did not read goes to the prompt. */
  #ended(unread: readonly string[]): void {
    this.#running = null;
    const typed = [...unread, this.line.text].join("\r");
    this.line.reset();
    this.#unread = 0;
    this.#unread = this.#putBack(typed);
    if (this.#midLine) this.#screen.write("\r\n");
    this.#midLine = false;
    this.#prompt();
    this.#changed();
    void this.#work();
  }

  #dropKeys(): void {
    this.#waiting = [];
    this.#unread = 0;
  }

  /** Inserts text for the prompt ahead of the queued keys. @returns the number of keys */
  #putBack(typed: string): number {
    const keys = keysOf(typed);
    this.#waiting.splice(this.#unread, 0, ...keys.map((key) => ({ key, forPrompt: true })));
    return keys.length;
  }

  /** Input to a running command is line-buffered. */
  async #whileRunning(id: string, pressed: string): Promise<void> {
    const key = pressed === "\t" ? TAB : pressed;
    if (key < " " && key !== TAB && !WHILE_RUNNING.includes(key)) return;
    const before = this.line.text;
    // Ctrl+D flushes pending text, and means EOF only on an empty line.
    const event = this.line.key(key === "\u0004" && before !== "" ? "\r" : key);
    if (event?.t === "interrupt") {
      this.line.reset();
      this.#screen.write("^C\r\n");
      this.#midLine = false;
      await this.#wire.input(id, { kind: "interrupt", key: true }).catch(() => {});
    } else if (event?.t === "end") await this.#wire.input(id, { kind: "end" }).catch(() => {});
    else if (event?.t === "line") {
      this.#screen.write("\r\n");
      this.#midLine = false;
      this.#given = event.line || this.#given;
      const epoch = this.#epoch;
      await this.#wire.input(id, { kind: "text", text: event.line }).catch(() => {
        // The command exited before the input arrived.
        if (epoch === this.#epoch) this.#putBack(`${event.line}\r`);
      });
    } else if (event?.t === "changed" && this.line.text !== before) {
      this.#screen.write(this.line.text.length < before.length ? "\b \b" : key === TAB ? " " : key);
      this.#midLine = true;
    }
  }

  #print(output: string): void {
    if (output === "") return;
    this.#screen.write(printable(output));
    this.#midLine = !output.endsWith("\n") && !output.endsWith("\u001B[3J");
  }

  async #complete(): Promise<void> {
    const { line } = this;
    const before = [...this.#above, line.text.slice(0, line.cursor)].join("\n");
    const epoch = this.#epoch;
    // A failed completion, such as before the cluster exists, offers nothing.
    const offer = await this.#wire.complete(before, this.#screen.columns()).catch(() => undefined);
    if (epoch !== this.#epoch || offer === undefined || offer.values.length === 0) return;
    const { prefix, values, noSpace, quote } = offer;
    const start = commonStart(values);
    if (start.length > prefix.length) {
      const added = start.slice(prefix.length);
      line.insert(quote === "" ? added.replace(/[ '"\\$&|;()<>*?]/g, "\\$&") : added);
    }
    const done = values.length === 1 && !noSpace && !start.endsWith("/") && !/[=:]$/.test(start);
    if (done) line.insert(`${quote} `);
    if (values.length > 1 && start.length <= prefix.length) this.#list(values);
    this.#draw();
  }

  /** Lists completions below the line. Paths show only their last segment. */
  #list(values: readonly string[]): void {
    const paths = values.every((v) => v.includes("/"));
    const names = paths ? values.map((v) => v.slice(v.replace(/\/$/, "").lastIndexOf("/") + 1)) : values;
    this.line.moveTo(this.line.cursor);
    this.#finishLine(this.line.text);
    const shown = names.slice(0, 200);
    for (const row of columns(shown, this.#screen.columns()))
      this.#screen.write(`${DIM}${printable(row)}${PLAIN}\r\n`);
    if (names.length > shown.length)
      this.#screen.write(`${DIM}${text.terminal.more(names.length - shown.length)}${PLAIN}\r\n`);
  }

  #promptText(): { readonly prompt: string; readonly length: number } {
    if (this.#above.length > 0) return { prompt: `${DIM}> ${PLAIN}`, length: 2 };
    const where = shortened(this.#cwd);
    return { prompt: `${DIM}${where}${PLAIN} ${BLUE}$${PLAIN} `, length: where.length + 3 };
  }

  #prompt(): void {
    this.#drawn = { row: 0 };
    this.#draw();
  }

  #draw(): void {
    const { line } = this;
    const width = this.#screen.columns();
    const search = line.search === null ? null : text.terminal.search(line.search.wanted);
    const { prompt, length } =
      search === null ? this.#promptText() : { prompt: `${DIM}${search}${PLAIN}`, length: search.length };
    const shown = search === null ? line.text : line.found;
    const { write, drawn } = redraw(
      this.#drawn,
      prompt,
      length,
      shown,
      search === null ? line.cursor : shown.length,
      width,
    );
    this.#screen.write(write);
    this.#drawn = drawn;
  }

  /** Takes the line off the screen, to write above it. */
  #erase(): void {
    const up = this.#drawn.row > 0 ? `\u001B[${this.#drawn.row}A` : "";
    this.#screen.write(`${up}\r\u001B[J`);
    this.#drawn = { row: 0 };
  }
}
