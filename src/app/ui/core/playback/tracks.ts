/** Tracks are the lists of steps that a clicker moves through. One function steps the top one. */
import { createStore } from "zustand/vanilla";
import type { CaptionText } from "../../../i18n/captions";
import { isPodOpen } from "../navigation/inside";
import { getLayer, isLayerOpen } from "../navigation/navigation";
import { asForwardPress, finishFlight } from "../scene/flight";
import { storyTrack } from "./story";
import { createTaskQueue } from "../scheduling/task-queue";
import { trackWork } from "../scheduling/pending-work";

export interface Step {
  readonly caption: CaptionText;
  /** Virtual microseconds. */
  readonly at: number;
}

export interface Track {
  readonly steps: readonly Step[];
  /** -1 if no step is shown, and `steps.length` while an open track waits for its next one. */
  readonly index: number;
  /** More steps may follow. */
  readonly isOpen?: boolean;
  /** The `data-*` attributes of its dots. */
  readonly hooks?: Readonly<Record<`data-${string}`, string | number>>;
  /** Displayed while no step is. */
  readonly idleCaption?: CaptionText;
  /** `onEnd` handles every press. */
  readonly takesAllPresses?: boolean;
  readonly show: (index: number) => unknown;
  /** Opens a slide of the deck that this track belongs to. */
  readonly jumpTo?: (index: number) => unknown;
  /** Handles a press that has no neighboring step. @returns false to leave it to the next track */
  readonly onEnd: (by: 1 | -1) => boolean;
}

/** From the top. */
const LEVELS = [
  "slide",
  "stations",
  "figure",
  "tour",
  "rows",
  "deck",
  "lesson",
  "checklist",
  "story",
] as const;
type Level = (typeof LEVELS)[number];

/** Returns the track as it is now, or nothing while it takes no presses. */
type TrackSource = () => Track | undefined;

export const trackStore = createStore<Readonly<Record<string, TrackSource | undefined>>>()(() => ({
  story: storyTrack,
}));

export const hasTrack = (level: Level): boolean => trackStore.getState()[level] !== undefined;
export const trackAt = (level: Level): Track | undefined => trackStore.getState()[level]?.();

/** @returns a function that removes the track */
export function addTrack(level: Level, source: TrackSource): () => void {
  trackStore.setState({ [level]: source });
  return () => {
    if (trackStore.getState()[level] === source) trackStore.setState({ [level]: undefined });
  };
}

/** For a feature that reacts to presses, but lists no steps. */
export const emptyTrack = (onEnd: Track["onEnd"]): Track => ({
  steps: [],
  index: -1,
  show: () => undefined,
  onEnd,
});

/** True if an open view needs a track at this level. */
export const isExpected = (level: Level): boolean =>
  !isPodOpen() &&
  ((level === "stations" && isLayerOpen("inside")) || (level === "tour" && isLayerOpen("tour")));

/** True if the arrow keys step a track even outside projector mode. */
export const hasSteps = (): boolean => hasTrack("rows") || hasTrack("slide") || LEVELS.some(isExpected);

/** The track whose caption is displayed. */
export const topTrack = (): Track =>
  LEVELS.map(trackAt).find((track) => track && (track.steps.length > 0 || track.idleCaption)) ?? storyTrack();

const queue = createTaskQueue();
const LOADING_POLL_MS = 20;
/** A view that shows an error never adds its track. */
const MAX_LOADING_MS = 30_000;

/** Keeps a press for a view that is still loading, unless the user leaves that view. */
function stepOnceLoaded(level: Level, by: 1 | -1): true {
  const place = getLayer("inside")?.place;
  const deadline = performance.now() + MAX_LOADING_MS;
  const pressed = queue(async () => {
    // The wait also lets the view render the press before this one, which updates its track.
    do {
      await new Promise((resolve) => setTimeout(resolve, LOADING_POLL_MS));
      if (!isExpected(level) || getLayer("inside")?.place !== place || performance.now() > deadline) return;
    } while (!trackAt(level));
    step(by);
  });
  void trackWork(pressed);
  return true;
}

const press = (by: 1 | -1): Level | undefined =>
  LEVELS.find((level) => {
    const track = trackAt(level);
    if (!track) return isExpected(level) && stepOnceLoaded(level, by);
    if (track.takesAllPresses || track.index < 0 || !track.steps[track.index + by]) return track.onEnd(by);
    track.show(track.index + by);
    return true;
  });

/** Shows the next or previous step. @returns the level that took the press */
export function step(by: 1 | -1): Level | undefined {
  finishFlight();
  return by > 0 ? asForwardPress(() => press(by)) : press(by);
}
