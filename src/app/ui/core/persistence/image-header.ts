/** Recognizes an image file by its content, and reads its size without decoding it. */

export type ImageHeader =
  | { readonly type: "image/svg+xml" }
  /** The size is 0 if the header is damaged. */
  | {
      readonly type: "image/png" | "image/jpeg" | "image/webp";
      readonly width: number;
      readonly height: number;
    };

/** An SVG's first element comes within this many bytes. */
export const HEADER_BYTES = 16_384;

const ascii = (bytes: Uint8Array, from: number, to: number): string =>
  String.fromCodePoint(...bytes.subarray(from, to));
const bigEndian = (bytes: Uint8Array, at: number, size: number): number =>
  bytes.subarray(at, at + size).reduce((sum, byte) => sum * 256 + byte, 0);
const littleEndian = (bytes: Uint8Array, at: number, size: number): number =>
  bytes.subarray(at, at + size).reduceRight((sum, byte) => sum * 256 + byte, 0);

function jpegSize(bytes: Uint8Array): readonly [number, number] {
  for (let at = 2; at < bytes.length;) {
    const marker = bytes[at + 1] ?? 0;
    // Decoders skip stray bytes, and markers that have no segment.
    if (bytes[at] !== 0xff || marker === 0xff || marker < 0xc0 || (marker >= 0xd0 && marker <= 0xd9)) at++;
    else if (marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker))
      return [bigEndian(bytes, at + 7, 2), bigEndian(bytes, at + 5, 2)];
    else at += 2 + bigEndian(bytes, at + 2, 2);
  }
  return [0, 0];
}

function webpSize(bytes: Uint8Array): readonly [number, number] {
  const chunk = ascii(bytes, 12, 16);
  if (chunk === "VP8X") return [littleEndian(bytes, 24, 3) + 1, littleEndian(bytes, 27, 3) + 1];
  if (chunk === "VP8 ") return [littleEndian(bytes, 26, 2) & 0x3fff, littleEndian(bytes, 28, 2) & 0x3fff];
  const bits = littleEndian(bytes, 21, 4);
  return chunk === "VP8L" ? [(bits & 0x3fff) + 1, ((bits >>> 14) & 0x3fff) + 1] : [0, 0];
}

function pngSize(bytes: Uint8Array): readonly [number, number] {
  return ascii(bytes, 12, 16) === "IHDR" ? [bigEndian(bytes, 16, 4), bigEndian(bytes, 20, 4)] : [0, 0];
}

/** Decodes an XML file by its byte order mark or its declaration. */
export function xmlTextOf(bytes: Uint8Array): string {
  const start = ascii(bytes, 0, 100);
  const isLatin = /^<\?xml[^>]*encoding=["'](?:iso-8859-1|windows-1252)["']/i.test(start);
  const utf16 = start.startsWith("\xFF\xFE") ? "utf-16le" : start.startsWith("\xFE\xFF") && "utf-16be";
  return new TextDecoder(utf16 || (isLatin ? "windows-1252" : "utf8")).decode(bytes);
}

function isSvg(bytes: Uint8Array): boolean {
  const text = xmlTextOf(bytes.subarray(0, HEADER_BYTES));
  const prolog = /<!--.*?(?:-->|$)|<[?!][^<>]*>?|\]\s*>/gs;
  return /^\s*<(?:\w+:)?svg[\s>/]/.test(text.replaceAll(prolog, ""));
}

export function readImageHeader(bytes: Uint8Array): ImageHeader | undefined {
  const start = ascii(bytes, 0, 12);
  const sized = (type: ImageHeader["type"], [width, height]: readonly [number, number]): ImageHeader => ({
    type,
    width,
    height,
  });
  if (start.startsWith("\x89PNG\r\n")) return sized("image/png", pngSize(bytes));
  if (start.startsWith("\xFF\xD8\xFF")) return sized("image/jpeg", jpegSize(bytes));
  if (start.startsWith("RIFF") && start.endsWith("WEBP")) return sized("image/webp", webpSize(bytes));
  return isSvg(bytes) ? { type: "image/svg+xml" } : undefined;
}
