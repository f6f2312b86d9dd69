/** Adapts a view to a figure, where it is only a picture. */
import { createContext } from "react";

export interface FigurePicture {
  /** The element into which a view with its own captions renders them. */
  readonly captionSlot: HTMLElement | null;
}

/** Null outside a figure. */
export const FigurePictureContext = createContext<FigurePicture | null>(null);
