/** Stores each image once, in a record of its own, since the decks' record is written after each edit. */
import { del, get, set, update, type UseStore } from "idb-keyval";
import type { SlideImage } from "../../../../../shared/contracts/images";
import { imageIdsIn } from "../../../../../shared/text/image-references";
import { baseName } from "../../../../../shared/text/path";
import { imageLoaded, imageWithId } from "../../../core/session/images";
import type { DeckContent } from "../attachments";

type Decks = Readonly<Record<string, DeckContent>>;
/** For each stored image, the time since which no deck has used it, or null. */
type Index = Readonly<Record<string, number | null>>;

const INDEX_KEY = "images";
/** A tab that is open for longer still holds the image, and stores it again after an undo. */
const UNUSED_MS = 24 * 3600 * 1000;

const keyOf = (id: string): string => `image/${id}`;

const idsOf = (decks: Decks): readonly string[] => [
  ...new Set(
    Object.values(decks).flatMap(({ images = {} }) =>
      Object.values(images).filter((id) => typeof id === "string"),
    ),
  ),
];

/**
 * Call this before the decks are written, so that no other tab reads a deck without its images. If storage is full,
 * deleting an image's line lets the text be stored again.
 */
export async function storeImages(decks: Decks, store: UseStore): Promise<void> {
  const used = new Set(Object.values(decks).flatMap(usedIds));
  const images = idsOf(decks).flatMap((id) => (used.has(id) && imageWithId(id)) || []);
  const stored = images.length > 0 ? await get<Index>(INDEX_KEY, store) : undefined;
  for (const image of images.filter(({ id }) => stored?.[id] === undefined)) {
    await set(keyOf(image.id), image, store);
    await update<Index>(INDEX_KEY, (index) => ({ ...index, [image.id]: null }), store);
  }
}

/** An image that cannot be read counts as missing. */
export async function loadImages(decks: Decks, store: UseStore): Promise<void> {
  for (const id of idsOf(decks).filter((one) => !imageWithId(one))) {
    const image = await get<SlideImage>(keyOf(id), store).catch(() => undefined);
    if (image) imageLoaded(image);
  }
}

/** Any mention of a name counts, since an unclosed block hides the images after it. */
const usedIds = ({ text, images = {} }: DeckContent): readonly unknown[] => [
  ...Object.values(imageIdsIn(text, images)),
  ...Object.entries(images).flatMap(([name, id]) => (text.includes(baseName(name)) ? [id] : [])),
];

/** Deletes the images that an earlier call, at least a day ago, also found unused. */
export async function dropUnusedImages(decks: Decks, store: UseStore): Promise<void> {
  if (!(await get<Index>(INDEX_KEY, store))) return;
  const [used, now] = [new Set(Object.values(decks).flatMap(usedIds)), Date.now()];
  const dropped: string[] = [];
  const aged = ([id, since]: [string, number | null]): [string, number | null][] => {
    if (used.has(id)) return [[id, null]];
    if (since === null || now - since < UNUSED_MS) return [[id, since ?? now]];
    dropped.push(id);
    return [];
  };
  await update<Index>(
    INDEX_KEY,
    (index = {}) => Object.fromEntries(Object.entries(index).flatMap(aged)),
    store,
  );
  for (const id of dropped) await del(keyOf(id), store);
}
