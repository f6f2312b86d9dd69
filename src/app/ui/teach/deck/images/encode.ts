/** Draws and encodes an image in a worker. */
import { assertDefined } from "../../../../../shared/assert";
import { IMAGE_LIMITS } from "../../../../../shared/contracts/images";
import { fitted, type Size } from "./size";

const QUALITY = 0.9;
const SHRINK_FACTOR = 0.8;

export function draw(source: CanvasImageSource, { width, height }: Size): OffscreenCanvasRenderingContext2D {
  const canvas = new OffscreenCanvas(width, height);
  const context = assertDefined(canvas.getContext("2d", { willReadFrequently: true }), "no 2D canvas");
  context.imageSmoothingQuality = "high";
  context.drawImage(source, 0, 0, width, height);
  return context;
}

function isOpaque(canvas: OffscreenCanvas): boolean {
  const { data } = draw(canvas, canvas).getImageData(0, 0, canvas.width, canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return false;
  return true;
}

/**
 * Safari cannot encode WebP, and returns a PNG. If that is too large, an opaque image becomes a JPEG, and a
 * transparent one is scaled down until it fits.
 */
export async function encode(canvas: OffscreenCanvas, type: string): Promise<Blob> {
  let picture = await canvas.convertToBlob({ type, quality: QUALITY });
  if (picture.type === type || picture.size <= IMAGE_LIMITS.bytes) return picture;
  const fallback = { type: isOpaque(canvas) ? "image/jpeg" : "image/png", quality: QUALITY };
  if (fallback.type !== picture.type) picture = await canvas.convertToBlob(fallback);
  let side = Math.max(canvas.width, canvas.height);
  while (picture.size > IMAGE_LIMITS.bytes) {
    side *= SHRINK_FACTOR;
    picture = await draw(canvas, fitted(canvas, side)).canvas.convertToBlob(fallback);
  }
  return picture;
}
