import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import { detectFileFormat, textOf } from "../../../engine/twin/reading/text";
import { err, ok, type Result } from "../../../shared/result";
import { normalizeNewlines } from "../../../shared/text/newlines";

export type TextError = "too-large" | "archive" | "binary";

/** UTF-16 and CRLF can each double a text's size. */
export const MAX_ENCODING_FACTOR = 4;

/**
 * Reads a file in any common encoding, with LF as its line ending. Reads at most one byte beyond `maxBytes`.
 * @throws if the file cannot be read
 */
export async function readText(file: string, maxBytes: number): Promise<Result<string, TextError>> {
  const bytes = await buffer(createReadStream(file, { end: maxBytes }));
  if (bytes.length > maxBytes) return err("too-large");
  const text = textOf(bytes);
  if (text !== undefined) return ok(normalizeNewlines(text));
  return err((detectFileFormat(bytes) ?? "picture") === "picture" ? "binary" : "archive");
}
