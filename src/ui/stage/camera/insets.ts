/** Pixel sizes of the UI around the cluster: the ledger, the bars and the caption. */
import { sideScale } from "../../hooks/use-media";

/** Ledger sizes, larger in presenter mode (see `.side` in `panels/ledger.css` and `projector.css`). */
export const LEDGER = { width: 196, present: 206, row: 78, presentRow: 86 };

export const ledgerWidth = (width: number, present = false): number =>
  (present ? LEDGER.present : LEDGER.width) * sideScale(width);

/** In portrait, the ledger is a row below the machines. */
export const isPortrait = ([width = 0, height = 0]: readonly number[]): boolean => height > width;

/** Combined height of the bars above and below the stage. */
export const BARS_HEIGHT = 96;

/** Height of the caption's two lines plus a gap. Scales with the screen (see `.caption` in `beats.css`). */
export const captionHeight = (width: number, present = false): number =>
  14 +
  2.3 * (present ? Math.min(52, Math.max(28, 0.024 * width)) : Math.min(38, Math.max(20, 0.0172 * width)));
