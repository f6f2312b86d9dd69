/** Finds a deck and its images among picked files, in a folder or in a zip file. */
import { isDeck } from "../../../../shared/contracts/deck-header";
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { readImages } from "../../../../shared/text/image-references";
import { baseName } from "../../../../shared/text/path";
import type { DeckAsset, DeckFiles, PickedFile } from "../navigation/layers";
import { decode } from "./decode";
import { HEADER_BYTES, readImageHeader } from "./image-header";
import { entriesOf, SYSTEM_FILE } from "./zip-files";

/** A repository can have thousands of texts, so only those nearest to its root are read. */
const MAX_TEXTS = 50;
const MARKDOWN = /\.(?:md|markdown)$/i;
const IMAGE = /\.(?:png|jpe?g|webp|svg)$/i;

const startOf = async (file: Blob): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, HEADER_BYTES).arrayBuffer());

async function textOf({ read }: DeckAsset): Promise<string> {
  const file = await read();
  return file.size > MAX_FILE_BYTES ? "" : decode(new Uint8Array(await file.arrayBuffer()));
}

async function deckAmong(all: readonly DeckAsset[], isArchive: boolean): Promise<DeckFiles | undefined> {
  const files = all.filter(({ path }) => !SYSTEM_FILE.test(path));
  const others = files.filter(({ path }) => !IMAGE.test(path));
  /** Beside nothing but images, a text needs no front matter to be a deck. */
  const isAlone = others.length === 1 && files.length > 1;
  /** A repository goes to the workstation, unless the deck lies at its root and has its images there. */
  const hasManifests = others.some(({ path }) => /\.ya?ml$/i.test(path));
  const names = new Set(files.map(({ path }) => baseName(path).toLowerCase()));
  const texts = others
    .filter(({ path }) => isAlone || MARKDOWN.test(path))
    .toSorted((a, b) => a.path.split("/").length - b.path.split("/").length);
  for (const text of texts.slice(0, MAX_TEXTS)) {
    const isMarkdown = isAlone && MARKDOWN.test(text.path);
    const content = await (isMarkdown ? textOf(text) : textOf(text).catch(() => ""));
    const hasImages = content.includes("![");
    if (!(isDeck(content) ? isArchive || isAlone || hasImages : isMarkdown && hasImages)) continue;
    const hasOwnImages = (): boolean =>
      readImages(content).images.some(
        ({ name, isRemote }) => !isRemote && names.has(baseName(name).toLowerCase()),
      );
    if (hasManifests && (text.path.split("/").length > 2 || !hasOwnImages())) continue;
    const name = baseName(text.path);
    const folder = text.path.slice(0, -name.length);
    const assets = files
      .filter((file) => file !== text)
      .map(({ path, read }) => ({ path: path.startsWith(folder) ? path.slice(folder.length) : path, read }));
    return { file: { name, content }, assets };
  }
  return undefined;
}

const assetOf = ({ path, file }: PickedFile): DeckAsset => ({ path, read: () => Promise.resolve(file) });

/** A format that decks do not accept counts too, so that it is refused with the reason. */
async function areImages(chosen: readonly PickedFile[]): Promise<boolean> {
  for (const { file } of chosen)
    if (!file.type.startsWith("image/") && !readImageHeader(await startOf(file))) return false;
  return chosen.length > 0;
}

/**
 * Undefined for other files, and for a plain deck file.
 * @param takesImages images without a deck are meant for the deck that is listed
 */
export async function findDeckFiles(
  picked: readonly PickedFile[],
  takesImages: boolean,
): Promise<DeckFiles | undefined> {
  const chosen = picked.filter(({ path }) => !SYSTEM_FILE.test(path));
  const assets = chosen.map(assetOf);
  if (takesImages && (await areImages(chosen))) return { assets };
  const entries = chosen.length === 1 && chosen[0] ? await entriesOf(chosen[0].file) : undefined;
  return deckAmong(entries ?? assets, entries !== undefined);
}
