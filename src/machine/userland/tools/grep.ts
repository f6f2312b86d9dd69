/** grep, with basic, extended (-E), fixed (-F) and some of Perl's (-P) patterns. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { matches } from "../shell/glob";
import { readPattern, type Search } from "../text/pattern";
import type { Pipe, Row } from "../shell/pipe";
import type { ShellIo } from "../shell/shell-io";
import { below } from "./folders";
import { reportToolError, opened, readNamed, unsupported } from "./inputs";
import { options, type Options } from "./options";

const LONG = {
  "ignore-case": "i",
  "invert-match": "v",
  "extended-regexp": "E",
  "fixed-strings": "F",
  "perl-regexp": "P",
  count: "c",
  "line-number": "n",
  "after-context": "A",
  "before-context": "B",
  context: "C",
  "only-matching": "o",
  "word-regexp": "w",
  "line-regexp": "x",
  "max-count": "m",
  "no-messages": "s",
  "files-with-matches": "l",
  "files-without-match": "L",
  "no-filename": "h",
  "with-filename": "H",
  recursive: "r",
  quiet: "q",
  silent: "q",
  regexp: "e",
  file: "f",
  include: "I",
  exclude: "X",
  "exclude-dir": "D",
};

function patternsOf(
  io: ShellIo,
  opts: Options,
): { patterns: string[]; files: readonly string[] } | undefined {
  const listed = opts.all("f").flatMap((name) => (readNamed(io, name) ?? "").replace(/\n$/, "").split("\n"));
  const explicit = [...opts.all("e").flatMap((p) => p.split("\n")), ...listed];
  if (explicit.length > 0) return { patterns: explicit, files: opts.rest };
  const [first, ...files] = opts.rest;
  return first === undefined ? undefined : { patterns: first.split("\n"), files };
}

/** The escape sequences that highlight matches with `--color=always`. */
const RED = "\u001B[01;31m\u001B[K";
const PLAIN = "\u001B[m\u001B[K";

interface Wanted {
  readonly flags: Options;
  readonly tests: readonly Search[];
  readonly coloured: boolean;
}

/** Prints matching lines and their context as they arrive, so that a watch can be filtered. */
class Filter {
  readonly #io: ShellIo;
  readonly #wanted: Wanted;
  readonly #prefix: string;
  readonly #before: number;
  readonly #after: number;
  readonly #maxCount: number;
  count = 0;
  #line = 0;
  #offset = 0;
  #held: { row: Row; line: number }[] = [];
  #owed = 0;
  #last = 0;

  constructor(io: ShellIo, wanted: Wanted, prefix: string) {
    this.#io = io;
    this.#wanted = wanted;
    this.#prefix = prefix;
    const { flags } = wanted;
    const around = Number(flags.value("C") ?? 0);
    this.#before = Number(flags.value("B") ?? around);
    this.#after = Number(flags.value("A") ?? around);
    this.#maxCount = Number(flags.value("m") ?? Number.POSITIVE_INFINITY);
  }

  *read(input: Pipe): Task {
    for (;;) {
      const row = yield* input.row();
      if (row === undefined) return;
      yield* this.#io.work(this.#wanted.tests.reduce((sum, test) => sum + test.steps(row.text), 0));
      if (!this.#take(row)) return;
      this.#offset += row.text.length + 1;
    }
  }

  /** Processes a line. Returns false if no more input is needed. */
  #take(row: Row): boolean {
    const line = ++this.#line;
    const { flags } = this.#wanted;
    if (this.#matches(row.text) && this.count < this.#maxCount) {
      this.count++;
      if (flags.has("q") || flags.has("l") || flags.has("L")) return false;
      this.#flush(line);
      this.#print(row, line, ":");
      this.#owed = this.#after;
      return this.count < this.#maxCount || this.#owed > 0;
    }
    if (this.#owed > 0) {
      this.#owed--;
      this.#print(row, line, "-");
      return this.count < this.#maxCount || this.#owed > 0;
    }
    if (this.#before > 0) {
      this.#held.push({ row, line });
      if (this.#held.length > this.#before) this.#held.shift();
    }
    return true;
  }

  #matches(text: string): boolean {
    return this.#wanted.tests.some((test) => test.test(text)) !== this.#wanted.flags.has("v");
  }

  #flush(line: number): void {
    const first = this.#held[0]?.line ?? line;
    const { flags } = this.#wanted;
    if (this.#before + this.#after > 0 && this.#last > 0 && first > this.#last + 1 && !flags.has("c"))
      this.#io.out("--\n");
    for (const held of this.#held) this.#print(held.row, held.line, "-");
    this.#held = [];
  }

  #print(row: Row, line: number, sign: string): void {
    this.#last = line;
    const { flags, tests, coloured } = this.#wanted;
    if (flags.has("c")) return;
    const start = (offset: number): string =>
      [this.#prefix, flags.has("n") ? line : "", flags.has("b") ? offset : ""]
        .filter((part) => part !== "")
        .map((part) => `${part}${sign}`)
        .join("");
    const shown = (text: string): string => (coloured ? `${RED}${text}${PLAIN}` : text);
    if (flags.has("o")) {
      if (flags.has("v") || sign === "-") return;
      for (const test of tests)
        for (const [[from, to] = [0, 0]] of test.all(row.text))
          if (to > from) this.#io.row(start(this.#offset + from) + shown(row.text.slice(from, to)), row.ref);
      return;
    }
    const isFound = coloured && sign === ":" && !flags.has("v");
    const text = isFound
      ? tests.reduce(
          (whole, test) => test.replaced(whole, ([[from, to] = [0, 0]]) => shown(whole.slice(from, to))),
          row.text,
        )
      : row.text;
    this.#io.row(start(this.#offset) + text, row.ref);
  }
}

/** Returns the files to search, expanding directories with `-r`. */
function filesOf(io: ShellIo, opts: Options, names: readonly string[]): readonly string[] {
  if (!opts.has("r") && !opts.has("R")) return names.length === 0 ? ["-"] : names;
  const isWanted = (path: string): boolean => {
    const name = path.slice(path.lastIndexOf("/") + 1);
    const [only, not] = [opts.all("I"), opts.all("X")];
    if (path.split("/").some((part) => opts.all("D").some((pattern) => matches(part, pattern)))) return false;
    return (only.length === 0 || only.some((p) => matches(name, p))) && !not.some((p) => matches(name, p));
  };
  return (names.length === 0 ? ["."] : names).flatMap((name) => {
    const path = resolvePath(io.cwd, name);
    if (!io.files.isFolder(path)) return [name];
    const found = [...below(io, path)].filter(
      (inner) =>
        io.files.isFile(inner) &&
        (inner === path || io.files.linkAt?.(inner) === undefined) &&
        isWanted(inner.slice(path.length)),
    );
    const inside = (inner: string): string => inner.slice(path === "/" ? 1 : path.length + 1);
    return found.map((inner) =>
      names.length === 0 ? inside(inner) : `${name.replace(/\/$/, "")}/${inside(inner)}`,
    );
  });
}

function optionsOf(io: ShellIo): Options {
  const args = io.args.filter((arg) => !/^--colou?r(?:=|$)/.test(arg));
  return options(args, { flags: "ivEFGPcnowxqlLhHsrRbaU", values: "ABCemfIXD", long: LONG, number: "C" });
}

/** Returns grep's file arguments, or undefined if there is no pattern. */
export const grepped = (io: ShellIo): readonly string[] | undefined => patternsOf(io, optionsOf(io))?.files;

export function* grep(io: ShellIo): Task<number> {
  const colour = io.args.some((arg) => /^--colou?r=always$/.test(arg));
  const opts = optionsOf(io);
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  const wanted = patternsOf(io, opts);
  if (wanted === undefined) {
    io.err("Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n");
    return 2;
  }
  const how = {
    extended: opts.has("E") || io.name === "egrep",
    fixed: opts.has("F") || io.name === "fgrep",
    perl: opts.has("P"),
    ignoreCase: opts.has("i"),
    word: opts.has("w"),
    line: opts.has("x"),
  };
  const tests: Search[] = [];
  for (const pattern of wanted.patterns) {
    const read = readPattern(pattern, how);
    if (!read.ok) return reportToolError(io, read.error, 2);
    tests.push(read.value);
  }
  const files = filesOf(io, opts, wanted.files);
  const recursive = opts.has("r") || opts.has("R");
  const many = (files.length > 1 || recursive || opts.has("H")) && !opts.has("h");
  let [found, failed] = [false, false];
  for (const name of files) {
    const shown = name === "-" ? "(standard input)" : name;
    const filter = new Filter(io, { flags: opts, tests, coloured: colour }, many ? shown : "");
    const path = resolvePath(io.cwd, name);
    if (name !== "-" && io.files.isFolder(path)) {
      reportToolError(io, `${name}: Is a directory`);
      failed = true;
      continue;
    }
    const input = opts.has("s") && !io.files.isFile(path) && name !== "-" ? undefined : opened(io, name);
    failed ||= input === undefined;
    if (input === undefined) continue;
    yield* filter.read(input);
    const matched = filter.count > 0;
    if (opts.has("c")) io.out(`${many ? `${shown}:` : ""}${filter.count}\n`);
    if ((opts.has("l") && matched) || (opts.has("L") && !matched)) io.out(`${shown}\n`);
    found ||= matched;
    if (found && opts.has("q")) return 0;
  }
  return failed ? 2 : found ? 0 : 1;
}
