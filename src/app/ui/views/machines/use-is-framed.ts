import { use } from "react";
import { FigurePictureContext } from "../shared/figure-picture";
import { useIsOnSlide } from "../shared/on-slide";

/** True if the phone stage is the picture of a slide or figure, which must be understood without a tap or a scroll. */
export function useIsFramed(): boolean {
  const isFigure = use(FigurePictureContext) !== null;
  return useIsOnSlide() || isFigure;
}
