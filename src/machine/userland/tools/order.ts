/** Line ordering tools: sort, uniq, comm, join, shuf. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { Row } from "../shell/pipe";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { byVersion, generalNumber, humanNumber, monthNumber, plainNumber } from "./order-keys";
import { emit, Lines, reportToolError, opened, textOf, unsupported } from "./inputs";
import { options, type Options } from "./options";

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** A sort key's field range and ordering options. */
interface Key {
  readonly from: number;
  readonly fromSign: number;
  readonly to: number | undefined;
  readonly toSign: number;
  readonly how: string;
}

const KEY = /^(\d+)(?:\.(\d+))?([bdfgiMhnrRV]*)(?:,(\d+)(?:\.(\d+))?([bdfgiMhnrRV]*))?$/;

function keyOf(text: string, general: string): Key | undefined {
  const found = KEY.exec(text);
  if (found === null || found[1] === "0") return undefined;
  const [, from, sign = "1", how = "", to, toSign = "0", more = ""] = found;
  return {
    from: Number(from),
    fromSign: Number(sign),
    to: to === undefined ? undefined : Number(to),
    toSign: Number(toSign),
    how: how + more || general,
  };
}

/** Returns the offsets of each field. Without a separator, a field includes its leading whitespace. */
function fieldsOf(text: string, separator: string | undefined): (readonly [number, number])[] {
  const found: (readonly [number, number])[] = [];
  if (separator === undefined) {
    for (const { 0: field, index } of text.matchAll(/[ \t]*[^ \t]+/g))
      found.push([index, index + field.length]);
    return found;
  }
  for (let from = 0; from <= text.length;) {
    const end = text.indexOf(separator, from);
    found.push([from, end < 0 ? text.length : end]);
    from = end < 0 ? text.length + 1 : end + 1;
  }
  return found;
}

const blanksAt = (text: string, at: number): number => /^[ \t]*/.exec(text.slice(at))?.[0].length ?? 0;

function partOf(text: string, key: Key, separator: string | undefined): string {
  const fields = fieldsOf(text, separator);
  const first = fields[key.from - 1];
  if (first === undefined) return "";
  let start = first[0];
  if (key.how.includes("b")) start += blanksAt(text, start);
  start += key.fromSign - 1;
  let end = text.length;
  const last = key.to === undefined ? undefined : fields[key.to - 1];
  if (last !== undefined) {
    const begins = last[0] + (key.how.includes("b") ? blanksAt(text, last[0]) : 0);
    end = key.toSign === 0 ? last[1] : Math.min(last[1], begins + key.toSign);
  }
  return text.slice(start, Math.max(start, end));
}

/** Converts a key's text to its comparison value. */
function valueOf(part: string, how: string): string | number {
  if (how.includes("n")) return plainNumber(part);
  if (how.includes("g")) return generalNumber(part);
  if (how.includes("h")) return humanNumber(part);
  if (how.includes("M")) return monthNumber(part);
  let text = how.includes("b") ? part.trimStart() : part;
  if (how.includes("d")) text = text.replace(/[^\w \t]|_/g, "");
  return how.includes("f") ? text.toUpperCase() : text;
}

interface Item {
  readonly row: Row;
  readonly values: readonly (string | number)[];
}

/** Compares lines according to the program's options. */
class Order {
  readonly #keys: readonly Key[];
  readonly #separator: string | undefined;
  readonly #reversed: boolean;
  /** Whether lines with equal keys keep their input order. */
  readonly #stable: boolean;

  constructor(keys: readonly Key[], opts: Options, general: string) {
    const whole: Key = { from: 1, fromSign: 1, to: undefined, toSign: 0, how: general };
    this.#keys = keys.length === 0 ? [whole] : keys;
    this.#separator = opts.value("t")?.replace("\\0", "\0");
    this.#reversed = opts.has("r");
    this.#stable = opts.has("s") || opts.has("u");
  }

  item(row: Row): Item {
    const values = this.#keys.map((key) => {
      const isWhole = key.from === 1 && key.fromSign === 1 && key.to === undefined;
      return valueOf(isWhole ? row.text : partOf(row.text, key, this.#separator), key.how);
    });
    return { row, values };
  }

  compare(a: Item, b: Item): number {
    for (const [i, { how }] of this.#keys.entries()) {
      const [x = "", y = ""] = [a.values[i], b.values[i]];
      const order =
        typeof x === "number" || typeof y === "number"
          ? Number(x) - Number(y) || 0
          : how.includes("V")
            ? byVersion(x, y)
            : byText(x, y);
      if (order !== 0) return how.includes("r") ? -order : order;
    }
    if (this.#stable) return 0;
    const last = byText(a.row.text, b.row.text);
    return this.#reversed ? -last : last;
  }
}

/** The run length for the merge sort, which can be interrupted between runs. */
const RUN = 512;

function* sorted(io: ShellIo, items: readonly Item[], order: Order): Task<readonly Item[]> {
  const compare = (a: Item, b: Item): number => order.compare(a, b);
  let runs: (readonly Item[])[] = [];
  for (let i = 0; i < items.length; i += RUN) {
    runs.push(items.slice(i, i + RUN).sort(compare));
    yield* io.work(RUN * 16);
  }
  while (runs.length > 1) {
    const joined: (readonly Item[])[] = [];
    for (let i = 0; i < runs.length; i += 2)
      joined.push(yield* merged(io, runs[i] ?? [], runs[i + 1] ?? [], compare));
    runs = joined;
  }
  return runs[0] ?? [];
}

function* merged(
  io: ShellIo,
  a: readonly Item[],
  b: readonly Item[],
  compare: (a: Item, b: Item) => number,
): Task<readonly Item[]> {
  const made: Item[] = [];
  for (let [i, j] = [0, 0]; i < a.length || j < b.length;) {
    const [x, y] = [a[i], b[j]];
    const first = y === undefined || (x !== undefined && compare(x, y) <= 0);
    made.push((first ? x : y) as Item);
    if (first) i++;
    else j++;
    if (made.length % RUN === 0) yield* io.work(RUN * 4);
  }
  return made;
}

const SORT = {
  reverse: "r",
  "numeric-sort": "n",
  "human-numeric-sort": "h",
  "general-numeric-sort": "g",
  "version-sort": "V",
  "month-sort": "M",
  "ignore-case": "f",
  "ignore-leading-blanks": "b",
  "dictionary-order": "d",
  unique: "u",
  stable: "s",
  check: "c",
  output: "o",
  key: "k",
  "field-separator": "t",
};

function* sort(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "rnhgVMfbduscCimz", values: "ktoST", long: SORT });
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  const general = Array.from("bdfghMnrV").filter((letter) => opts.has(letter));
  const keys: Key[] = [];
  for (const text of opts.all("k")) {
    const key = keyOf(text, general.join(""));
    if (key === undefined) return reportToolError(io, `invalid field specification '${text}'`, 2);
    keys.push(key);
  }
  const order = new Order(keys, opts, general.join(""));
  const lines = new Lines(io, opts.rest);
  const items: Item[] = [];
  for (const row of yield* lines.all()) {
    items.push(order.item({ ...row, whole: true }));
    yield* io.work(16);
  }
  if (lines.failed) return 2;
  if (opts.has("c") || opts.has("C")) return checked(io, items, order, opts);
  const found = yield* sorted(io, items, order);
  const shown = found.filter(
    (item, i) => !opts.has("u") || i === 0 || order.compare(found[i - 1] as Item, item) !== 0,
  );
  const to = opts.value("o");
  if (to !== undefined) io.files.write(resolvePath(io.cwd, to), textOf(shown.map(({ row }) => row)));
  else for (const { row } of shown) emit(io, row);
  return 0;
}

function checked(io: ShellIo, items: readonly Item[], order: Order, opts: Options): number {
  const threshold = opts.has("u") ? 0 : 1;
  const wrong = items.findIndex((item, i) => i > 0 && order.compare(items[i - 1] as Item, item) >= threshold);
  if (wrong < 0) return 0;
  const name = opts.rest[0] ?? "-";
  return opts.has("C") ? 1 : reportToolError(io, `${name}:${wrong + 1}: disorder: ${items[wrong]?.row.text}`);
}

const UNIQ = {
  count: "c",
  repeated: "d",
  unique: "u",
  "ignore-case": "i",
  "skip-fields": "f",
  "skip-chars": "s",
};

function* uniq(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "cduiDz", values: "fsw", long: UNIQ });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const [fields, signs] = [Number(opts.value("f") ?? 0), Number(opts.value("s") ?? 0)];
  const width = Number(opts.value("w") ?? Number.POSITIVE_INFINITY);
  const markOf = ({ text }: Row): string => {
    const from = fields === 0 ? 0 : (fieldsOf(text, undefined)[fields - 1]?.[1] ?? text.length);
    const mark = text.slice(from + signs).slice(0, width);
    return opts.has("i") ? mark.toLowerCase() : mark;
  };
  const lines = new Lines(io, opts.rest.slice(0, 1));
  let first: Row | undefined;
  let [mark, count] = ["", 0];
  const show = (): void => {
    if (first === undefined || (opts.has("d") && count < 2) || (opts.has("u") && count > 1)) return;
    const text = opts.has("c") ? `${String(count).padStart(7)} ${first.text}` : first.text;
    io.row(text, first.ref);
  };
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    const own = markOf(row);
    if (first !== undefined && own === mark) {
      count++;
      continue;
    }
    show();
    first = row;
    mark = own;
    count = 1;
  }
  show();
  return lines.failed ? 1 : 0;
}

/** Reads the lines of two sorted files. */
function* pairOf(io: ShellIo, names: readonly string[]): Task<readonly [string[], string[]] | undefined> {
  const [a, b] = names.map((name) => opened(io, name));
  if (a === undefined || b === undefined) return undefined;
  return [linesIn(yield* a.rest()), linesIn(yield* b.rest())];
}

const linesIn = (text: string): string[] => (text === "" ? [] : text.replace(/\n$/, "").split("\n"));

function* comm(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "123" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (opts.rest.length !== 2) return reportToolError(io, "missing operand");
  const pair = yield* pairOf(io, opts.rest);
  if (pair === undefined) return 1;
  const [a, b] = pair;
  const show = (column: "1" | "2" | "3", text: string): void => {
    if (opts.has(column)) return;
    const before = ["1", "2"].filter((other) => other < column && !opts.has(other));
    io.out(`${"\t".repeat(before.length)}${text}\n`);
  };
  for (let [i, j] = [0, 0]; i < a.length || j < b.length;) {
    const [x, y] = [a[i], b[j]];
    const order = x === undefined ? 1 : y === undefined ? -1 : byText(x, y);
    show(order < 0 ? "1" : order > 0 ? "2" : "3", (order > 0 ? y : x) ?? "");
    if (order <= 0) i++;
    if (order >= 0) j++;
    yield* io.work(16);
  }
  return 0;
}

function* join(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "", values: "12jtav" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (opts.rest.length !== 2) return reportToolError(io, "missing operand");
  const pair = yield* pairOf(io, opts.rest);
  if (pair === undefined) return 1;
  const by = opts.value("t");
  const [a = [], b = []] = pair.map((lines, side) => {
    const field = Number(opts.value(String(side + 1)) ?? opts.value("j") ?? 1) - 1;
    return lines.map((line) => {
      const cells = by === undefined ? line.trim().split(/\s+/) : line.split(by);
      return { key: cells[field] ?? "", rest: cells.filter((_, i) => i !== field) };
    });
  });
  const only = opts.all("v");
  const show = (key: string, ...rest: (readonly string[])[]): void =>
    io.out(`${[key, ...rest.flat()].join(by ?? " ")}\n`);
  for (let [i, j] = [0, 0]; i < a.length || j < b.length;) {
    const [x, y] = [a[i], b[j]];
    const order = x === undefined ? 1 : y === undefined ? -1 : byText(x.key, y.key);
    const { key, rest } = (order > 0 ? y : x) as { key: string; rest: string[] };
    if (order !== 0) {
      const side = order < 0 ? "1" : "2";
      if (only.includes(side) || opts.all("a").includes(side)) show(key, rest);
    } else if (only.length === 0) for (let n = j; b[n]?.key === key; n++) show(key, rest, b[n]?.rest ?? []);
    // Duplicate keys produce a cross product.
    const keyRepeats = order === 0 && a[i + 1]?.key === key;
    if (order <= 0) i++;
    if (order > 0) j++;
    else if (order === 0 && !keyRepeats) while (b[j]?.key === key) j++;
    yield* io.work(16);
  }
  return 0;
}

function* shuf(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "er", values: "nio" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const [from, to] = (opts.value("i") ?? "").split("-").map(Number);
  const texts = opts.has("e")
    ? [...opts.rest]
    : from === undefined || to === undefined
      ? (yield* new Lines(io, opts.rest).all()).map(({ text }) => text)
      : Array.from({ length: Math.min(1_000_000, Math.max(0, to - from + 1)) }, (_, i) => String(from + i));
  const rng = io.process.kernel.rng(`shuf ${io.process.host.name}`);
  const count = Math.min(texts.length, Number(opts.value("n") ?? texts.length));
  for (let i = 0; i < count; i++) {
    const other = i + rng.below(texts.length - i);
    const chosen = texts[other] as string;
    texts[other] = texts[i] as string;
    io.out(`${chosen}\n`);
    yield* io.work(16);
  }
  return 0;
}

export const orderTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["sort", sort],
  ["uniq", uniq],
  ["comm", comm],
  ["join", join],
  ["shuf", shuf],
]);
