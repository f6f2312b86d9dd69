/** Draws short, non-overlapping labels on message sprites. */
import type { Ink } from "./draw";

export interface Mark {
  readonly text: string;
  /** Centre, in pixels. */
  readonly x: number;
  readonly y: number;
  readonly colour: string;
  readonly alpha: number;
}

/** Label size in pixels. Estimated, because measuring is slow and the labels are digits. */
const DIGIT = 7;
const AIR = 4;
const HEIGHT = 14;

const widthOf = ({ text }: Mark, scale: number): number => (text.length * DIGIT + AIR) * scale;

/** Drops labels that overlap an earlier one. */
export function withRoom(marks: readonly Mark[], scale = 1): Mark[] {
  const placed: Mark[] = [];
  for (const mark of marks) {
    const free = placed.every(
      (other) =>
        Math.abs(mark.y - other.y) >= HEIGHT * scale ||
        2 * Math.abs(mark.x - other.x) >= widthOf(mark, scale) + widthOf(other, scale),
    );
    if (free) placed.push(mark);
  }
  return placed;
}

/** Draws the labels that fit. Failures take priority, then the newest, which are last in the list. */
export function paintMarks(
  to: CanvasRenderingContext2D,
  marks: readonly Mark[],
  { bad, bg }: Ink,
  scale: number,
): void {
  const failed = marks.filter(({ colour }) => colour === bad);
  const others = marks.filter(({ colour }) => colour !== bad);
  to.font = `600 ${11 * scale}px "Inter Variable", system-ui, sans-serif`;
  to.textBaseline = "middle";
  to.textAlign = "center";
  to.lineJoin = "round";
  to.lineWidth = 3;
  to.strokeStyle = bg;
  for (const { text, x, y, colour, alpha } of withRoom([...failed, ...others.toReversed()], scale)) {
    to.globalAlpha = alpha;
    to.strokeText(text, x, y);
    to.fillStyle = colour;
    to.fillText(text, x, y);
  }
  to.globalAlpha = 1;
  to.textAlign = "start";
}
