/** Controls the clock during a step: it waits for the learner, and never runs ahead of the goal checks. */
import type { Lesson, Step } from "../../../lessons/format/lesson";
import { useCluster } from "../../core/scene/cluster-store";
import { SECOND } from "../../core/moves/moves";
import { pause, play, setBreakpoint } from "../../core/playback/controls";
import { isCheckingGoals } from "./player-reducer";
import { usePlayer } from "./player-state";
import type { StepWatch } from "./step-watch";

/** The response to the command that met a goal may still be in flight. */
const RESPONSE_TIMEOUT = 2 * SECOND;

/** Pauses until the learner's next action. Errors are ignored: a cluster that is being replaced needs no pause. */
export const pauseUntilAction = (onPaused?: () => void): void =>
  void pause({ untilAction: true, drain: RESPONSE_TIMEOUT }).then(onPaused, () => undefined);

export const resumeClock = (): void => void play().catch(() => undefined);

/** True if a step's clock starts with the learner's action or wait button. An incident does not wait. */
export const waitsForLearner = ({ kind }: Lesson, { moves, wait, question }: Step): boolean =>
  kind !== "incident" && (moves.length > 0 || (wait !== undefined && question === undefined));

/** Adjusts the automatic pace: `real-time` never fast-forwards, and `skip-idle` does even if nothing is pending. */
type Pacing = "auto" | "real-time" | "skip-idle";

/** The last breakpoint that was answered, since several frames may report the same one. */
let answered: number | undefined;
/** The epoch in which a breakpoint was set. A rewound or recovered cluster needs a new one. */
let armedEpoch: number | undefined;
let lastPacing: Pacing = "auto";

/** Call after evaluating the goals. Lets playback continue to `time` at most; null removes the breakpoint. */
export function syncBreakpoint(time: number | null, pacing: Pacing = "auto"): void {
  const { clock, epoch } = useCluster.getState();
  const wanted = time === null ? undefined : epoch;
  const isHit = clock.breakpoint !== undefined && clock.breakpoint !== answered;
  if (wanted === armedEpoch && pacing === lastPacing && !isHit) return;
  lastPacing = pacing;
  armedEpoch = wanted;
  answered = clock.breakpoint;
  setBreakpoint({ time, realTime: pacing === "real-time", skipIdle: pacing === "skip-idle" });
}

function pacingOf(watch: StepWatch, now: number): Pacing {
  const { playing, demonstrated } = usePlayer.getState();
  if (demonstrated && watch.isWaitingAt(now)) return "skip-idle";
  return playing?.lesson.kind !== "incident" && watch.isBetweenActions ? "real-time" : "auto";
}

/** Lets playback continue until the step's goals must be checked again. */
export function updateBreakpoint(watch: StepWatch | undefined): void {
  const { time } = useCluster.getState().clock;
  const player = usePlayer.getState();
  if (watch !== undefined && isCheckingGoals(player))
    syncBreakpoint(watch.nextCheckAfter(time), pacingOf(watch, time));
  // A demonstration that has met the goal is about to end.
  else syncBreakpoint(player.showing ? time + SECOND / 4 : null);
}
