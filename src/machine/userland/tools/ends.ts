/** cat, head, tail and tac. Lines keep their object references. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { isEndless } from "../filesystem/endless";
import { pour } from "../filesystem/large-files";
import type { Pipe, Row } from "../shell/pipe";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { emit, Lines, reportToolError, opened, textOf, unsupported } from "./inputs";
import { options, type Options } from "./options";

/** The polling interval for `tail -f`. */
const FOLLOW = SECOND;

/** Control characters other than tab and newline. */
// oxlint-disable-next-line no-control-regex -- matching control characters is intended
const UNSEEN = /[\0-\u0008\u000B-\u001F]/g;

const CAT = { "show-all": "A", number: "n", "number-nonblank": "b", "squeeze-blank": "s", "show-ends": "E" };

function* cat(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "nbsAETvetu", long: { ...CAT, "show-tabs": "T" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const has = (letters: string): boolean => Array.from(letters).some((letter) => opts.has(letter));
  const numbered = has("nb");
  if (!has("nbsAETvet")) return yield* copy(io, opts.rest);
  let [count, empty] = [0, 0];
  const lines = new Lines(io, opts.rest);
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    empty = row.text === "" ? empty + 1 : 0;
    if (opts.has("s") && empty > 1) continue;
    let { text } = row;
    if (has("ATt")) text = text.replaceAll("\t", "^I");
    if (has("Avet")) text = text.replace(UNSEEN, (c) => `^${String.fromCharCode(c.charCodeAt(0) + 64)}`);
    if (has("AEe") && row.whole) text += "$";
    if (numbered && !(opts.has("b") && row.text === "")) text = `${String(++count).padStart(6)}\t${text}`;
    emit(io, { ...row, text });
  }
  return lines.failed ? 1 : 0;
}

function* copy(io: ShellIo, names: readonly string[]): Task<number> {
  let code = 0;
  for (const name of names.length === 0 ? ["-"] : names) {
    if (isEndless(name)) yield* pour(io, Infinity);
    const input = opened(io, name);
    if (input === undefined) code = 1;
    else
      for (let piece = yield* input.some(); piece !== undefined; piece = yield* input.some())
        io.out(piece.text, piece.ref);
  }
  return code;
}

const SUFFIXES: Readonly<Record<string, number>> = {
  "": 1,
  b: 512,
  K: 1024,
  k: 1024,
  kB: 1000,
  M: 1_048_576,
  MB: 1_000_000,
  G: 1_073_741_824,
};

/** Parses the line or byte count, or returns an error message. */
function countOf(
  opts: Options,
): { readonly count: number; readonly sign: string; readonly bytes: boolean } | string {
  const bytes = opts.value("c") !== undefined;
  const text = opts.value("c") ?? opts.value("n") ?? "10";
  const [, sign = "", digits = "", suffix = ""] = /^([-+]?)(\d+)(\w*)$/.exec(text) ?? [];
  const unit = SUFFIXES[suffix];
  if (digits === "" || unit === undefined) return `invalid number of ${bytes ? "bytes" : "lines"}: '${text}'`;
  return { count: Number(digits) * unit, sign, bytes };
}

const LONG = { lines: "n", bytes: "c", quiet: "q", silent: "q", verbose: "v" };

/** Returns a printer for the `==> NAME <==` headers used with multiple files. */
function headings(io: ShellIo, opts: Options): (name: string) => void {
  const wanted = opts.has("v") || (opts.rest.length > 1 && !opts.has("q"));
  let first = true;
  return (name) => {
    if (wanted) io.out(`${first ? "" : "\n"}==> ${name === "-" ? "standard input" : name} <==\n`);
    first = false;
  };
}

function* head(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "qvz", values: "nc", long: LONG, number: "n" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const requested = countOf(opts);
  if (typeof requested === "string") return reportToolError(io, requested);
  const title = headings(io, opts);
  let failed = false;
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const input = opened(io, name);
    failed ||= input === undefined;
    if (input === undefined) continue;
    title(name);
    if (requested.bytes && isEndless(name) && (yield* pour(io, requested.count))) continue;
    yield* requested.bytes ? firstBytes(io, input, requested) : firstLines(io, input, requested);
  }
  return failed ? 1 : 0;
}

/** Exits once it has enough lines, which breaks the writer's pipe. */
function* firstLines(io: ShellIo, input: Pipe, { count, sign }: { count: number; sign: string }): Task {
  const held: Row[] = [];
  for (let n = 0; sign === "-" || n < count; n++) {
    const row = yield* input.row();
    if (row === undefined) return;
    held.push(row);
    if (sign !== "-" || held.length > count) emit(io, held.shift() as Row);
  }
}

function* firstBytes(io: ShellIo, input: Pipe, { count, sign }: { count: number; sign: string }): Task {
  if (sign === "-") {
    const text = yield* input.rest();
    io.out(text.slice(0, Math.max(0, text.length - count)));
    return;
  }
  for (let left = count; left > 0;) {
    const piece = yield* input.some();
    if (piece === undefined) return;
    io.out(piece.text.slice(0, left), piece.ref);
    left -= piece.text.length;
  }
}

function* tail(io: ShellIo): Task<number> {
  const long = { ...LONG, follow: "f", retry: "F" };
  // Support the legacy `tail +2` syntax.
  const args = /^\+\d+$/.test(io.args[0] ?? "") ? ["-n", ...io.args] : io.args;
  const opts = options(args, { flags: "qfFvz", values: "ncs", long, number: "n" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const requested = countOf(opts);
  if (typeof requested === "string") return reportToolError(io, requested);
  const { count, sign, bytes } = requested;
  const title = headings(io, opts);
  const read: string[] = [];
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const input = opened(io, name);
    if (input === undefined) continue;
    title(name);
    read.push(name);
    if (bytes) {
      const text = yield* input.rest();
      io.out(text.slice(sign === "+" ? count - 1 : Math.max(0, text.length - count)));
    } else if (sign === "+") {
      for (let n = 1, row = yield* input.row(); row !== undefined; n++, row = yield* input.row())
        if (n >= count) emit(io, row);
    } else for (const row of yield* lastRows(input, count)) emit(io, row);
  }
  const names = opts.has("F") ? opts.rest : read.filter((name) => name !== "-");
  if ((opts.has("f") || opts.has("F")) && names.length > 0) return yield* follow(io, names);
  return read.length < opts.rest.length ? 1 : 0;
}

function* lastRows(input: Pipe, count: number): Task<readonly Row[]> {
  let rows: Row[] = [];
  for (;;) {
    const row = yield* input.row();
    if (row === undefined) return count === 0 ? [] : rows.slice(-count);
    rows.push(row);
    if (rows.length > 2 * count + 100) rows = count === 0 ? [] : rows.slice(-count);
  }
}

/** Polls files for appended data. A truncated file is reread from the start. */
function* follow(io: ShellIo, names: readonly string[]): Task<number> {
  const seen = names.map((name) => {
    const path = resolvePath(io.cwd, name);
    return { name, path, length: io.files.read(path)?.length ?? 0 };
  });
  let last = seen.at(-1);
  for (;;) {
    yield FOLLOW;
    for (const file of seen) {
      const text = io.files.read(file.path) ?? "";
      const more = text.length < file.length ? text : text.slice(file.length);
      file.length = text.length;
      if (more === "") continue;
      if (last !== file) io.out(`\n==> ${file.name} <==\n`);
      last = file;
      io.out(more);
    }
  }
}

function* tac(io: ShellIo): Task<number> {
  const lines = new Lines(io, io.args);
  const rows = yield* lines.all();
  yield* io.work(rows.length);
  for (const row of rows.reverse()) io.out(textOf([row]), row.ref);
  return lines.failed ? 1 : 0;
}

/** `more`, `less` and Debian's `pager` behave like `cat`, because the terminal has scrollback. */
function* pager(io: ShellIo): Task<number> {
  const names = io.args.filter((arg, i) => !/^[-+]./.test(arg) && io.args[i - 1] !== "-p");
  return yield* io.run(["cat", ...names]);
}

export const ends: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["cat", cat],
  ["head", head],
  ["tail", tail],
  ["tac", tac],
  ["more", pager],
  ["less", pager],
  ["pager", pager],
]);
