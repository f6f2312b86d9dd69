/** Adds a text slide's images to a PowerPoint slide. */
import type PptxGenJS from "pptxgenjs";
import { dataUrl } from "../../core/persistence/screenshot";
import { inInches, oneLine } from "./pptx-text";
import type { PlacedImage } from "./types";

const QUALITY = 0.92;

/** Older versions of PowerPoint lack WebP and ignore a photo's orientation, and a picture there has no background. */
async function portableData({ url, fill }: PlacedImage): Promise<string> {
  if (!fill && url.startsWith("data:image/png")) return url;
  const image = Object.assign(new Image(), { src: url });
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height);
  const context = canvas.getContext("2d");
  if (context && fill) {
    context.fillStyle = `#${fill}`;
    context.fillRect(0, 0, image.width, image.height);
  }
  context?.drawImage(image, 0, 0);
  return dataUrl(await canvas.convertToBlob({ type: fill ? "image/png" : "image/jpeg", quality: QUALITY }));
}

export async function addImages(slide: PptxGenJS.Slide, images: readonly PlacedImage[] = []): Promise<void> {
  for (const image of images)
    slide.addImage({
      ...inInches(image.box),
      data: await portableData(image),
      // The library would describe an image without a text by its file name.
      altText: oneLine(image.description) || " ",
    });
}
