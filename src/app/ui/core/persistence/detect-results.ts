/** Detects homework results among files, and inside zip files. */
import { textOf } from "../../../../engine/twin/reading/text";
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import {
  hasResultName,
  looksLikeResult,
  MAX_RESULT_BYTES,
  MAX_RESULT_FILES,
} from "../../../../shared/contracts/result-kind";
import { entriesOf, isZip, sampleOf } from "../../../../shared/contracts/result-archive";
import type { PickedFile } from "../navigation/layers";

/** An archive may be a large cluster dump, so only this many of its files are unpacked. */
const SAMPLE_SIZE = 20;

/** A student may hand in a zip file, of which only the names are checked. */
const hasResultContent = (bytes: Uint8Array): boolean =>
  isZip(bytes)
    ? (entriesOf(bytes) ?? []).some(({ name }) => hasResultName(name))
    : looksLikeResult(textOf(bytes) ?? "");
const bytesOf = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

async function containsResult(file: File): Promise<boolean> {
  if (!isZip(await bytesOf(file.slice(0, 4))))
    return file.size <= MAX_RESULT_BYTES && hasResultContent(await bytesOf(file));
  const entries = (file.size <= MAX_FILE_BYTES && entriesOf(await bytesOf(file))) || [];
  return (
    entries.some(({ name }) => hasResultName(name)) || sampleOf(entries, SAMPLE_SIZE).some(hasResultContent)
  );
}

/** True if any file has the name or the content of a result. */
export async function hasResult(chosen: readonly PickedFile[]): Promise<boolean> {
  if (chosen.some(({ path }) => hasResultName(path))) return true;
  for (const { file } of chosen.slice(0, MAX_RESULT_FILES))
    if (await containsResult(file).catch(() => false)) return true;
  return false;
}
