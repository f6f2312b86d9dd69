/** Reads the entries of a dropped or picked zip file. */
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { inflate } from "../../../../shared/encoding/gunzip";
import { crc32, readZip, type ZipEntry } from "../../../../shared/encoding/zip";
import { plainPath } from "../../../../shared/text/image-references";
import { baseName, firstPart } from "../../../../shared/text/path";
import { persistenceMessages } from "../../../i18n/persistence";
import type { PickedFile } from "../navigation/layers";

/** A larger archive is a cluster's dump, which is read off the main thread. */
const MAX_ZIP_BYTES = 4 * MAX_FILE_BYTES;
/** Operating systems add these to folders and archives. */
export const SYSTEM_FILE = /(?:^|\/)(?:__MACOSX\/|\._|(?:\.DS_Store|Thumbs\.db|desktop\.ini)$)/i;

interface ZippedFile {
  readonly path: string;
  readonly size: number;
  readonly read: () => Promise<Blob>;
}

const tooLarge = (): Error => new Error(persistenceMessages().tooLarge(MAX_FILE_BYTES / 1024 / 1024));

async function unpack({ packed, method, isEncrypted, size, crc }: ZipEntry): Promise<Blob> {
  if (size > MAX_FILE_BYTES) throw tooLarge();
  const bytes = packed && method === "deflate" ? inflate(packed, size)?.bytes : packed;
  if (!bytes || !method || isEncrypted || bytes.length !== size || crc32(bytes) !== crc)
    throw new Error(persistenceMessages().badZip);
  return new Blob([new Uint8Array(bytes)]);
}

/** Undefined for a file that is no zip file, or too large. */
export async function entriesOf(file: File): Promise<readonly ZippedFile[] | undefined> {
  if (file.size > MAX_ZIP_BYTES || (await file.slice(0, 2).text()) !== "PK") return undefined;
  const entries: ZippedFile[] = [];
  readZip(new Uint8Array(await file.arrayBuffer()), (entry) => {
    if (!/[/\\]$/.test(entry.name))
      entries.push({ path: plainPath(entry.name), size: entry.size, read: () => unpack(entry) });
  });
  return entries;
}

/** Its files are in one folder: the archive's only one, or else one that is named after the archive. */
async function folderIn({ path: name, file }: PickedFile): Promise<readonly PickedFile[]> {
  if (file.size > MAX_ZIP_BYTES) throw tooLarge();
  const entries = (await entriesOf(file))?.filter(({ path }) => !SYSTEM_FILE.test(path));
  if (!entries?.[0]) throw new Error(persistenceMessages().badZip);
  if (entries.reduce((sum, { size }) => sum + size, 0) > MAX_FILE_BYTES) throw tooLarge();
  const top = `${firstPart(entries[0].path)}/`;
  const folder = entries.every(({ path }) => path.startsWith(top)) ? "" : name.replace(/\.zip$/i, "/");
  return Promise.all(
    entries.map(async ({ path, read }) => ({
      path: folder + path,
      file: new File([await read()], baseName(path)),
    })),
  );
}

/** A zip file inside a folder is no folder itself. */
export const isZip = ({ path }: PickedFile): boolean => /^[^/]+\.zip$/i.test(path);

/** Replaces each zip file with the folder that it holds. */
export const unzipped = async (chosen: readonly PickedFile[]): Promise<readonly PickedFile[]> =>
  (await Promise.all(chosen.map(async (one) => (isZip(one) ? folderIn(one) : [one])))).flat();
