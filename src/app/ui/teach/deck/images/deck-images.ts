/** Adds images to a deck within its limits, and lists those that it uses or lacks. */
import {
  IMAGE_LIMITS,
  type ImageFault,
  type ImageTable,
  type SlideImage,
} from "../../../../../shared/contracts/images";
import { entryOf, readImages, type ImageReference } from "../../../../../shared/text/image-references";
import { deckMessages } from "../../../../i18n/deck";
import type { DeckAsset } from "../../../core/navigation/layers";
import { imageLoaded, imageWithId } from "../../../core/session/images";
import type { DeckContent } from "../attachments";
import { bytesOfAddress, sizeOfAddress } from "./data-address";
import { matchFiles } from "./match-files";

type Content = Pick<DeckContent, "text" | "images">;

/** A longer address would slow down each keystroke, so a personal deck gets the image's name instead. */
const MAX_KEPT_ADDRESS = 10_000;
const MB = 1024 * 1024;

/** The image's file, as a `data:` address. */
export const fileOf = ({ source, url }: SlideImage): string => source ?? url;

/** An SVG's drawing can be much larger than its file. */
const bytesOf = (image: SlideImage): number => Math.max(...[fileOf(image), image.url].map(sizeOfAddress));

export const dataAsset = (path: string, address: string): DeckAsset => ({
  path,
  read: async () => new Blob([await bytesOfAddress(address)]),
});

const localReferences = (text: string): readonly ImageReference[] =>
  readImages(text).images.filter(({ isRemote }) => !isRemote);

/** The images that the text shows, each with the first reference to its name. */
export function usedImages({
  text,
  images = {},
}: Content): readonly (ImageReference & { image: SlideImage })[] {
  const byName = new Map(
    localReferences(text)
      .toReversed()
      .map((one) => [one.name, one]),
  );
  return [...byName.values()].toReversed().flatMap((reference) => {
    const image = imageWithId(entryOf(images, reference.name));
    return image ? { ...reference, image } : [];
  });
}

export const missingNames = ({ text, images = {} }: Content): readonly string[] =>
  localReferences(text).flatMap(({ name, data }) => (data || imageWithId(entryOf(images, name)) ? [] : name));

/** Counts the size of a deck's images, each once. */
export class ImageBudget {
  readonly #ids = new Set<string>();
  #bytes = 0;

  constructor(content: Content) {
    for (const { image } of usedImages(content)) this.#count(image);
  }

  fits(bytes: number): boolean {
    return this.#bytes + bytes <= IMAGE_LIMITS.deckBytes && this.#ids.size < IMAGE_LIMITS.deckCount;
  }

  /** Reads a file, and keeps its image in memory if the deck has room for it. @returns its id. Never rejects. */
  async add({ read }: DeckAsset): Promise<string | ImageFault> {
    if (this.#ids.size >= IMAGE_LIMITS.deckCount) return { kind: "deck-full", bytes: 0 };
    const { readImage } = await import("./read-image");
    const image = await read()
      .then(readImage)
      .catch((): ImageFault => ({ kind: "damaged" }));
    if ("kind" in image) return image;
    const bytes = bytesOf(image);
    if (!this.#ids.has(image.id) && !this.fits(bytes)) return { kind: "deck-full", bytes };
    this.#count(image);
    imageLoaded(image);
    return image.id;
  }

  /** One at a time, since a photo takes hundreds of megabytes while it is decoded. */
  async addAll(files: Iterable<readonly [name: string, file: DeckAsset]>): Promise<ImageTable> {
    const entries: [string, string | ImageFault][] = [];
    for (const [name, file] of files) entries.push([name, await this.add(file)]);
    return Object.fromEntries(entries);
  }

  #count(image: SlideImage): void {
    if (!this.#ids.has(image.id)) this.#bytes += bytesOf(image);
    this.#ids.add(image.id);
  }
}

/** Reads the `data:` addresses that are new, and those for which the deck now has room. */
export function readDataAddresses(content: Content): Promise<ImageTable> {
  const budget = new ImageBudget(content);
  const unread = localReferences(content.text).flatMap(({ name, data }) => {
    const entry = entryOf(content.images ?? {}, name);
    const isDue =
      typeof entry === "object"
        ? entry.kind === "deck-full" && budget.fits(entry.bytes)
        : !imageWithId(entry);
    return data !== undefined && isDue ? [[name, dataAsset(name, data)] as const] : [];
  });
  return budget.addAll(new Map(unread));
}

/** Replaces the long `data:` addresses of accepted images with their names. */
export const withShortAddresses = (content: Content): string =>
  usedImages(content).reduce(
    (text, { name, data = "" }) => (data.length > MAX_KEPT_ADDRESS ? text.replaceAll(data, name) : text),
    content.text,
  );

/** Gives a deck from a file its images: those of its `data:` addresses, and the files that it names. */
export async function withImages(content: DeckContent, assets: readonly DeckAsset[]): Promise<DeckContent> {
  const embedded = { ...content, images: await readDataAddresses(content) };
  const files = await new ImageBudget(embedded).addAll(matchFiles(missingNames(embedded), assets));
  const images = { ...embedded.images, ...files };
  return Object.keys(images).length > 0 ? { ...content, images } : content;
}

export function faultText(fault: ImageFault): string {
  const { faults } = deckMessages().images;
  // Rounded up, so that a file never seems to be within the limit.
  const megabytes = (bytes: number): number => Math.ceil((10 * bytes) / MB) / 10;
  if (fault.kind === "pixels") return faults.pixels(fault.width, fault.height, IMAGE_LIMITS.pixels / 1e6);
  if (fault.kind === "large") return faults.large(megabytes(fault.bytes), IMAGE_LIMITS.bytes / MB);
  return fault.kind === "deck-full"
    ? faults.deckFull(IMAGE_LIMITS.deckBytes / MB, IMAGE_LIMITS.deckCount)
    : faults[fault.kind];
}

/** Says why a reference shows only its description; undefined if it has its image. */
export function imageWarning(
  { name, isRemote, data }: ImageReference,
  images: ImageTable = {},
): string | undefined {
  const words = deckMessages().images;
  if (isRemote) return words.remote;
  const entry = entryOf(images, name);
  if (typeof entry === "object") return `${words.refused(data ? "data:…" : name)}. ${faultText(entry)}`;
  // An address is read when the typing pauses.
  return data || imageWithId(entry) ? undefined : words.missing(name);
}
