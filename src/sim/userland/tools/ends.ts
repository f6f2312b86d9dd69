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

/** `tail -f` looks so often. */
const FOLLOW = SECOND;

/** Characters that cannot be seen, but for tabs and newlines. */
// oxlint-disable-next-line no-control-regex -- these are what it is about
const UNSEEN = /[\0-\u0008\u000B-\u001F]/g;

const CAT = { "show-all": "A", number: "n", "number-nonblank": "b", "squeeze-blank": "s", "show-ends": "E" };

function* cat(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "nbsAETvetu", long: { ...CAT, "show-tabs": "T" } });
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const has = (letters: string): boolean => Array.from(letters).some((letter) => given.has(letter));
  const numbered = has("nb");
  if (!has("nbsAETvet")) return yield* copy(io, given.rest);
  let [count, empty] = [0, 0];
  const lines = new Lines(io, given.rest);
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    empty = row.text === "" ? empty + 1 : 0;
    if (given.has("s") && empty > 1) continue;
    let { text } = row;
    if (has("ATt")) text = text.replaceAll("\t", "^I");
    if (has("Avet")) text = text.replace(UNSEEN, (c) => `^${String.fromCharCode(c.charCodeAt(0) + 64)}`);
    if (has("AEe") && row.whole) text += "$";
    if (numbered && !(given.has("b") && row.text === "")) text = `${String(++count).padStart(6)}\t${text}`;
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
  given: Options,
): { readonly count: number; readonly sign: string; readonly bytes: boolean } | string {
  const bytes = given.value("c") !== undefined;
  const text = given.value("c") ?? given.value("n") ?? "10";
  const [, sign = "", digits = "", suffix = ""] = /^([-+]?)(\d+)(\w*)$/.exec(text) ?? [];
  const unit = SUFFIXES[suffix];
  if (digits === "" || unit === undefined) return `invalid number of ${bytes ? "bytes" : "lines"}: '${text}'`;
  return { count: Number(digits) * unit, sign, bytes };
}

const LONG = { lines: "n", bytes: "c", quiet: "q", silent: "q", verbose: "v" };

/** `==> NAME <==` before each, unless there is one alone. */
function headings(io: ShellIo, given: Options): (name: string) => void {
  const wanted = given.has("v") || (given.rest.length > 1 && !given.has("q"));
  let first = true;
  return (name) => {
    if (wanted) io.out(`${first ? "" : "\n"}==> ${name === "-" ? "standard input" : name} <==\n`);
    first = false;
  };
}

function* head(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "qvz", values: "nc", long: LONG, number: "n" });
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const asked = countOf(given);
  if (typeof asked === "string") return reportToolError(io, asked);
  const title = headings(io, given);
  let failed = false;
  for (const name of given.rest.length === 0 ? ["-"] : given.rest) {
    const input = opened(io, name);
    failed ||= input === undefined;
    if (input === undefined) continue;
    title(name);
    if (asked.bytes && isEndless(name) && (yield* pour(io, asked.count))) continue;
    yield* asked.bytes ? firstBytes(io, input, asked) : firstLines(io, input, asked);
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
  // As it was written long ago: `tail +2`.
  const args = /^\+\d+$/.test(io.args[0] ?? "") ? ["-n", ...io.args] : io.args;
  const given = options(args, { flags: "qfFvz", values: "ncs", long, number: "n" });
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const asked = countOf(given);
  if (typeof asked === "string") return reportToolError(io, asked);
  const { count, sign, bytes } = asked;
  const title = headings(io, given);
  const read: string[] = [];
  for (const name of given.rest.length === 0 ? ["-"] : given.rest) {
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
  const names = given.has("F") ? given.rest : read.filter((name) => name !== "-");
  if ((given.has("f") || given.has("F")) && names.length > 0) return yield* follow(io, names);
  return read.length < given.rest.length ? 1 : 0;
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

/** Looks again and again for what has been written to files; of a file that became shorter, from its beginning. */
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

/** `more`, `less` and Debian's `pager`: whoever reads here can go back by himself. */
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
