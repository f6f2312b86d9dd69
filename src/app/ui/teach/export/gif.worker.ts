/** Encodes a GIF off the main thread. Receives the frames, and responds with the file. */
import { assertDefined } from "../../../../shared/assert";
import { encodeFrames } from "./gif";
import { FRAME } from "./types";

export interface GifFrame {
  readonly picture: Blob;
  /** In milliseconds. */
  readonly delay: number;
}

async function encode(frames: readonly GifFrame[]): Promise<Blob> {
  const { width, height } = FRAME;
  const canvas = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
  const context = assertDefined(canvas, "no 2D canvas in the worker");
  context.imageSmoothingQuality = "high";
  return encodeFrames(FRAME, frames, async ({ picture, delay }) => {
    const bitmap = await createImageBitmap(picture);
    context.drawImage(bitmap, 0, 0, width, height);
    bitmap.close();
    return { data: context.getImageData(0, 0, width, height).data, delay };
  });
}

addEventListener("message", ({ data }: MessageEvent<readonly GifFrame[]>) => {
  encode(data).then((file) => postMessage(file), reportError);
});
