/** Chooses a slide's layout and scale for a box that is not the projector's window. */
type Size = Readonly<Record<"w" | "h", number>>;

/** A slide on a projector, and its picture (px). */
export const PROJECTOR: Size = { w: 1280, h: 720 };
const PICTURE: Size = { w: 1184, h: 496 };

/** A smaller box gets the phone's layout. */
const MIN_WIDE: Size = { w: 760, h: 440 };
/** These keep the smallest text of the caption and of the picture at 12 px. */
const MIN_UNIT = 0.71;
const MIN_SCALE = 0.75;

/** `unit` is the style sheet's `--u`. A preview is the projector's slide in miniature, however small. */
export function screenLayout({ w, h }: Size, isPreview: boolean): { isStacked: boolean; unit: number } {
  return {
    isStacked: !isPreview && (w < MIN_WIDE.w || h < MIN_WIDE.h),
    unit: Math.max(isPreview ? 0 : MIN_UNIT, Math.min(w / PROJECTOR.w, h / PROJECTOR.h)),
  };
}

/** The size of a wide slide's picture relative to the projector's. */
export const pictureZoom = ({ w, h }: Size, isPreview: boolean): number =>
  Math.max(isPreview ? 0 : MIN_SCALE, Math.min(w / PICTURE.w, h / PICTURE.h));
