/** Decodes, scales and encodes one image, which takes up to seconds for a photo. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { IMAGE_LIMITS, type ImageFault, type SlideImage } from "../../../../../shared/contracts/images";
import { encodeBytes } from "../../../../../shared/encoding/base64";
import { backdropOf } from "./backdrop";
import { draw, encode } from "./encode";
import { fitted } from "./size";

export interface ScaleRequest {
  readonly file: Blob;
  /** The drawing of an SVG, which a worker cannot decode. */
  readonly drawing?: ImageBitmap;
}

/** The longer side of the copy that `backdropOf` examines. */
const SAMPLE_SIDE = 480;

async function addressOf(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return `data:${file.type};base64,${encodeBytes(bytes)}`;
}

async function describe(file: Blob, picture: Blob, canvas: OffscreenCanvas): Promise<SlideImage> {
  const { width, height } = canvas;
  const sample = fitted(canvas, Math.min(SAMPLE_SIDE, Math.max(width, height)));
  const backdrop = backdropOf(draw(canvas, sample).getImageData(0, 0, sample.width, sample.height));
  return {
    id: bytesToHex(sha256(new Uint8Array(await file.arrayBuffer()))).slice(0, 32),
    url: await addressOf(picture),
    width,
    height,
    ...(backdrop && { backdrop }),
    ...(file !== picture && { source: await addressOf(file) }),
  };
}

async function scale({ file, drawing }: ScaleRequest): Promise<SlideImage | ImageFault> {
  // The bitmap follows a photo's orientation.
  const bitmap = drawing ?? (await createImageBitmap(file));
  const isLarge = Math.max(bitmap.width, bitmap.height) > IMAGE_LIMITS.side;
  const { canvas } = draw(bitmap, isLarge ? fitted(bitmap, IMAGE_LIMITS.side) : bitmap);
  if (drawing) {
    const png = await encode(canvas, "image/png");
    const picture = png.size > IMAGE_LIMITS.bytes ? await encode(canvas, "image/webp") : png;
    return picture.size > IMAGE_LIMITS.bytes
      ? { kind: "large", bytes: picture.size }
      : describe(file, picture, canvas);
  }
  const scaled = isLarge ? await encode(canvas, file.type) : file;
  // A browser compresses less well than most programs, so a file can grow as it is scaled down.
  const kept = [scaled, file].find(({ size }) => size <= IMAGE_LIMITS.bytes);
  return kept ? describe(kept, kept, canvas) : { kind: "large", bytes: scaled.size };
}

addEventListener("message", ({ data }: MessageEvent<ScaleRequest>) => {
  void scale(data)
    .catch((): ImageFault => ({ kind: "damaged" }))
    .then((result) => postMessage(result));
});
