import type { SlideImage } from "../../../../../shared/contracts/images";

/** A pixel with less opacity shows the background. */
const MIN_ALPHA = 32;
/** Darker pixels are legible on white. */
const MAX_DARK_LUMA = 180;
const MIN_DARK_SHARE = 0.15;

/**
 * Chooses a transparent image's background by the pixels that touch it, which are its lines and free-standing text.
 * @returns undefined for an opaque image
 */
export function backdropOf({ data, width }: Pick<ImageData, "data" | "width">): SlideImage["backdrop"] {
  const isClear = (at: number): boolean => (data[at + 3] ?? 255) < MIN_ALPHA;
  let [edges, dark, isOpaque] = [0, 0, true];
  for (let at = 0; at < data.length; at += 4) {
    isOpaque &&= data[at + 3] === 255;
    if (
      isClear(at) ||
      !(isClear(at - 4) || isClear(at + 4) || isClear(at - 4 * width) || isClear(at + 4 * width))
    )
      continue;
    edges++;
    if (0.3 * (data[at] ?? 0) + 0.59 * (data[at + 1] ?? 0) + 0.11 * (data[at + 2] ?? 0) < MAX_DARK_LUMA)
      dark++;
  }
  if (isOpaque) return undefined;
  return dark < MIN_DARK_SHARE * edges ? "dark" : "light";
}
