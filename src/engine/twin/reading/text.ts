/** Detects a file's format and text encoding. */
import { trimEnd } from "../../../shared/text/trim";

export type FileFormat =
  | "gzip"
  | "zip"
  | "tar"
  | "xz"
  | "bzip2"
  | "Zstandard"
  | "7-Zip"
  | "RAR"
  | "picture"
  | undefined;

const MAGIC_NUMBERS: readonly (readonly [string, FileFormat])[] = [
  ["1f8b", "gzip"],
  ["504b0304", "zip"],
  ["504b0506", "zip"],
  ["fd377a58", "xz"],
  ["425a68", "bzip2"],
  ["28b52ffd", "Zstandard"],
  ["377abcaf", "7-Zip"],
  ["52617221", "RAR"],
  ...["89504e47", "ffd8ff", "47494638", "52494646", "424d", "00000100"].map(
    (start) => [start, "picture"] as const,
  ),
];
const TAR_MAGIC_OFFSET = 257;

const hex = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");

/** Returns undefined if the file may be text. */
export function detectFileFormat(bytes: Uint8Array): FileFormat {
  const start = hex(bytes.subarray(0, 4));
  const found = MAGIC_NUMBERS.find(([mark]) => start.startsWith(mark));
  return (
    found?.[1] ??
    (hex(bytes.subarray(TAR_MAGIC_OFFSET, TAR_MAGIC_OFFSET + 5)) === "7573746172" ? "tar" : undefined)
  );
}

/** Bytes that Windows-1252 does not assign. */
const UNASSIGNED_BYTES: ReadonlySet<number> = new Set([0x81, 0x8d, 0x8f, 0x90, 0x9d]);
const isTextByte = (byte: number): boolean =>
  !UNASSIGNED_BYTES.has(byte) && (byte >= 32 || (byte >= 9 && byte <= 13));

/** Older Windows programs write this single-byte encoding. */
const decodeWindows1252 = (bytes: Uint8Array): string | undefined =>
  detectFileFormat(bytes) === undefined && bytes.every(isTextByte)
    ? new TextDecoder("windows-1252").decode(bytes)
    : undefined;

/**
 * Decodes UTF-8 or UTF-16, with or without a BOM, and falls back to Windows-1252. Returns undefined for binary data.
 */
export function textOf(bytes: Uint8Array): string | undefined {
  const [first, second] = bytes;
  const isLittle = (first === 0xff && second === 0xfe) || (first !== 0 && second === 0);
  const isBig = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0);
  const encoding = isLittle ? "utf-16le" : isBig ? "utf-16be" : "utf-8";
  try {
    const found = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // Some programs pad files with NUL bytes.
    const plain = trimEnd(found, "\0");
    if (!plain.includes("\0")) return plain;
  } catch {
    // May still be Windows-1252.
  }
  return encoding === "utf-8" ? decodeWindows1252(bytes) : undefined;
}
