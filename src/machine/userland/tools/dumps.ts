/** Byte-level inspection tools: hexdump, od, xxd, strings and file. */
import { own } from "../../../shared/data/own";
import { resolvePath } from "../../../shared/text/path";
import { isProgramText } from "../../../shared/programs/program-text";
import { readJson } from "../../../shared/data/read-json";
import { fromUtf8, utf8 } from "../../../shared/encoding/base64";
import type { Task } from "../../kernel/task";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { MAX_FILE_CHARS } from "../shell/streams";
import { opened, unsupported } from "./inputs";
import { options } from "./options";

const ROW = 16;

const hex = (n: number, width: number): string => n.toString(16).padStart(width, "0");
const plain = (bytes: readonly number[]): string =>
  bytes.map((byte) => (byte >= 32 && byte < 127 ? String.fromCodePoint(byte) : ".")).join("");

/** Formats a row for `hexdump -C`. */
function canonical(at: number, bytes: readonly number[]): string {
  const halves = [bytes.slice(0, 8), bytes.slice(8)].map((half) =>
    half.map((byte) => hex(byte, 2)).join(" "),
  );
  return `${hex(at, 8)}  ${halves[0]?.padEnd(23)}  ${halves[1]?.padEnd(23)}  |${plain(bytes)}|`;
}

/** Formats a row for `hexdump` as little-endian 16-bit words. */
function words(at: number, bytes: readonly number[]): string {
  const pairs = bytes
    .filter((_, i) => i % 2 === 0)
    .map((low, i) => hex(low + 256 * (bytes[2 * i + 1] ?? 0), 4));
  return `${hex(at, 7)} ${pairs.join(" ")}`;
}

/** Formats a row for `xxd`. */
function pairs(at: number, bytes: readonly number[]): string {
  const text = bytes.map((byte, i) => hex(byte, 2) + (i % 2 === 1 ? " " : "")).join("");
  return `${hex(at, 8)}: ${text.padEnd(40)} ${plain(bytes)}`;
}

/** @param maxChars read limit, because some files are endless */
function* textOf(io: ShellIo, name = "-", maxChars = Infinity): Task<string | undefined> {
  const input = opened(io, name);
  if (input === undefined || maxChars === Infinity) return yield* input?.rest() ?? [];
  let text = "";
  while (text.length < Math.min(maxChars, MAX_FILE_CHARS)) {
    const piece = yield* input.some();
    if (piece === undefined) break;
    text += piece.text;
  }
  return text;
}

/** `xxd -p` */
function plainHex(io: ShellIo, bytes: readonly number[], width: number): number {
  for (const row of rowsOf(bytes, Math.max(1, width)))
    io.out(`${row.map((byte) => hex(byte, 2)).join("")}\n`);
  return 0;
}

const rowsOf = (bytes: readonly number[], width: number): readonly (readonly number[])[] =>
  Array.from({ length: Math.ceil(bytes.length / width) }, (_, i) => bytes.slice(i * width, (i + 1) * width));

/** `xxd -r` */
function undumped(io: ShellIo, text: string, isPlain: boolean): number {
  const digits = isPlain ? text : text.replaceAll(/^\w+: (.*?)(?: {2}.*)?$/gm, "$1");
  const made = fromUtf8((digits.match(/[\da-f]{2}/gi) ?? []).map((pair) => Number.parseInt(pair, 16)));
  return made === undefined ? io.printError("xxd: binary output is not simulated") : (io.out(made), 0);
}

const ESCAPES: Readonly<Record<number, string>> = {
  0: "\\0",
  7: "\\a",
  8: "\\b",
  9: "\\t",
  10: "\\n",
  11: "\\v",
  12: "\\f",
  13: "\\r",
};
const BASES: Readonly<Record<string, number>> = { o: 8, d: 10, u: 10, x: 16 };
/** Maps od's shorthand flags to `-t` types. */
const TYPES: Readonly<Record<string, string>> = { b: "o1", c: "c", d: "u2", i: "d4", o: "o2", x: "x2" };

/** One column of `od -t TYPE`. */
function cell(type: string, size: number, bytes: readonly number[]): string {
  const n = bytes.reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
  if (type === "c")
    return (
      ESCAPES[Number(n)] ?? (n < 32 || n > 126 ? n.toString(8).padStart(3, "0") : plain(bytes))
    ).padStart(3);
  const base = BASES[type] ?? 8;
  const width = BigInt.asUintN(8 * size, -1n).toString(base).length;
  if (type === "d") return String(BigInt.asIntN(8 * size, n)).padStart(width + 1);
  return n.toString(base).padStart(width, type === "u" ? " " : "0");
}

/** `od -c`, `od -An -N4 -tu4 /dev/urandom` */
const od: ShellProgram = function* od(io) {
  const opts = options(io.args, { flags: "bcdiovx", values: "ANt" });
  const typeSpec = opts.value("t") ?? Object.entries(TYPES).find(([flag]) => opts.has(flag))?.[1] ?? "o2";
  const [, type, size = type === "c" ? 1 : 4] = /^(c$|[doux])([1248])?$/.exec(typeSpec) ?? [];
  if (opts.problem !== undefined || type === undefined)
    return unsupported(io, opts.problem ?? `invalid type string '${typeSpec}'`);
  const maxChars = Number(opts.value("N") ?? Infinity);
  const text = yield* textOf(io, opts.rest[0], maxChars);
  if (text === undefined) return 1;
  const bytes = utf8(text).slice(0, maxChars);
  yield* io.work(10 * bytes.length);
  const base = own(BASES, opts.value("A") ?? "o");
  const place = (at: number): string =>
    base === undefined ? "" : at.toString(base).padStart(base === 16 ? 6 : 7, "0");
  const rows = rowsOf(bytes, ROW).map((row) =>
    rowsOf(row, Number(size))
      .map((part) => ` ${cell(type, Number(size), part)}`)
      .join(""),
  );
  for (const [i, row] of rows.entries())
    if (opts.has("v") || row !== rows[i - 1]) io.out(`${place(i * ROW)}${row}\n`);
    else if (row !== rows[i - 2]) io.out("*\n");
  if (base !== undefined) io.out(`${place(bytes.length)}\n`);
  return 0;
};

const dump = (
  row: (io: ShellIo, canonical: boolean) => (at: number, bytes: readonly number[]) => string,
): ShellProgram =>
  function* dump(io) {
    const opts = options(
      io.args.map((arg) => (arg === "-ps" ? "-p" : arg)),
      io.name === "xxd" ? { flags: "pr", values: "lc" } : { flags: "Cv", values: "n" },
    );
    if (opts.problem !== undefined) return io.printError(`${io.name}: ${opts.problem}`);
    const maxChars = Number(opts.value("n") ?? opts.value("l") ?? Infinity);
    const text = yield* textOf(io, opts.rest[0], maxChars);
    if (text === undefined) return 1;
    const bytes = utf8(text).slice(0, maxChars);
    yield* io.work(bytes.length);
    if (opts.has("r")) return undumped(io, text, opts.has("p"));
    if (opts.has("p")) return plainHex(io, bytes, Number(opts.value("c") ?? 30) || bytes.length);
    const line = row(io, opts.has("C"));
    let last = "";
    let starred = false;
    for (let at = 0; at < bytes.length; at += ROW) {
      const part = bytes.slice(at, at + ROW);
      // Collapse repeated rows into `*`.
      const text = part.join();
      const same = io.name === "hexdump" && !opts.has("v") && text === last;
      if (!same) io.out(`${line(at, part)}\n`);
      else if (!starred) io.out("*\n");
      starred = same;
      last = text;
    }
    if (io.name === "hexdump") io.out(`${hex(bytes.length, opts.has("C") ? 8 : 7)}\n`);
    return 0;
  };

const strings: ShellProgram = function* strings(io) {
  const opts = options(io.args, { flags: "a", values: "n" });
  if (opts.problem !== undefined) return io.printError(`${io.name}: ${opts.problem}`);
  const text = yield* textOf(io, opts.rest[0]);
  const minLength = Number(opts.value("n") ?? 4);
  for (const part of (text ?? "").split(/[^\t -~]+/)) if (part.length >= minLength) io.out(`${part}\n`);
  return text === undefined ? 1 : 0;
};

/** Detects a file's type from its first bytes. */
function kindOf(text: string): string {
  if (text === "") return "empty";
  if (text.startsWith("\u001F\uDC8B")) return "gzip compressed data, from Unix";
  if (text.slice(257, 262) === "ustar") return "POSIX tar archive";
  if (isProgramText(text)) return "ELF 64-bit LSB executable, x86-64";
  if (text.includes("\0") || /\p{Surrogate}/u.test(text)) return "data";
  if (/^\s*[[{]/.test(text) && readJson(text) !== undefined) return "JSON text data";
  if (text.startsWith("-----BEGIN CERTIFICATE-----")) return "PEM certificate";
  const letters = /\P{ASCII}/u.test(text) ? "Unicode text, UTF-8 text" : "ASCII text";
  const runner = /^#! *(\S+)/.exec(text)?.[1];
  const kind = runner === undefined ? letters : `a ${runner} script, ${letters} executable`;
  return text.includes("\r\n") ? `${kind}, with CRLF line terminators` : kind;
}

const file: ShellProgram = function* file(io) {
  const opts = options(io.args, { flags: "bL", long: { brief: "b" } });
  if (opts.problem !== undefined) return io.printError(`${io.name}: ${opts.problem}`);
  if (opts.rest.length === 0) return io.printError("Usage: file [-b] FILE...");
  for (const name of opts.rest) {
    const path = resolvePath(io.cwd, name);
    const isFolder = name !== "-" && io.files.isFolder(path);
    const text = isFolder ? "" : name === "-" ? yield* io.input.rest(false) : io.files.read(path);
    const missing = `cannot open \`${name}' (No such file or directory)`;
    const kind = isFolder ? "directory" : text === undefined ? missing : kindOf(text);
    io.out(`${opts.has("b") ? "" : `${name === "-" ? "/dev/stdin" : name}: `}${kind}\n`);
  }
  return 0;
};

export const dumpTools: ReadonlyMap<string, ShellProgram> = new Map([
  ["hexdump", dump((_, isCanonical) => (isCanonical ? canonical : words))],
  ["xxd", dump(() => pairs)],
  ["od", od],
  ["strings", strings],
  ["file", file],
]);
