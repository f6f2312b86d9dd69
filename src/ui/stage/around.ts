/** How much stands around the cluster, in pixels: the ledger, the bars and the sentence. */
import { sideScale } from "../hooks/use-media";

/** The ledger stands at the right; larger for an audience (`.side` in `ledger.css`, `projector.css`). */
export const LEDGER = { width: 196, present: 206, row: 78, presentRow: 86 };

export const ledgerWidth = (width: number, present = false): number =>
  (present ? LEDGER.present : LEDGER.width) * sideScale(width);

/** Where the window is higher than wide, the ledger stands in a row below the machines. */
export const isUpright = ([width = 0, height = 0]: readonly number[]): boolean => height > width;

/** Above and below the stage. */
export const BARS_HEIGHT = 96;

/** A sentence and a smaller line, which grow with the screen (`.caption` in `beats.css`), and a gap. */
export const captionHeight = (width: number, present = false): number =>
  14 +
  2.3 * (present ? Math.min(52, Math.max(28, 0.024 * width)) : Math.min(38, Math.max(20, 0.0172 * width)));
