/** Decides which of the article's figures have a cluster. */

/** Each cluster has a worker, whose memory is scarce on a phone. */
const MAX_CLUSTERS = 3;
/** A figure starts this many window heights before it scrolls into view. */
const LOOKAHEAD = 1.5;

export interface FigurePlace {
  /** Relative to the window, in pixels. */
  readonly top: number;
  readonly bottom: number;
  readonly isRunning: boolean;
  readonly hasFocus: boolean;
}

/** @returns the figures that should run, the most urgent first */
export function chooseFigures<Place extends FigurePlace>(places: readonly Place[], height: number): Place[] {
  const gapOf = ({ top, bottom }: Place): number => Math.max(0, top - height, -bottom);
  const rankOf = (place: Place): number =>
    place.hasFocus && gapOf(place) === 0 ? -1 : Math.abs(place.top + place.bottom - height);
  return places
    .filter((place) => place.isRunning || gapOf(place) <= LOOKAHEAD * height)
    .sort((a, b) => gapOf(a) - gapOf(b) || rankOf(a) - rankOf(b))
    .slice(0, MAX_CLUSTERS);
}
