import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { endless } from "../filesystem/endless";
import { filled, type Pipe, type Row } from "../shell/pipe";
import type { ShellIo } from "../shell/shell-io";
import { absence } from "../shell/streams";

/** Limit on the input that a program retains. */
const MAX_BUFFERED_CHARS = 16_000_000;

/** Read error messages of specific GNU tools. The others print only the file name. */
const CANNOT: Readonly<Record<string, (name: string) => string>> = {
  head: (name) => `cannot open '${name}' for reading`,
  tail: (name) => `cannot open '${name}' for reading`,
  sort: (name) => `cannot read: ${name}`,
  sed: (name) => `can't read ${name}`,
};

/** Reads a file argument, or prints an error. */
export function readNamed(io: ShellIo, name: string): string | undefined {
  const path = resolvePath(io.cwd, name);
  const text = path === "/dev/null" ? "" : io.files.read(path);
  if (text === undefined)
    missingFile(io, path, `${CANNOT[io.name]?.(name) ?? name}: ${absence(io.files, path)}`);
  return text;
}

/** Opens a file argument (`-` is stdin), or prints an error. */
export function opened(io: ShellIo, name: string): Pipe | undefined {
  const path = resolvePath(io.cwd, name);
  if (name === "-" || path === "/dev/stdin") return io.input;
  const { process } = io;
  const device = endless(process.kernel, path, process.host.name);
  if (device !== undefined) return Object.assign(device, { means: io });
  const text = readNamed(io, name);
  return text === undefined ? undefined : filled(process.kernel, text);
}

/** Reads lines from each file in turn, or from standard input if there are no files. */
export class Lines {
  /** Whether any file could not be read. */
  failed = false;
  /** The name of the current file. */
  name = "-";
  /** The line number in the current file. */
  number = 0;
  readonly #io: ShellIo;
  readonly #names: readonly string[];
  readonly #end: string;
  #next = 0;
  #input: Pipe | undefined;
  /** Buffered records for a custom terminator, in reverse order. */
  #parts: Row[] = [];

  /** @param end the line terminator */
  constructor(io: ShellIo, names: readonly string[], end = "\n") {
    this.#io = io;
    this.#names = names.length === 0 ? ["-"] : names;
    this.#end = end;
  }

  *#row(input: Pipe): Task<Row | undefined> {
    if (this.#end === "\n") return yield* input.row();
    if (this.#parts.length === 0) this.#parts = rowsIn(yield* input.rest(), this.#end).reverse();
    return this.#parts.pop();
  }

  *next(): Task<Row | undefined> {
    for (;;) {
      const row = this.#input === undefined ? undefined : yield* this.#row(this.#input);
      if (row !== undefined) {
        this.number++;
        return row;
      }
      const name = this.#names[this.#next++];
      if (name === undefined) return undefined;
      this.name = name;
      this.number = 0;
      this.#input = opened(this.#io, name);
      this.failed ||= this.#input === undefined;
    }
  }

  /** Reads all remaining lines, up to the buffer limit. */
  *all(): Task<Row[]> {
    const rows: Row[] = [];
    let size = 0;
    for (;;) {
      const row = yield* this.next();
      if (row === undefined) return rows;
      rows.push(row);
      size += row.text.length + 1;
      if (size > MAX_BUFFERED_CHARS) yield* (this.#input ?? this.#io.input).overflow(size);
    }
  }
}

/** Splits text at the line terminator. */
export function rowsIn(text: string, end = "\n"): Row[] {
  const parts = text.split(end);
  const last = parts.pop() ?? "";
  const rows = parts.map((part): Row => ({ text: part, ref: undefined, whole: true }));
  return last === "" ? rows : [...rows, { text: last, ref: undefined, whole: false }];
}

/** Prints an error prefixed with the program's name, and returns the exit code. */
export const reportToolError = (io: ShellIo, problem: string, code = 1): number =>
  io.printError(`${io.name}: ${problem}`, code);

/** Like `reportToolError`, for input that the real program may accept. */
export function unsupported(io: ShellIo, problem: string, code = 1): number {
  io.reportGap("feature", `${io.name}: ${problem}`);
  return reportToolError(io, problem, code);
}

/** Like `reportToolError`, for a file that the real system may have. */
export function missingFile(io: ShellIo, name: string, problem: string, code = 1): number {
  io.reportGap("file", name);
  return reportToolError(io, problem, code);
}

/** Reports that an operation is not simulated. */
export const notSimulated = (io: ShellIo, change: string, code = 1): number =>
  unsupported(io, `${change} is not simulated in Kubarium`, code);

/** Writes a row, with a trailing newline only if it had one. */
export function emit(io: ShellIo, row: Row): void {
  if (row.whole) io.row(row.text, row.ref);
  else io.out(row.text, row.ref);
}

/** Joins rows back into the original text. */
export const textOf = (rows: readonly Row[]): string =>
  rows.map((row) => (row.whole ? `${row.text}\n` : row.text)).join("");
