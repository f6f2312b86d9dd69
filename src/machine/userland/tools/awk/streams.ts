import { resolvePath } from "../../../../shared/text/path";
import type { Task } from "../../../kernel/task";
import { filled, type Pipe, type Row } from "../../shell/pipe";
import type { ShellIo } from "../../shell/shell-io";
import { opened, rowsIn } from "../inputs";
import { AwkError, read, type Memory } from "./memory";
import { numberOf } from "./values";

/** Manages an awk program's input and redirected output. */
export class Streams {
  readonly #io: ShellIo;
  readonly #memory: Memory;
  /** Open input files and commands, keyed by name. */
  readonly #inputs = new Map<string, Pipe | undefined>();
  readonly #files = new Map<string, string>();
  /** Buffered input for each piped command, sent when it is closed. */
  readonly #commands = new Map<string, string>();
  /** The index of the next ARGV entry. */
  #next = 1;
  #hasRead = false;
  #input: Pipe | undefined;
  /** Buffered records for a custom RS, in reverse order. */
  #records: Row[] | undefined;

  constructor(io: ShellIo, memory: Memory) {
    this.#io = io;
    this.#memory = memory;
  }

  /** Reads the next input record. Assignment arguments such as `FS=:` are applied when they are reached. */
  *record(): Task<Row | undefined> {
    for (;;) {
      const row = this.#input === undefined ? undefined : yield* this.#row(this.#input);
      if (row !== undefined) return row;
      const name = this.#argument();
      if (name === undefined) return undefined;
      this.#memory.set("FILENAME", name === "-" ? "" : name);
      this.#memory.set("FNR", 0);
      this.#records = undefined;
      const path = resolvePath(this.#io.cwd, name);
      if (name !== "-" && !path.startsWith("/dev/") && !this.#io.files.isFile(path))
        throw new AwkError(`cannot open "${name}" (No such file or directory)`);
      this.#input = opened(this.#io, name);
    }
  }

  /** Returns the next input file, or standard input if there are no file arguments. */
  #argument(): string | undefined {
    const memory = this.#memory;
    const list = memory.list("ARGV");
    while (this.#next < numberOf(memory.cell("ARGC").value)) {
      const value = list.get(String(this.#next++));
      const text = value === undefined ? "" : typeof value === "object" ? value.text : String(value);
      const [, name, assigned = ""] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? [];
      if (name !== undefined) memory.set(name, read(assigned));
      else if (text !== "") {
        this.#hasRead = true;
        return text;
      }
    }
    if (this.#hasRead) return undefined;
    this.#hasRead = true;
    return "-";
  }

  *#row(input: Pipe): Task<Row | undefined> {
    const end = this.#memory.text("RS");
    if (end === "\n" && this.#records === undefined) return yield* input.row();
    this.#records ??= this.#cut(yield* input.rest(), end).reverse();
    return this.#records.pop();
  }

  #cut(text: string, end: string): Row[] {
    if (end.length === 1) return rowsIn(text, end);
    // An empty RS splits records at blank lines.
    const parts =
      end === "" ? text.replace(/^\n+|\n+$/g, "").split(/\n\n+/) : this.#memory.partsAt(text, end);
    return parts.map((part) => ({ text: part, ref: undefined, whole: true }));
  }

  /** Reads a line from a file or command. Returns 0 at EOF, or -1 if it cannot be opened. */
  *line(kind: "<" | "|", name: string): Task<string | number> {
    const key = kind + name;
    if (!this.#inputs.has(key)) {
      const { files, cwd, process } = this.#io;
      const path = resolvePath(cwd, name);
      const isThere = kind === "|" || name === "-" || path.startsWith("/dev/") || files.isFile(path);
      const text = kind === "|" ? yield* this.#io.output(name) : undefined;
      this.#inputs.set(
        key,
        !isThere ? undefined : text === undefined ? opened(this.#io, name) : filled(process.kernel, text),
      );
    }
    const input = this.#inputs.get(key);
    if (input === undefined) return -1;
    return (yield* input.row())?.text ?? 0;
  }

  write(kind: ">" | ">>" | "|", name: string, text: string): void {
    const { files, cwd, err, out } = this.#io;
    if (kind === "|") this.#commands.set(name, (this.#commands.get(name) ?? "") + text);
    else if (name === "/dev/stderr") err(text);
    else if (name === "/dev/stdout") out(text);
    else {
      const path = resolvePath(cwd, name);
      const before = this.#files.get(name) ?? (kind === ">>" ? (files.read(path) ?? "") : "");
      this.#files.set(name, before + text);
      files.write(path, before + text);
    }
  }

  /** Closes a file or command so that it can be reopened. An output command then runs with its buffered input. */
  *close(name: string): Task<number> {
    const wasOpen =
      this.#inputs.delete(`<${name}`) || this.#inputs.delete(`|${name}`) || this.#files.delete(name);
    const text = this.#commands.get(name);
    if (text === undefined) return wasOpen ? 0 : -1;
    this.#commands.delete(name);
    return yield* this.#io.run(["sh", "-c", name], { stdin: text });
  }

  *closeAll(): Task {
    for (const name of [...this.#commands.keys()]) yield* this.close(name);
  }
}
