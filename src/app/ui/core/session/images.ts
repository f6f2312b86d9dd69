/** The images that this page holds, by id. Import this from lazy code only. */
import { create } from "zustand";
import type { ImageTable, SlideImage } from "../../../../shared/contracts/images";
import { entryOf, imageName } from "../../../../shared/text/image-references";
import type { ImagePart } from "../../../class/entry";

type Images = ReadonlyMap<string, SlideImage>;

export const useImages = create<{ readonly images: Images }>()(() => ({ images: new Map() }));

/** Any other address could send a request, or run a script in a tab of its own. */
const RASTER = /^data:image\/(?:png|jpeg|webp);base64,/;

export function imageLoaded(image: SlideImage): void {
  const { images } = useImages.getState();
  if (RASTER.test(image.url) && !images.has(image.id))
    useImages.setState({ images: new Map(images).set(image.id, image) });
}

export const imageWithId = (id: ImageTable[string] | undefined): SlideImage | undefined =>
  typeof id === "string" ? useImages.getState().images.get(id) : undefined;

/** The image that an address in Markdown means. */
export function imageAt(table: ImageTable, address: string): SlideImage | undefined {
  const name = imageName(address);
  return name === undefined ? undefined : imageWithId(entryOf(table, name));
}

/** The parts of the images that are still arriving from a class. */
const arriving = new Map<string, Map<number, string>>();

export function imagePartReceived({ image, index, count, data }: ImagePart): void {
  if (imageWithId(image.id)) return;
  const parts = (arriving.get(image.id) ?? new Map<number, string>()).set(index, data);
  arriving.set(image.id, parts);
  if (parts.size < count) return;
  arriving.delete(image.id);
  imageLoaded({ ...image, url: Array.from({ length: parts.size }, (_, i) => parts.get(i)).join("") });
}
