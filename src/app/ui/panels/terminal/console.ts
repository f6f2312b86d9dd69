/**
 * A workstation terminal: connects the screen, the line editor and the shell in the worker. Outlasts the panel that
 * shows it.
 */
import type { Completion, LineEnd, ShellInput, TerminalEvent } from "../../../worker/protocol/protocol";
import { text } from "../../../i18n/text";
import type { PromptCommand } from "../../core/session/typing";
import { LineEditor, columns, commonPrefix, keysOf, TAB, type LineEvent } from "./line-editor";
import { oneLine } from "./one-line";
import { Placeholders } from "./placeholders";
import { printable } from "./printable";
import { redraw, type DrawnLine } from "./prompt-line";

export interface Screen {
  readonly columns: () => number;
  readonly write: (text: string) => void;
  readonly clear: () => void;
}

/** The console's interface to the shell in the worker. */
export interface ShellConnection {
  readonly run: (line: string, width: number) => Promise<LineEnd>;
  readonly input: (id: string, input: ShellInput) => Promise<unknown>;
  readonly complete: (text: string, width: number) => Promise<Completion>;
  readonly unfinished: (line: string) => Promise<boolean>;
  readonly state: () => Promise<{ readonly cwd: string; readonly history: readonly string[] }>;
}

const DIM = "\u001B[90m";
const BLUE = "\u001B[34m";
const RED = "\u001B[31m";
const YELLOW = "\u001B[33m";
const PLAIN = "\u001B[0m";

/** Control keys handled while a command runs. All others apply only at the prompt. */
const KEYS_WHILE_RUNNING = "\r\n\b\u0003\u0004";

/** A pseudo key that follows the text of an offered command, and moves the cursor to its placeholder. */
const SELECT_PLACEHOLDER = "select placeholder";

const HOME = "/root";
const abbreviateHome = (cwd: string): string =>
  cwd === HOME ? "~" : cwd.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd;

export class Console {
  readonly line = new LineEditor();
  /** Id of the running command; `""` if not known yet (or before `begin`), null at the prompt. */
  #running: string | null = "";
  #cwd = HOME;
  #drawn: DrawnLine = { row: 0 };
  /** Earlier lines of an unfinished command (an open quote, a here-document). */
  #continuedLines: string[] = [];
  /** Keys for the prompt, such as the rest of a multi-line paste, wait while a command runs. */
  #keyQueue: { readonly key: string; readonly forPrompt: boolean }[] = [];
  /** Number of queued keys that the previous command left unread. */
  #unread = 0;
  /** Lines from elsewhere on the page, to run when the prompt is idle. */
  #queuedLines: readonly string[] = [];
  /** Set until the command that was last offered has been entered. */
  #placeholders: Placeholders | undefined;
  #busy = false;
  /** Incremented on rewind, so stale responses are ignored. */
  #epoch = 0;
  /** The last output ended in the middle of a line. */
  #midLine = false;
  /** The last command entered at the prompt, and the last input line sent to it. */
  #lastCommand = "";
  #lastInput = "";
  readonly #screen: Screen;
  readonly #shell: ShellConnection;
  readonly #changed: () => void;

  constructor(screen: Screen, shell: ShellConnection, changed: () => void) {
    this.#screen = screen;
    this.#shell = shell;
    this.#changed = changed;
  }

  get running(): boolean {
    return this.#running !== null && this.#running !== "";
  }

  /** True if nothing is running or partly typed. */
  get idle(): boolean {
    const { text, search } = this.line;
    return this.#running === null && text === "" && search === null && this.#continuedLines.length === 0;
  }

  /** Prints the greeting, loads the history and shows the prompt. */
  async begin(): Promise<void> {
    this.#screen.write(`${DIM}${text.terminal.greeting}${PLAIN}\r\n`);
    await this.#loadShellState();
    this.#running = null;
    this.#prompt();
    void this.#drainKeys();
  }

  /** Handles typed or pasted input. */
  type(data: string): void {
    const keys = keysOf(data.replaceAll("\r\n", "\r"));
    // Ctrl+C must reach the running command, not wait behind queued keys.
    if (data === "\u0003") {
      this.#dropKeys();
      this.#placeholders = undefined;
    }
    const forPrompt = this.#running === null && /\r./.test(data);
    this.#keyQueue.push(...keys.map((key) => ({ key, forPrompt })));
    void this.#drainKeys();
  }

  /** Replaces partly typed input with a command, and leaves it to the user to press Enter. */
  offer(command: PromptCommand): void {
    if (this.#continuedLines.length > 0) this.#erase();
    this.#continuedLines = [];
    this.#placeholders = new Placeholders(command);
    // Ctrl+E and Ctrl+U empty the line. A running command ignores them.
    if (this.running) this.#screen.write("\b \b".repeat(this.line.text.length));
    if (this.running) this.line.reset();
    this.#typeOffered("\u0005\u0015");
    void this.#drainKeys();
  }

  /** Queues the offered command's lines up to its next placeholder. */
  #typeOffered(prefix = ""): void {
    const keys = keysOf(prefix + (this.#placeholders?.takeLines() ?? ""));
    if (keys.length > 0)
      this.#keyQueue.push(...[...keys, SELECT_PLACEHOLDER].map((key) => ({ key, forPrompt: false })));
  }

  /** @returns whether the key was used up for a placeholder */
  #handlePlaceholder(key: string): boolean {
    const { line } = this;
    if (key === SELECT_PLACEHOLDER || this.#placeholders?.blocks(line, key)) {
      const notice = this.#placeholders?.select(line);
      if (notice !== undefined && this.#running === null) this.#insert(YELLOW + notice);
      else if (notice !== undefined) {
        // Input to a running command can be edited only at its end.
        line.moveTo(line.text.length);
        this.#screen.write(`\r\n${YELLOW}${notice}${PLAIN}\r\n${line.text}`);
      }
      return true;
    }
    if (!this.#placeholders?.overwrite(line, key)) return false;
    this.refresh();
    return true;
  }

  /** Enters lines when the prompt is free. @returns whether they wait for a running command */
  enqueueLines(lines: readonly string[]): boolean {
    this.#queuedLines = [...this.#queuedLines, ...lines];
    void this.#drainKeys();
    return this.running;
  }

  /** Handles a command's start and output events from the worker. */
  handleEvent(news: TerminalEvent): void {
    if (news.t === "output") this.print(news.text);
    if (news.t !== "started") return;
    this.#running = news.id;
    this.#changed();
    void this.#drainKeys();
  }

  /** Prints the kubectl equivalent of a stage action. */
  note(line: string): void {
    this.line.addToHistory(line);
    this.#insert(`${DIM}$ ${printable(line)}   ${text.terminal.fromStage}`);
  }

  /** Prints a lesson's command, or complete lines of its output. */
  show(what: "line" | "answer", content: string): void {
    this.#insert((what === "line" ? `${BLUE}$${PLAIN} ` : "") + printable(content));
  }

  /** Writes above the prompt. */
  #insert(rows: string): void {
    if (this.#running === null) this.#erase();
    this.#screen.write(`${rows}${PLAIN}\r\n`);
    if (this.#running === null) this.#draw();
  }

  /** The last command, the last line that it read, and the prompt's directory. */
  get invocation(): Readonly<Record<"command" | "input" | "cwd", string>> {
    return { command: this.#lastCommand, input: this.#lastInput, cwd: this.#cwd };
  }

  /** Sends the editor's result to the command that opened it. */
  submitEdit(id: string, saved: string | null): void {
    void this.#shell.input(id, { kind: "edited", text: saved }).catch(() => {});
  }

  interrupt(): void {
    if (this.#running) void this.#shell.input(this.#running, { kind: "interrupt" }).catch(() => {});
  }

  /**
   * Prints `notice` after a rewind or a change of cluster, and discards the running command and later input. A command
   * that has not started yet runs after the rewind, which it causes itself if it was entered at an earlier time.
   */
  async handleRewind(notice: string): Promise<void> {
    const separator = notice && `${DIM}── ${notice} ──${PLAIN}\r\n`;
    if (this.#running === "") {
      this.#screen.write(separator);
      return this.#loadShellState();
    }
    this.#epoch++;
    const wasRunning = this.#running !== null;
    this.#running = null;
    this.#busy = false;
    this.#dropKeys();
    this.#continuedLines = [];
    if (!wasRunning) this.#erase();
    else if (this.#midLine) this.#screen.write("\r\n");
    this.#midLine = false;
    if (wasRunning) this.line.reset();
    this.#screen.write(separator);
    this.#changed();
    const epoch = this.#epoch;
    await this.#loadShellState();
    // The user may have typed or even entered a command meanwhile.
    if (epoch === this.#epoch) this.refresh();
  }

  /** Erases the screen, the scrollback and partly typed input. */
  clear(): void {
    this.#placeholders = undefined;
    this.line.reset();
    this.#screen.clear();
    this.#drawn = { row: 0 };
    this.refresh();
  }

  /** Redraws the line after the width or the prompt has changed. */
  refresh(): void {
    if (this.#running === null) this.#draw();
  }

  /** If the cluster is replaced meanwhile, its successor's state is loaded next. */
  async #loadShellState(): Promise<void> {
    const state = await this.#shell.state().catch(() => undefined);
    if (!state) return;
    this.#cwd = state.cwd;
    this.line.setHistory(state.history.map(oneLine));
  }

  async #drainKeys(): Promise<void> {
    if (this.#busy) return;
    this.#busy = true;
    const epoch = this.#epoch;
    try {
      while (epoch === this.#epoch) {
        if (this.#keyQueue.length === 0 && this.#running === null) this.#dequeueLine();
        const [next] = this.#keyQueue;
        if (next === undefined || this.#running === "" || (this.#running !== null && next.forPrompt)) return;
        this.#keyQueue.shift();
        this.#unread = Math.max(0, this.#unread - 1);
        if (this.#handlePlaceholder(next.key)) continue;
        await (this.#running === null
          ? this.#atPrompt(next.key)
          : this.#whileRunning(this.#running, next.key));
      }
    } finally {
      if (epoch === this.#epoch) this.#busy = false;
    }
  }

  #dequeueLine(): void {
    const [line, ...others] = this.#queuedLines;
    this.#queuedLines = others;
    if (line !== undefined)
      this.#keyQueue = keysOf(`\u0015${line}\r`).map((key) => ({ key, forPrompt: true }));
  }

  async #atPrompt(key: string): Promise<void> {
    const event = this.line.key(key);
    if (event !== undefined) await this.#handleLineEvent(event);
  }

  async #handleLineEvent(event: LineEvent): Promise<void> {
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
        this.#continuedLines = [];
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
    const whole = [...this.#continuedLines, line].join("\n");
    if (whole.trim() === "") {
      this.#prompt();
      return;
    }
    // From here on there is no prompt to redraw.
    this.#running = "";
    const unfinished = await this.#shell.unfinished(whole).catch(() => false);
    if (unfinished) {
      this.#running = null;
      this.#continuedLines.push(line);
      this.#prompt();
      if (this.#keyQueue.length === 0) this.#typeOffered();
      return;
    }
    this.#placeholders = undefined;
    this.#continuedLines = [];
    this.#lastCommand = oneLine(whole);
    this.#lastInput = "";
    this.line.addToHistory(this.#lastCommand);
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
    this.#shell.run(line, this.#screen.columns()).then(
      ({ cwd, unread }) => {
        if (epoch !== this.#epoch) return;
        this.#cwd = cwd;
        this.#onExit(unread);
      },
      (error: unknown) => {
        if (epoch !== this.#epoch) return;
        this.#screen.write(
          `${RED}${printable(error instanceof Error ? error.message : String(error))}${PLAIN}\r\n`,
        );
        this.#onExit([]);
      },
    );
  }

  /** As in a real terminal, input that the command did not read goes to the prompt. */
  #onExit(unread: readonly string[]): void {
    this.#running = null;
    const typed = [...unread, this.line.text].join("\r");
    this.line.reset();
    this.#unread = 0;
    this.#unread = this.#putBack(typed);
    if (this.#midLine) this.#screen.write("\r\n");
    this.#midLine = false;
    this.#prompt();
    this.#changed();
    void this.#drainKeys();
  }

  #dropKeys(): void {
    this.#keyQueue = [];
    this.#unread = 0;
  }

  /** Inserts text for the prompt ahead of the queued keys. @returns the number of keys */
  #putBack(typed: string): number {
    const keys = keysOf(typed);
    this.#keyQueue.splice(this.#unread, 0, ...keys.map((key) => ({ key, forPrompt: true })));
    return keys.length;
  }

  /** Input to a running command is line-buffered. */
  async #whileRunning(id: string, pressed: string): Promise<void> {
    const key = pressed === "\t" ? TAB : pressed;
    if (key < " " && key !== TAB && !KEYS_WHILE_RUNNING.includes(key)) return;
    const before = this.line.text;
    // Ctrl+D flushes pending text, and means EOF only on an empty line.
    const event = this.line.key(key === "\u0004" && before !== "" ? "\r" : key);
    if (event?.t === "interrupt") {
      this.line.reset();
      this.#screen.write("^C\r\n");
      this.#midLine = false;
      await this.#shell.input(id, { kind: "interrupt", key: true }).catch(() => {});
    } else if (event?.t === "end") await this.#shell.input(id, { kind: "end" }).catch(() => {});
    else if (event?.t === "line") {
      this.#screen.write("\r\n");
      this.#midLine = false;
      this.#lastInput = event.line || this.#lastInput;
      const epoch = this.#epoch;
      await this.#shell.input(id, { kind: "text", text: event.line }).catch(() => {
        // The command exited before the input arrived.
        if (epoch === this.#epoch) this.#putBack(`${event.line}\r`);
      });
    } else if (event?.t === "changed" && this.line.text !== before) {
      this.#screen.write(this.line.text.length < before.length ? "\b \b" : key === TAB ? " " : key);
      this.#midLine = true;
    }
  }

  print(output: string): void {
    if (output === "") return;
    this.#screen.write(printable(output));
    this.#midLine = !output.endsWith("\n") && !output.endsWith("\u001B[3J");
  }

  async #complete(): Promise<void> {
    const { line } = this;
    const before = [...this.#continuedLines, line.text.slice(0, line.cursor)].join("\n");
    const epoch = this.#epoch;
    // A failed completion, such as before the cluster exists, offers nothing.
    const offer = await this.#shell.complete(before, this.#screen.columns()).catch(() => undefined);
    if (epoch !== this.#epoch || offer === undefined || offer.values.length === 0) return;
    const { prefix, values, noSpace, quote } = offer;
    const start = commonPrefix(values);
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
    if (this.#continuedLines.length > 0) return { prompt: `${DIM}> ${PLAIN}`, length: 2 };
    const where = abbreviateHome(this.#cwd);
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
