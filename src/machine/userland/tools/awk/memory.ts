import { LimitExceededError } from "../../process/effort";
import { readPattern, type Search } from "../../text/pattern";
import { Cell, numberOf, Read, textOf, type List, type Value } from "./values";

export const MAX_STRING_LENGTH = 10_000_000;
const MAX_FIELDS = 10_000;

/** A fatal awk runtime error. */
export class AwkError extends Error {}

/** Holds an awk program's variables, and the current record and its fields. */
export class Memory {
  readonly #globals = new Map<string, Cell>();
  /** The local variables of the current function. */
  locals: ReadonlyMap<string, Cell> | undefined;
  readonly #patterns = new Map<string, Search>();
  #line = "";
  #fields: string[] = [];
  /** Whether the record must be rebuilt from its fields. */
  #isStale = false;

  cell(name: string): Cell {
    const known = this.locals?.get(name) ?? this.#globals.get(name);
    if (known !== undefined) return known;
    const cell = new Cell();
    this.#globals.set(name, cell);
    return cell;
  }

  /** Returns a built-in variable as a string. */
  text(name: string): string {
    return textOf(this.#globals.get(name)?.value ?? "");
  }

  set(name: string, value: Value): void {
    this.cell(name).value = value;
    if (name === "NF") this.#resize(numberOf(value));
  }

  list(name: string): List {
    return this.cell(name).list;
  }

  pattern(source: string): Search {
    const known = this.#patterns.get(source);
    if (known !== undefined) return known;
    const read = readPattern(source, { extended: true, escapes: true });
    if (!read.ok) throw new AwkError(`${read.error} in regular expression ${source}`);
    this.#patterns.set(source, read.value);
    return read.value;
  }

  get line(): string {
    if (this.#isStale) this.#line = this.#fields.join(this.text("OFS"));
    this.#isStale = false;
    return this.#line;
  }

  set line(text: string) {
    this.#line = text;
    this.#isStale = false;
    this.#fields = this.parts(text, this.text("FS"));
    this.cell("NF").value = this.#fields.length;
  }

  /** Splits like FS: a space matches any whitespace, a single character is literal, and anything else is a regex. */
  parts(text: string, by: string): string[] {
    if (by === " ") return text.trim() === "" ? [] : text.trim().split(/\s+/);
    if (text === "") return [];
    if (by === "") return Array.from(text);
    if (by.length === 1 && by !== "\\") return text.split(by);
    return this.partsAt(text, by);
  }

  partsAt(text: string, pattern: string): string[] {
    const parts: string[] = [];
    let from = 0;
    for (const [[start, end] = [0, 0]] of this.pattern(pattern).all(text)) {
      if (end === start) continue;
      parts.push(text.slice(from, start));
      from = end;
    }
    return [...parts, text.slice(from)];
  }

  field(number: number): string {
    if (number < 0) throw new AwkError(`trying to access out of range field ${number}`);
    return number === 0 ? this.line : (this.#fields[number - 1] ?? "");
  }

  setField(number: number, text: string): void {
    if (number < 0 || number > MAX_FIELDS)
      throw new AwkError(`trying to access out of range field ${number}`);
    if (number === 0) {
      this.line = text;
      return;
    }
    if (number > this.#fields.length) this.set("NF", number);
    this.#fields[number - 1] = text;
    this.#isStale = true;
  }

  #resize(count: number): void {
    const clamped = Math.max(0, Math.min(count, MAX_FIELDS));
    this.#fields = Array.from({ length: clamped }, (_, i) => this.#fields[i] ?? "");
    this.#isStale = true;
  }
}

/** Returns `text`, or throws if it is too long. */
export function bounded(text: string): string {
  if (text.length > MAX_STRING_LENGTH) throw new LimitExceededError("a text is too long");
  return text;
}

export const read = (text: string): Read => new Read(text);
