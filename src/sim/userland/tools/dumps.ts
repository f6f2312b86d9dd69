/** hexdump, xxd, strings and file: what a file holds, byte by byte. */
import { resolvePath } from "../../../shared/path";
import { isProgramText } from "../../../shared/program-text";
import { readJson } from "../../../shared/read-json";
import { utf8 } from "../../api/notation/base64";
import type { Task } from "../../kernel/task";
import type { ShellIo, ShellProgram } from "../shell-io";
import { opened } from "./inputs";
import { options } from "./options";

const ROW = 16;

const hex = (n: number, width: number): string => n.toString(16).padStart(width, "0");
const plain = (bytes: readonly number[]): string =>
  bytes.map((byte) => (byte >= 32 && byte < 127 ? String.fromCodePoint(byte) : ".")).join("");

/** `hexdump -C` */
function canonical(at: number, bytes: readonly number[]): string {
  const halves = [bytes.slice(0, 8), bytes.slice(8)].map((half) =>
    half.map((byte) => hex(byte, 2)).join(" "),
  );
  return `${hex(at, 8)}  ${halves[0]?.padEnd(23)}  ${halves[1]?.padEnd(23)}  |${plain(bytes)}|`;
}

/** `hexdump`: two bytes at a time, the second one first. */
function words(at: number, bytes: readonly number[]): string {
  const pairs = bytes
    .filter((_, i) => i % 2 === 0)
    .map((low, i) => hex(low + 256 * (bytes[2 * i + 1] ?? 0), 4));
  return `${hex(at, 7)} ${pairs.join(" ")}`;
}

/** `xxd` */
function pairs(at: number, bytes: readonly number[]): string {
  const text = bytes.map((byte, i) => hex(byte, 2) + (i % 2 === 1 ? " " : "")).join("");
  return `${hex(at, 8)}: ${text.padEnd(40)} ${plain(bytes)}`;
}

function* textOf(io: ShellIo, name = "-"): Task<string | undefined> {
  return yield* opened(io, name)?.rest() ?? [];
}

const dump = (
  row: (io: ShellIo, canonical: boolean) => (at: number, bytes: readonly number[]) => string,
): ShellProgram =>
  function* dump(io) {
    const given = options(io.args, { flags: "Cv", values: "nl" });
    if (given.problem !== undefined) return io.complain(`${io.name}: ${given.problem}`);
    const text = yield* textOf(io, given.rest[0]);
    if (text === undefined) return 1;
    const most = Number(given.value("n") ?? given.value("l") ?? Infinity);
    const bytes = utf8(text).slice(0, most);
    yield* io.work(bytes.length);
    const line = row(io, given.has("C"));
    let last = "";
    let starred = false;
    for (let at = 0; at < bytes.length; at += ROW) {
      const part = bytes.slice(at, at + ROW);
      // Of rows that are all the same a star stands for those after the first.
      const text = part.join();
      const same = io.name === "hexdump" && !given.has("v") && text === last;
      if (!same) io.out(`${line(at, part)}\n`);
      else if (!starred) io.out("*\n");
      starred = same;
      last = text;
    }
    if (io.name === "hexdump") io.out(`${hex(bytes.length, given.has("C") ? 8 : 7)}\n`);
    return 0;
  };

const strings: ShellProgram = function* strings(io) {
  const given = options(io.args, { flags: "a", values: "n" });
  if (given.problem !== undefined) return io.complain(`${io.name}: ${given.problem}`);
  const text = yield* textOf(io, given.rest[0]);
  const least = Number(given.value("n") ?? 4);
  for (const part of (text ?? "").split(/[^\t -~]+/)) if (part.length >= least) io.out(`${part}\n`);
  return text === undefined ? 1 : 0;
};

/** What a text is, by how it begins. */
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
  const given = options(io.args, { flags: "bL", long: { brief: "b" } });
  if (given.problem !== undefined) return io.complain(`${io.name}: ${given.problem}`);
  if (given.rest.length === 0) return io.complain("Usage: file [-b] FILE...");
  for (const name of given.rest) {
    const path = resolvePath(io.cwd, name);
    const isFolder = name !== "-" && io.files.isFolder(path);
    const text = isFolder ? "" : name === "-" ? yield* io.input.rest(false) : io.files.read(path);
    const missing = `cannot open \`${name}' (No such file or directory)`;
    const kind = isFolder ? "directory" : text === undefined ? missing : kindOf(text);
    io.out(`${given.has("b") ? "" : `${name === "-" ? "/dev/stdin" : name}: `}${kind}\n`);
  }
  return 0;
};

export const dumpTools: ReadonlyMap<string, ShellProgram> = new Map([
  ["hexdump", dump((_, isCanonical) => (isCanonical ? canonical : words))],
  ["xxd", dump(() => pairs)],
  ["strings", strings],
  ["file", file],
]);
