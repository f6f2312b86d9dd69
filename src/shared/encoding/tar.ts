/** Reads and writes POSIX ustar archives, with the long-name extensions of GNU tar and Go. */
import { bytesOfText, textOfBytes } from "./bytes-text";

export interface TarEntry {
  /** The entry's path, without a trailing slash. */
  readonly name: string;
  readonly kind: "file" | "folder" | "link";
  /** Permission bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Seconds since 1970. */
  readonly time: number;
  /** A file's content, or a link's target. */
  readonly text: string;
}

const BLOCK = 512;
const NAME_LENGTH = 100;
/** Type flags: regular entries first, then metadata headers that apply to following entries. */
const TYPES = { file: "0", link: "2", folder: "5" } as const;
const LONG_NAME = "L";
const EXTENDED = "x";
const GLOBAL_HEADER = "g";

/** Returns the archive as a byte string (see `textOfBytes`). */
export function writeTar(entries: readonly TarEntry[]): string {
  const blocks: Uint8Array[] = [];
  for (const entry of entries) {
    const name = bytesOfText(entry.kind === "folder" ? `${entry.name}/` : entry.name);
    const content = entry.kind === "file" ? bytesOfText(entry.text) : new Uint8Array();
    if (name.length > NAME_LENGTH) {
      blocks.push(
        header({ ...entry, kind: "file" }, bytesOfText("././@LongLink"), name.length + 1, LONG_NAME),
      );
      blocks.push(padded(name, 1));
    }
    blocks.push(header(entry, name.subarray(0, NAME_LENGTH), content.length, TYPES[entry.kind]));
    blocks.push(padded(content));
  }
  blocks.push(new Uint8Array(2 * BLOCK));
  return textOfBytes(concatBytes(blocks));
}

function header(
  { mode, uid, gid, time, kind, text }: TarEntry,
  name: Uint8Array,
  size: number,
  type: string,
): Uint8Array {
  const block = new Uint8Array(BLOCK);
  const put = (at: number, value: string): void => block.set(bytesOfText(value), at);
  const octal = (value: number, width: number): string => `${value.toString(8).padStart(width, "0")}\0`;
  block.set(name);
  put(100, octal(mode, 7));
  put(108, octal(uid, 7));
  put(116, octal(gid, 7));
  put(124, octal(size, 11));
  put(136, octal(time, 11));
  put(148, " ".repeat(8));
  put(156, type);
  if (kind === "link") block.set(bytesOfText(text).subarray(0, NAME_LENGTH), 157);
  put(257, "ustar\u000000");
  const sum = block.reduce((total, byte) => total + byte, 0);
  put(148, `${sum.toString(8).padStart(6, "0")}\0 `);
  return block;
}

/** Pads to whole blocks, with at least `zeros` zero bytes. */
function padded(content: Uint8Array, zeros = 0): Uint8Array {
  const all = new Uint8Array(Math.ceil((content.length + zeros) / BLOCK) * BLOCK);
  all.set(content);
  return all;
}

function concatBytes(blocks: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(blocks.reduce((sum, block) => sum + block.length, 0));
  let at = 0;
  for (const block of blocks) {
    all.set(block, at);
    at += block.length;
  }
  return all;
}

/** An entry whose content is a view into the archive's buffer. */
export interface PackedEntry extends Omit<TarEntry, "text"> {
  readonly content: Uint8Array;
  /** A link's target. */
  readonly target: string;
}

/** Returns the entries, or undefined if the archive is invalid or truncated. */
export function readTar(archive: string): readonly TarEntry[] | undefined {
  const entries: TarEntry[] = [];
  const isWhole = unpackTar(bytesOfText(archive), ({ content, target, ...entry }) =>
    entries.push({ ...entry, text: entry.kind === "link" ? target : textOfBytes(content) }),
  );
  return isWhole ? entries : undefined;
}

/**
 * Calls `onEntry` for each entry up to the first damaged one.
 * @returns whether the archive is intact
 */
export function unpackTar(bytes: Uint8Array, onEntry: (entry: PackedEntry) => void): boolean {
  let longName: string | undefined;
  let at = 0;
  while (at + BLOCK <= bytes.length) {
    const block = bytes.subarray(at, at + BLOCK);
    if (block[0] === 0) return true;
    if (!isHeader(block)) return false;
    const field = (from: number, length: number): string => readCString(block.subarray(from, from + length));
    const number = (from: number, length: number): number =>
      Number.parseInt(field(from, length).trim(), 8) || 0;
    const size = number(124, 12);
    const content = bytes.subarray(at + BLOCK, at + BLOCK + size);
    if (content.length < size) return false;
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
    const type = field(156, 1) || TYPES.file;
    if (type === LONG_NAME) longName = readCString(content);
    else if (type === EXTENDED) longName = /(?:^|\n)\d+ path=([^\n]*)\n/.exec(textOfBytes(content))?.[1];
    if (type === LONG_NAME || type === EXTENDED || type === GLOBAL_HEADER) continue;
    const prefix = field(345, 155);
    const name = longName ?? (prefix === "" ? field(0, NAME_LENGTH) : `${prefix}/${field(0, NAME_LENGTH)}`);
    longName = undefined;
    onEntry({
      name: name.replace(/(.)\/+$/, "$1"),
      kind: type === TYPES.folder || name.endsWith("/") ? "folder" : type === TYPES.link ? "link" : "file",
      mode: number(100, 8) & 0o7777,
      uid: number(108, 8),
      gid: number(116, 8),
      time: number(136, 12),
      target: field(157, NAME_LENGTH),
      content,
    });
  }
  return bytes.length > 0 && at >= bytes.length;
}

function isHeader(block: Uint8Array): boolean {
  const checksum = Number.parseInt(readCString(block.subarray(148, 156)).trim(), 8);
  const sum = block.reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 32 : byte), 0);
  return checksum === sum;
}

function readCString(bytes: Uint8Array): string {
  const end = bytes.indexOf(0);
  return textOfBytes(end < 0 ? bytes : bytes.subarray(0, end));
}
