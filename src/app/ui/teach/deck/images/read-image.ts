/** Checks an image file, and scales it down. */
import { MAX_FILE_BYTES } from "../../../../../shared/contracts/file-limit";
import { IMAGE_LIMITS, type ImageFault, type SlideImage } from "../../../../../shared/contracts/images";
import { readImageHeader, xmlTextOf } from "../../../core/persistence/image-header";
import { dataUrl } from "../../../core/persistence/screenshot";
import type { ScaleRequest } from "./scale.worker";
import { fitted } from "./size";
import { isTooComplex, parseSvg, viewBoxOf, withSize } from "./svg";

/** Ending the worker frees the decoded image at once. */
function scale(request: ScaleRequest): Promise<SlideImage | ImageFault> {
  const worker = new Worker(new URL("./scale.worker.ts", import.meta.url), { type: "module" });
  return new Promise<SlideImage | ImageFault>((resolve, reject) => {
    worker.addEventListener("message", ({ data }: MessageEvent<SlideImage | ImageFault>) => resolve(data));
    worker.addEventListener("error", reject);
    worker.postMessage(request, request.drawing ? [request.drawing] : []);
  }).finally(() => worker.terminate());
}

/** As an image, an SVG can neither run a script nor load a file. */
async function imageOf(root: SVGSVGElement): Promise<HTMLImageElement> {
  const markup = new Blob([new XMLSerializer().serializeToString(root)], { type: "image/svg+xml" });
  const image = Object.assign(new Image(), { src: await dataUrl(markup) });
  return new Promise((resolve, reject) => {
    image.addEventListener("load", () => resolve(image));
    image.addEventListener("error", reject);
  });
}

async function readSvg(file: Blob, bytes: Uint8Array): Promise<SlideImage | ImageFault> {
  if (file.size > IMAGE_LIMITS.bytes) return { kind: "large", bytes: file.size };
  const root = parseSvg(xmlTextOf(bytes));
  if (!root) return { kind: "damaged" };
  if (isTooComplex(root)) return { kind: "complex" };
  const box = viewBoxOf(root) ?? (await imageOf(root));
  const size = fitted(box, IMAGE_LIMITS.side);
  withSize(root, box, size);
  // Chromium cannot read the bitmap of an SVG that has HTML in it, but it can read a canvas with that SVG.
  const canvas = Object.assign(document.createElement("canvas"), size);
  canvas.getContext("2d", { willReadFrequently: true })?.drawImage(await imageOf(root), 0, 0);
  return scale({ file, drawing: await createImageBitmap(canvas) });
}

/** A file that needs no scaling keeps its bytes, so a downloaded deck opens with the same images. */
export async function readImage(file: Blob): Promise<SlideImage | ImageFault> {
  if (file.size > MAX_FILE_BYTES) return { kind: "large", bytes: file.size };
  const bytes = new Uint8Array(await file.arrayBuffer());
  const header = readImageHeader(bytes);
  if (!header) return { kind: "format" };
  const typed = file.slice(0, file.size, header.type);
  if (header.type === "image/svg+xml") return readSvg(typed, bytes);
  const { width, height } = header;
  if (width * height > IMAGE_LIMITS.pixels) return { kind: "pixels", width, height };
  return width * height === 0 ? { kind: "damaged" } : scale({ file: typed });
}
