/** Detects homework results among files, and inside zip files. */
import { textOf } from "../../../../engine/twin/reading/text";
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import {
  hasResultName,
  HEADER_BYTES,
  looksLikeResult,
  MAX_RESULT_BYTES,
  MAX_RESULT_FILES,
  startsLikeCourse,
} from "../../../../shared/contracts/result-kind";
import { entriesOf, isZip, sampleOf } from "../../../../shared/contracts/result-archive";
import { readJson } from "../../../../shared/data/read-json";
import { unwrapJson } from "../../../../shared/data/unwrap-json";
import type { PickedFile } from "../navigation/layers";

/** An archive may be a large cluster dump, so only this many of its files are unpacked. */
const SAMPLE_SIZE = 20;

/** A student may hand in a zip file, of which only the names are checked. */
const hasResultContent = (bytes: Uint8Array): boolean =>
  isZip(bytes)
    ? (entriesOf(bytes) ?? []).some(({ name }) => hasResultName(name))
    : looksLikeResult(textOf(bytes) ?? "");
const bytesOf = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

const isCourseFile = async (file: File): Promise<boolean> =>
  startsLikeCourse(await file.slice(0, HEADER_BYTES).text());

/**
 * True for one result that the teacher's tables are not meant for: a saved course, or a file that is cut off.
 * @param isLearning a learner's page is open, where every single result is their own
 */
export async function isOwnResult({ path, file }: PickedFile, isLearning: boolean): Promise<boolean> {
  if (path.includes("/") || isZip(await bytesOf(file.slice(0, 4)))) return false;
  if (isLearning || file.size > MAX_RESULT_BYTES || (await isCourseFile(file))) return true;
  return readJson(unwrapJson(textOf(await bytesOf(file)) ?? "")) === undefined;
}

async function containsResult(file: File): Promise<boolean> {
  if (await isCourseFile(file)) return true;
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
