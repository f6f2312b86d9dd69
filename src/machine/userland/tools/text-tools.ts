/** Text tools: wc, cut, tr, paste, rev, nl, fold, column, base64. */
import { textOfBytes } from "../../../shared/encoding/bytes-text";
import { decodeBytes, encodeBase64, utf8 } from "../../../shared/encoding/base64";
import { unescaped } from "../../shell/escapes";
import type { Task } from "../../kernel/task";
import { LimitExceededError } from "../process/effort";
import type { Pipe } from "../shell/pipe";
import { MAX_FILE_CHARS } from "../shell/streams";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { emit, Lines, reportToolError, opened, unsupported } from "./inputs";
import { options } from "./options";
import { letterSet } from "./letter-set";

const WC = { lines: "l", words: "w", bytes: "c", chars: "m", "max-line-length": "L" };

function* wc(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "lwcmL", long: WC });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const wanted = Array.from("lwmcL").filter((letter) => opts.has(letter));
  const shown = wanted.length === 0 ? ["l", "w", "c"] : wanted;
  const found: { readonly name: string; readonly counts: Record<string, number> }[] = [];
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const input = opened(io, name);
    if (input === undefined) continue;
    const counts = { l: 0, w: 0, c: 0, m: 0, L: 0 };
    for (let row = yield* input.row(); row !== undefined; row = yield* input.row()) {
      const end = row.whole ? 1 : 0;
      counts.l += end;
      counts.w += row.text.match(/\S+/g)?.length ?? 0;
      counts.m += row.text.length + end;
      counts.c +=
        (opts.has("m") || /[^\0-\u007F]/.test(row.text) ? utf8(row.text).length : row.text.length) + end;
      counts.L = Math.max(counts.L, row.text.length);
    }
    found.push({ name, counts });
  }
  const sum = (letter: string): number => found.reduce((n, { counts }) => n + (counts[letter] ?? 0), 0);
  const total = Object.fromEntries(Array.from("lwcm", (letter) => [letter, sum(letter)]));
  // The column width depends on the total byte count, which is not known in advance for stdin.
  const isKnown = opts.rest.length > 0 && !opts.rest.includes("-");
  const isOne = shown.length === 1 && opts.rest.length <= 1;
  const { busybox } = io.place.system.dialect;
  const width = isOne ? 1 : busybox ? 9 : isKnown ? String(sum("c")).length : 7;
  const all =
    found.length > 1
      ? [
          ...found,
          {
            name: "total",
            counts: { ...total, L: Math.max(...found.map(({ counts }) => counts["L"] ?? 0)) },
          },
        ]
      : found;
  for (const { name, counts } of all) {
    const columns = shown.map((letter) => String(counts[letter] ?? 0).padStart(width));
    io.out(`${columns.join(" ")}${name === "-" ? "" : ` ${name}`}\n`);
  }
  return found.length < opts.rest.length ? 1 : 0;
}

const RANGES = /^(?:\d+(?:-\d*)?|-\d+)(?:[, ](?:\d+(?:-\d*)?|-\d+))*$/;

/** Compiles a range list such as `1,3-5,7-` to a predicate. */
const inList = (list: string): ((n: number) => boolean) => {
  const ranges = list.split(/[, ]/).map((range) => {
    const [from = "", to] = range.split("-");
    const low = from === "" ? 1 : Number(from);
    return [low, to === undefined ? low : to === "" ? Number.POSITIVE_INFINITY : Number(to)] as const;
  });
  return (n) => ranges.some(([low, high]) => n >= low && n <= high);
};

const CUT = { delimiter: "d", fields: "f", characters: "c", bytes: "b", "only-delimited": "s" };

function* cut(io: ShellIo): Task<number> {
  const long = { ...CUT, complement: "!", "output-delimiter": "o" };
  const opts = options(io.args, { flags: "s!n", values: "dfcbo", long });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const fields = opts.value("f");
  const list = fields ?? opts.value("c") ?? opts.value("b");
  if (list === undefined)
    return reportToolError(io, "you must specify a list of bytes, characters, or fields");
  if (!RANGES.test(list))
    return reportToolError(
      io,
      `invalid ${fields === undefined ? "byte/character position" : "field value"} '${list}'`,
    );
  const delimiter = opts.value("d") ?? "\t";
  if (delimiter.length !== 1) return reportToolError(io, "the delimiter must be a single character");
  const isIn = inList(list);
  const by = fields === undefined ? "" : delimiter;
  const lines = new Lines(io, opts.rest);
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    if (by !== "" && !row.text.includes(by)) {
      if (!opts.has("s")) emit(io, { ...row, whole: true });
      continue;
    }
    const kept = row.text.split(by).filter((_, i) => isIn(i + 1) !== opts.has("!"));
    emit(io, { ...row, text: kept.join(opts.value("o") ?? by), whole: true });
  }
  return lines.failed ? 1 : 0;
}

const TR = { delete: "d", "squeeze-repeats": "s", complement: "c", "truncate-set1": "t" };

function* tr(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "dscCt", strict: true, long: TR });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const [first, second] = opts.rest;
  if (first === undefined) return reportToolError(io, "missing operand");
  const deletes = opts.has("d");
  const squeezes = opts.has("s");
  if (second === undefined && !deletes && !squeezes) {
    const why = "\nTwo strings must be given when translating.";
    return reportToolError(io, `missing operand after '${first}'${why}`);
  }
  const other = opts.has("c") || opts.has("C");
  const from = letterSet(first);
  const to = letterSet(second ?? "");
  if (from === undefined || to === undefined)
    return reportToolError(io, "range-endpoints are in reverse collating sequence order");
  const places = new Map([...from].toReversed().map((c, i) => [c, from.length - 1 - i]));
  const [targets, last] = [new Set(to), to.at(-1)];
  const isIn = (c: string): boolean => places.has(c) !== other;
  const translates = second !== undefined && !deletes;
  let before = "";
  for (;;) {
    const piece = yield* io.input.some();
    if (piece === undefined) return 0;
    let made = "";
    for (const c of piece.text) {
      if (deletes && isIn(c)) continue;
      const place = other ? undefined : places.get(c);
      const fresh = translates && isIn(c) ? ((place === undefined ? undefined : to[place]) ?? last ?? c) : c;
      // Squeezing uses the second set, or the first if there is only one.
      if (squeezes && fresh === before && (second === undefined ? isIn(fresh) : targets.has(fresh))) continue;
      made += before = fresh;
    }
    if (made !== "") io.out(made, piece.ref);
    yield* io.work(piece.text.length);
  }
}

function* base64(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "dDi",
    values: "w",
    long: { decode: "d", wrap: "w", "ignore-garbage": "i" },
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const input = opened(io, opts.rest[0] ?? "-");
  if (input === undefined) return 1;
  const text = yield* input.rest();
  yield* io.work(text.length);
  if (opts.has("d") || opts.has("D")) {
    const digits = text.replace(opts.has("i") ? /[^A-Za-z0-9+/=]/g : /\s/g, "");
    // Decode the valid prefix: tokens lack padding, and users read the output that precedes the error.
    const [begun = ""] = /^[A-Za-z0-9+/=]*/.exec(digits) ?? [];
    const bytes = (begun.match(/[^=]+/g) ?? []).flatMap((run) => {
      const whole = run.length % 4 === 1 ? run.slice(0, -1) : run;
      return decodeBytes(whole.padEnd(Math.ceil(whole.length / 4) * 4, "=")) ?? [];
    });
    io.out(textOfBytes(Uint8Array.from(bytes)));
    return begun === digits && digits.length % 4 === 0 ? 0 : reportToolError(io, "invalid input");
  }
  const wrap = Number(opts.value("w") ?? "76");
  const encoded = encodeBase64(text);
  if (!(wrap > 0)) io.out(encoded);
  else for (let i = 0; i < encoded.length; i += wrap) io.out(`${encoded.slice(i, i + wrap)}\n`);
  return 0;
}

function* rev(io: ShellIo): Task<number> {
  const lines = new Lines(io, io.args);
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next())
    emit(io, { ...row, text: Array.from(row.text).reverse().join("") });
  return lines.failed ? 1 : 0;
}

/** `paste -sd, FILE`: joins lines across files, or within each file with `-s`. Each `-` reads a line of stdin. */
function* paste(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "sz", values: "d", long: { serial: "s", delimiters: "d" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const signs = Array.from(unescaped(opts.value("d") ?? "\t").replaceAll("\0", ""));
  const inputs = (opts.rest.length === 0 ? ["-"] : opts.rest).map((name) => opened(io, name));
  const joined = (cells: readonly string[]): void =>
    io.out(
      `${cells.map((cell, i) => (i === 0 ? "" : (signs[(i - 1) % signs.length] ?? "")) + cell).join("")}\n`,
    );
  if (inputs.includes(undefined)) return 1;
  if (opts.has("s")) {
    for (const input of inputs) {
      const cells: string[] = [];
      for (let row = yield* input?.row() ?? []; row !== undefined; row = yield* input?.row() ?? [])
        cells.push(row.text);
      joined(cells);
    }
    return 0;
  }
  for (;;) {
    const cells: (string | undefined)[] = [];
    for (const input of inputs) cells.push((yield* input?.row() ?? [])?.text);
    if (cells.every((cell) => cell === undefined)) return 0;
    joined(cells.map((cell) => cell ?? ""));
  }
}

function* nl(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "p", values: "bwsnvi" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const width = Number(opts.value("w") ?? 6);
  const [format = "rn", by = "\t"] = [opts.value("n"), opts.value("s")];
  let n = Number(opts.value("v") ?? 1);
  const lines = new Lines(io, opts.rest);
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    const isCounted = opts.value("b") === "a" || (row.text !== "" && opts.value("b") !== "n");
    const number =
      format === "ln" ? String(n).padEnd(width) : String(n).padStart(width, format === "rz" ? "0" : " ");
    io.row(isCounted ? `${number}${by}${row.text}` : " ".repeat(width + 1) + row.text, row.ref);
    if (isCounted) n += Number(opts.value("i") ?? 1);
  }
  return lines.failed ? 1 : 0;
}

function* fold(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "sb",
    values: "w",
    long: { width: "w", spaces: "s" },
    number: "w",
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const width = Number(opts.value("w") ?? 80);
  if (!(width >= 1)) return reportToolError(io, `invalid number of columns: '${opts.value("w")}'`);
  let code = 0;
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const input = opened(io, name);
    if (input === undefined) code = 1;
    else yield* folded(io, input, width, opts.has("s"));
  }
  return code;
}

/** Folds input without waiting for a newline, so that it works on streams such as /dev/urandom. */
function* folded(io: ShellIo, input: Pipe, width: number, atBlanks: boolean): Task {
  let rest = "";
  for (let piece = yield* input.some(); piece !== undefined; piece = yield* input.some()) {
    const lines = (rest + piece.text).split("\n");
    for (const [i, line] of lines.entries()) {
      for (rest = line; rest.length > width; yield* io.work(16)) {
        const end = (atBlanks ? rest.lastIndexOf(" ", width - 1) + 1 : 0) || width;
        io.row(rest.slice(0, end), piece.ref);
        rest = rest.slice(end);
      }
      if (i < lines.length - 1) io.row(rest, piece.ref);
    }
    if (rest.length > MAX_FILE_CHARS) throw new LimitExceededError("memory exhausted");
  }
  io.out(rest);
}

/** `column -t`: aligns fields into a table. */
function* column(io: ShellIo): Task<number> {
  const long = { table: "t", separator: "s", "output-separator": "o", "table-columns": "N" };
  const opts = options(io.args, { flags: "tenLx", values: "socNR", long });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (!opts.has("t")) return reportToolError(io, "Kubarium supports only tables (-t)");
  const by = opts.value("s");
  const lines = new Lines(io, opts.rest);
  const rows = (yield* lines.all())
    .filter(({ text }) => text.trim() !== "")
    .map(({ text, ref }) => {
      const cells =
        by === undefined
          ? text.trim().split(/[ \t]+/)
          : text.split(new RegExp(`[${by.replace(/[\\\]^-]/g, "\\$&")}]+`));
      return { cells, ref };
    });
  const names = opts.value("N")?.split(",");
  if (names !== undefined) rows.unshift({ cells: names, ref: undefined });
  const widths: number[] = [];
  for (const { cells } of rows)
    for (const [i, cell] of cells.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  yield* io.work(rows.length * 16);
  for (const { cells, ref } of rows) {
    const shown = cells.map((cell, i) =>
      i === cells.length - 1 && i === widths.length - 1 ? cell : cell.padEnd(widths[i] ?? 0),
    );
    io.row(shown.join(opts.value("o") ?? "  ").trimEnd(), ref);
  }
  return lines.failed ? 1 : 0;
}

export const textTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["wc", wc],
  ["cut", cut],
  ["tr", tr],
  ["base64", base64],
  ["rev", rev],
  ["paste", paste],
  ["nl", nl],
  ["fold", fold],
  ["column", column],
]);
