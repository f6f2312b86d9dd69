/** Unpacks the zip file in which a learning platform delivers the submissions of a class. */
import { MAX_FILE_BYTES } from "./file-limit";
import { hasResultName, MAX_RESULT_BYTES, MAX_RESULT_FILES } from "./result-kind";
import { inflate } from "../encoding/gunzip";
import { crc32, readZip, type ZipEntry } from "../encoding/zip";

export interface ArchiveError {
  readonly key: "not-a-result" | "too-large" | "damaged-archive" | "unsupported-archive" | "large-archive";
}

export interface ArchivedFile {
  /** Begins with the archive's own path. */
  readonly path: string;
  readonly content: Uint8Array<ArrayBuffer> | ArchiveError;
}

/** The number of files and unpacked bytes that may still be read. */
interface Budget {
  files: number;
  bytes: number;
}

/** A larger entry is unpacked only if its name suggests a result, so that scans and reports use up no budget. */
const MAX_UNNAMED_BYTES = 512 * 1024;

const isTooLarge = ({ name, size }: ZipEntry): boolean =>
  size > (hasResultName(name) || /\.(?:json|zip)$/i.test(name) ? MAX_RESULT_BYTES : MAX_UNNAMED_BYTES);

/** The reason against a file that exceeds `MAX_RESULT_BYTES`. */
export const sizeError = (path: string): ArchiveError => ({
  key: hasResultName(path) ? "too-large" : "not-a-result",
});

export const isZip = ([p, k, third]: Uint8Array): boolean =>
  p === 0x50 && k === 0x4b && (third === 3 || third === 5);

/** Operating systems add hidden files to folders and archives. */
export const isHidden = (path: string): boolean => /(?:^|\/)\.[^/]*$/.test(path);

/** Undefined if the directory is truncated. */
export function entriesOf(zip: Uint8Array): readonly ZipEntry[] | undefined {
  const entries: ZipEntry[] = [];
  const isWhole = readZip(zip, (entry) => {
    // Some Windows programs write backslashes.
    const name = entry.name.replaceAll("\\", "/");
    if (!name.endsWith("/") && !isHidden(name)) entries.push({ ...entry, name });
  });
  return isWhole ? entries : undefined;
}

function contentOf(entry: ZipEntry, budget: Budget): ArchivedFile["content"] {
  const { packed, size, method, crc, isEncrypted } = entry;
  if (isTooLarge(entry)) return sizeError(entry.name);
  if (isEncrypted || method === undefined) return { key: "unsupported-archive" };
  if (packed === undefined) return { key: "damaged-archive" };
  const bytes = method === "stored" ? packed : inflate(packed, Math.max(size, MAX_UNNAMED_BYTES))?.bytes;
  // An entry that hides its size is costly to detect, so it ends the reading.
  budget.bytes -= Math.max(0, packed.length - size, (bytes?.length ?? Infinity) - size);
  return bytes?.length === size && crc32(bytes) === crc ? new Uint8Array(bytes) : { key: "damaged-archive" };
}

/** Pauses before each entry, so that the page can handle input. */
type Unpacking = Generator<undefined, readonly ArchivedFile[]>;

/** An archive that exceeds the budget is refused as a whole, and leaves the budget as it was. */
function* unpack(path: string, zip: Uint8Array, outer: Budget, isNested: boolean): Unpacking {
  const entries = entriesOf(zip);
  if (entries === undefined) return [{ path, content: { key: "damaged-archive" } }];
  if (entries.length === 0) return [{ path, content: { key: "not-a-result" } }];
  // Larger entries are no results, and stay packed.
  const bytes = entries.reduce((sum, entry) => sum + (isTooLarge(entry) ? 0 : entry.size), 0);
  const budget = { files: outer.files - entries.length, bytes: outer.bytes - bytes };
  const isExceeded = (): boolean => budget.files < 0 || budget.bytes < 0;
  const files: ArchivedFile[] = [];
  for (const entry of entries) {
    if (isExceeded()) break;
    yield;
    const inner = { path: `${path}/${entry.name}`, content: contentOf(entry, budget) };
    // A student may hand in a zip file. Office documents are zip files too, but have other names.
    if (!isNested && inner.content instanceof Uint8Array && /\.zip$/i.test(entry.name))
      files.push(...(yield* unpack(inner.path, inner.content, budget, true)));
    else files.push(inner);
  }
  if (isExceeded()) return [{ path, content: { key: "large-archive" } }];
  Object.assign(outer, budget);
  return files;
}

/** A bad entry, or a student's own zip file, does not affect the others. */
export const readArchive = (path: string, zip: Uint8Array): Unpacking =>
  unpack(path, zip, { files: MAX_RESULT_FILES, bytes: MAX_FILE_BYTES }, false);

/** Unpacks up to `count` files, to find out quickly what an archive contains. */
export function sampleOf(entries: readonly ZipEntry[], count: number): readonly Uint8Array[] {
  const budget = { files: count, bytes: count * MAX_UNNAMED_BYTES };
  return entries
    .filter(({ size }) => size <= MAX_UNNAMED_BYTES)
    .slice(0, count)
    .map((entry) => budget.bytes >= 0 && contentOf(entry, budget))
    .filter((content) => content instanceof Uint8Array);
}
