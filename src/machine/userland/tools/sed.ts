/** GNU sed, with all commands except `e`. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { LimitExceededError } from "../process/effort";
import type { Search } from "../text/pattern";
import type { Row } from "../shell/pipe";
import type { ShellIo } from "../shell/shell-io";
import { emit, Lines, reportToolError, readNamed, rowsIn, unsupported } from "./inputs";
import { options, type Options } from "./options";
import { Reader, SedFault, type Address, type Command } from "./sed-script";

/** The maximum combined length of the pattern and hold spaces. */
const MAX_LENGTH = 4_000_000;

/** Runs a script over lines. */
class Editor {
  readonly #io: ShellIo;
  readonly #commands: readonly Command[];
  readonly #lines: Lines;
  readonly #prints: boolean;
  readonly #write: (row: Row) => void;
  /** The active address ranges, with their end line if it is known. */
  readonly #open = new Map<Command, number>();
  /** The output of `w` commands, keyed by file. */
  readonly #files = new Map<string, string>();
  #number = 0;
  #row: Row = { text: "", ref: undefined, whole: true };
  #ahead: Row | undefined;
  #text = "";
  #hold = "";
  #after: Row[] = [];
  #search: Search | undefined;
  #replaced = false;
  code = 0;

  constructor(
    io: ShellIo,
    commands: readonly Command[],
    lines: Lines,
    prints: boolean,
    write: (row: Row) => void,
  ) {
    this.#io = io;
    this.#commands = commands;
    this.#lines = lines;
    this.#prints = prints;
    this.#write = write;
    for (const { name, text } of commands)
      if (text !== "" && (name === "w" || name === "s")) this.#files.set(text, "");
  }

  *run(): Task {
    let goesOn = yield* this.#next();
    while (goesOn) {
      const left = yield* this.#cycle();
      if (left === "quit") break;
      goesOn = left === "again" || (yield* this.#next());
    }
    for (const [name, text] of this.#files)
      if (!name.startsWith("/dev/")) this.#io.files.write(resolvePath(this.#io.cwd, name), text);
  }

  /** Reads the next line. @returns whether there is one */
  *#next(): Task<boolean> {
    const row = this.#ahead ?? (yield* this.#lines.next());
    this.#ahead = undefined;
    if (row === undefined) return false;
    this.#number++;
    this.#row = row;
    this.#text = row.text;
    return true;
  }

  *#isLast(): Task<boolean> {
    this.#ahead ??= yield* this.#lines.next();
    return this.#ahead === undefined;
  }

  *#matches(address: Address): Task<boolean> {
    switch (address.t) {
      case "line":
        return this.#number === address.number;
      case "last":
        return yield* this.#isLast();
      case "step":
        if (address.step === 0) return this.#number === address.first;
        return this.#number >= address.first && (this.#number - address.first) % address.step === 0;
      case "pattern":
      case "again":
        return this.#found(address.t === "pattern" ? address.search : undefined).test(this.#text);
      default:
        return false;
    }
  }

  /** Returns the given regex, or the previous one if it is undefined. */
  #found(search: Search | undefined): Search {
    const found = search ?? this.#search;
    if (found === undefined) throw new LimitExceededError("no previous regular expression");
    return (this.#search = found);
  }

  *#chosen(command: Command): Task<boolean> {
    const { from, to } = command;
    if (from === undefined) return true;
    if (to === undefined) return yield* this.#matches(from);
    const number = this.#number;
    const end = this.#open.get(command);
    // `0,/re/` may end with the first line.
    const begun =
      end ?? (from.t === "line" && from.number === 0 && number === 1 ? Number.POSITIVE_INFINITY : undefined);
    if (begun !== undefined) {
      if (number >= begun || (yield* this.#matches(to))) this.#open.delete(command);
      else this.#open.set(command, begun);
      return number <= begun;
    }
    if (!(yield* this.#matches(from))) return false;
    const until =
      to.t === "line"
        ? to.number
        : to.t === "more"
          ? number + to.number
          : to.t === "multiple"
            ? Math.ceil(number / Math.max(1, to.number)) * to.number
            : Number.POSITIVE_INFINITY;
    if (until > number) this.#open.set(command, until);
    return true;
  }

  #show(text: string, whole = true): void {
    this.#write({ ...this.#row, text, whole });
  }

  /** Ends a cycle by printing the pattern space and any appended text. */
  #end(kept = this.#prints): void {
    if (kept) this.#show(this.#text, this.#after.length > 0 || this.#row.whole);
    for (const row of this.#after) this.#write(row);
    this.#after = [];
  }

  /** Runs the script on the pattern space. `again` restarts it without reading a new line. */
  *#cycle(): Task<"quit" | "next" | "again"> {
    for (let at = 0; at < this.#commands.length; at++) {
      const command = this.#commands[at] as Command;
      const { name } = command;
      yield* this.#io.work(8 + this.#text.length / 8);
      if ((yield* this.#chosen(command)) === command.negated) {
        if (name === "{") at = this.#closing(at);
        continue;
      }
      if (name === "n" || name === "N") {
        const before = this.#text;
        if (yield* this.#isLast()) {
          this.#end();
          return "quit";
        }
        if (name === "n") this.#end();
        yield* this.#next();
        if (name === "N") this.#text = `${before}\n${this.#text}`;
      } else if (name === "b" || (name === "t" && this.#replaced) || (name === "T" && !this.#replaced)) {
        at = this.#labelled(command.text);
      } else {
        const left = this.#do(command);
        if (left !== undefined) return left;
      }
      if (name === "t" || name === "T") this.#replaced = false;
      if (this.#text.length + this.#hold.length > MAX_LENGTH)
        throw new LimitExceededError("couldn't re-allocate memory");
    }
    this.#end();
    return "next";
  }

  #do(command: Command): "quit" | "next" | "again" | undefined {
    const { name, text } = command;
    const [first = ""] = this.#text.split("\n", 1);
    switch (name) {
      case "s":
        this.#exchange(command);
        return undefined;
      case "y":
        this.#text = Array.from(this.#text, (c) => text[(command.find as string).indexOf(c)] ?? c).join("");
        return undefined;
      case "p":
      case "P":
      case "=":
        this.#show(name === "=" ? String(this.#number) : name === "p" ? this.#text : first);
        return undefined;
      case "l":
        this.#show(`${JSON.stringify(this.#text).slice(1, -1).replaceAll('\\"', '"')}$`);
        return undefined;
      case "g":
        this.#text = this.#hold;
        return undefined;
      case "G":
        this.#text += `\n${this.#hold}`;
        return undefined;
      case "h":
        this.#hold = this.#text;
        return undefined;
      case "H":
        this.#hold += `\n${this.#text}`;
        return undefined;
      case "x":
        [this.#text, this.#hold] = [this.#hold, this.#text];
        return undefined;
      case "z":
        this.#text = "";
        return undefined;
      case "i":
        this.#show(text);
        return undefined;
      case "a":
        this.#after.push({ text, ref: undefined, whole: true });
        return undefined;
      case "r":
        this.#after.push(...rowsIn(this.#io.files.read(resolvePath(this.#io.cwd, text)) ?? ""));
        return undefined;
      case "w":
        this.#save(text, this.#text);
        return undefined;
      case "D":
        if (first.length < this.#text.length) {
          this.#text = this.#text.slice(first.length + 1);
          this.#end(false);
          return "again";
        }
        this.#end(false);
        return "next";
      case "c":
      case "d":
        if (name === "c" && (command.negated || !this.#open.has(command))) this.#show(text);
        this.#end(false);
        return "next";
      case "q":
      case "Q":
        this.code = Number(text);
        this.#end(name === "q" && this.#prints);
        return "quit";
      default:
        return undefined;
    }
  }

  #exchange({ find, by, flags, text: file }: Command): void {
    const from = Number(/\d+/.exec(flags)?.[0] ?? 1);
    const every = flags.includes("g");
    let done = false;
    const before = this.#text;
    const search = this.#found(typeof find === "string" ? undefined : find);
    this.#text = search.replaced(before, (spans, count) => {
      if (count < from || (done && !every)) return undefined;
      done = true;
      return by?.(before, spans);
    });
    if (!done) return;
    this.#replaced = true;
    if (flags.includes("p")) this.#show(this.#text);
    if (file !== "") this.#save(file, this.#text);
  }

  #save(file: string, text: string): void {
    if (file === "/dev/stdout") this.#show(text);
    else if (file === "/dev/stderr") this.#io.err(`${text}\n`);
    else this.#files.set(file, `${this.#files.get(file) ?? ""}${text}\n`);
  }

  #labelled(label: string): number {
    const found = this.#commands.findIndex(({ name, text }) => name === ":" && text === label);
    return label === "" || found < 0 ? this.#commands.length : found;
  }

  #closing(open: number): number {
    let depth = 0;
    for (let at = open; at < this.#commands.length; at++) {
      const { name } = this.#commands[at] as Command;
      if (name === "{") depth++;
      else if (name === "}" && --depth === 0) return at;
    }
    return this.#commands.length;
  }
}

const LONG = {
  quiet: "n",
  silent: "n",
  expression: "e",
  file: "f",
  "in-place": "i",
  "regexp-extended": "E",
  separate: "s",
  "null-data": "z",
};
const USAGE = "Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n";

/** Returns the scripts and file names, or an exit code if a script is unreadable. */
function scriptsOf(
  io: ShellIo,
  opts: Options,
): { scripts: readonly string[]; names: readonly string[] } | number {
  const scripts: string[] = [...opts.all("e")];
  for (const name of opts.all("f")) {
    const text = readNamed(io, name);
    if (text === undefined) return 1;
    scripts.push(text);
  }
  if (scripts.length > 0) return { scripts, names: opts.rest };
  const [first, ...names] = opts.rest;
  if (first !== undefined) return { scripts: [first], names };
  io.err(USAGE);
  return 1;
}

/** Parses the concatenated scripts. Returns the commands, or an error message with its position. */
function commandsOf(scripts: readonly string[], extended: boolean): readonly Command[] | string {
  try {
    const commands = new Reader(scripts.join("\n"), extended).commands();
    const lost = commands.find(
      ({ name, text }) =>
        "btT".includes(name) && text !== "" && !commands.some((c) => c.name === ":" && c.text === text),
    );
    return lost === undefined ? commands : `can't find label for jump to \`${lost.text}'`;
  } catch (e) {
    if (!(e instanceof SedFault)) throw e;
    let [at, i] = [e.at, 0];
    for (; at > (scripts[i]?.length ?? 0) && i < scripts.length - 1; i++) at -= (scripts[i]?.length ?? 0) + 1;
    return `-e expression #${i + 1}, char ${at}: ${e.message}`;
  }
}

export function* sed(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "nErsuz", values: "ef", optional: "i", long: LONG });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const sources = scriptsOf(io, opts);
  if (typeof sources === "number") return sources;
  const { scripts, names } = sources;
  const commands = commandsOf(scripts, opts.has("E") || opts.has("r"));
  if (typeof commands === "string") return reportToolError(io, commands);
  const backup = opts.value("i");
  if (backup !== undefined && names.length === 0) return reportToolError(io, "no input files", 4);
  let [code, failed] = [0, false];
  const apart = backup !== undefined || (opts.has("s") && names.length > 0);
  const groups = apart ? names.map((name) => [name]) : [names];
  const end = opts.has("z") ? "\0" : "\n";
  for (const group of groups) {
    const path = resolvePath(io.cwd, group[0] ?? "");
    const before = backup === undefined ? undefined : io.files.read(path);
    let written = "";
    const write = (row: Row): void => {
      if (backup !== undefined) written += row.whole ? row.text + end : row.text;
      else if (opts.has("z")) io.out(row.whole ? row.text + end : row.text, row.ref);
      else emit(io, row);
    };
    const lines = new Lines(io, group, end);
    const editor = new Editor(io, commands, lines, !opts.has("n"), write);
    yield* editor.run();
    ({ code } = editor);
    failed ||= lines.failed;
    if (before === undefined) continue;
    if (backup !== "")
      io.files.write(
        backup?.includes("*") === true
          ? path.replace(/[^/]*$/, (name) => backup.replaceAll("*", name))
          : path + backup,
        before,
      );
    io.files.write(path, written);
  }
  return failed ? 2 : code;
}
