/**
 * Interpolates the displayed virtual time between the worker's frames.
 *
 * The displayed time glides towards each frame's time, arriving when the next frame is due and never passing it.
 * Messages thus move evenly at any pace, and pausing needs no special case.
 */
import type { ClockView } from "../../../worker/protocol/protocol";

/** Caps the glide when frames are slow; otherwise the stage would lag visibly. */
const MAX_GLIDE_MS = 120;
/** Duration of a step while paused, long enough to follow by eye. */
const STEP_GLIDE_MS = 260;
/** Weight of the newest interval in the running mean of frame intervals. */
const SMOOTHING = 0.2;

type ClockState = Pick<ClockView, "time" | "playing">;

export interface DisplayClock {
  /** Jumps to the time of a new scene. */
  readonly reset: (clock: Pick<ClockView, "time">, now: number) => void;
  /** Records a frame that arrived at wall time `now` (ms). */
  readonly frame: (clock: ClockState, now: number) => void;
  /** Virtual time (µs) to show at wall time `now` (ms). */
  readonly timeAt: (now: number) => number;
  /** True if the displayed time will still change without another frame. */
  readonly gliding: (now: number) => boolean;
}

export function createDisplayClock(): DisplayClock {
  let fromTime = 0;
  let fromWall = 0;
  let toTime = 0;
  let glide = 0;
  let interval = 1000 / 60;
  let lastFrame = -Infinity;

  const timeAt = (now: number): number => {
    if (glide <= 0 || now >= fromWall + glide) return toTime;
    return fromTime + ((toTime - fromTime) * Math.max(0, now - fromWall)) / glide;
  };

  return {
    timeAt,
    gliding: (now) => toTime !== fromTime && now < fromWall + glide,
    reset(clock, now) {
      fromTime = clock.time;
      toTime = clock.time;
      fromWall = now;
      glide = 0;
      lastFrame = -Infinity;
    },
    frame(clock, now) {
      const shown = timeAt(now);
      const since = now - lastFrame;
      lastFrame = now;
      if (since < 4 * MAX_GLIDE_MS) interval += (since - interval) * SMOOTHING;
      fromTime = Math.min(shown, clock.time);
      fromWall = now;
      toTime = clock.time;
      glide = clock.playing ? Math.min(interval * 1.15, MAX_GLIDE_MS) : STEP_GLIDE_MS;
    },
  };
}
