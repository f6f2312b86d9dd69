import { afterEach, expect, it, vi } from "vitest";
import { IMAGE_LIMITS } from "../../../../../shared/contracts/images";
import { encode } from "./encode";

afterEach(() => vi.unstubAllGlobals());

it.each([
  { hasWebp: true, alpha: 0, side: 1920, expected: "image/webp" },
  { hasWebp: false, alpha: 255, side: 1920, expected: "image/jpeg" },
  { hasWebp: false, alpha: 255, side: 100, expected: "image/png" },
  { hasWebp: false, alpha: 0, side: 1920, expected: "image/png" },
])("encodes an image within the limit: %j", async ({ hasWebp, alpha, side, expected }) => {
  vi.stubGlobal("OffscreenCanvas", function (width: number, height: number) {
    const canvas = {
      width,
      height,
      getContext: () => ({ canvas, drawImage() {}, getImageData: () => ({ data: [0, 0, 0, alpha] }) }),
      convertToBlob(options: ImageEncodeOptions) {
        const type = options.type === "image/webp" && !hasWebp ? "image/png" : options.type;
        return Promise.resolve({ type, size: width * height * (type === "image/png" ? 3 : 0.3) });
      },
    };
    return canvas;
  });
  const { type, size } = await encode(new OffscreenCanvas(side, side), "image/webp");
  expect(type).toBe(expected);
  expect(size).toBeLessThanOrEqual(IMAGE_LIMITS.bytes);
});
