/** The state machine that steps through one round's stations, and the choice of its caption. */
import type { CaptionText } from "../../../i18n/captions";
import type { InsideState } from "../../../../shared/contracts/components";
import type { Station } from "./drawing";

export interface Walk {
  /**
   * `narrating`: a station is shown, and the clock is held. `waiting`: the round has not got past the station, so
   * the clock runs. `finished`: no station is current.
   */
  readonly status: "narrating" | "waiting" | "finished";
  /** The stations that have a caption. */
  readonly steps: readonly Station[];
  /** The index of the current step, or `steps.length` when finished. */
  readonly index: number;
}

export type WalkEvent = "next" | "previous" | "timeout";

function walkAt(steps: readonly Station[], index: number): Walk {
  if (index >= steps.length) return { status: "finished", steps, index: steps.length };
  const isWaiting = index === steps.length - 1 && steps[index]?.state === "waiting";
  return { status: isWaiting ? "waiting" : "narrating", steps, index };
}

/** Resumes at the stored position if that belongs to this round. */
export function initialWalk(
  stations: readonly Station[],
  round: number,
  position: InsideState["told"],
  shouldNarrate: boolean,
): Walk {
  const steps = stations.filter(({ caption }) => caption !== undefined);
  if (position && (position.round ?? round) === round) return walkAt(steps, position.station);
  return walkAt(steps, shouldNarrate ? 0 : steps.length);
}

/** Returns the same object if the event does not apply. */
export function reduceWalk(walk: Walk, event: WalkEvent): Walk {
  const { status, steps, index } = walk;
  if (event === "previous") return index > 0 ? walkAt(steps, index - 1) : walk;
  return status === "narrating" ? walkAt(steps, index + 1) : walk;
}

/** Reasons for the caption of a finished walk, most important first. */
const CAPTION_PRIORITY = ["evicted", "unhealthy", "warning", "result", "noRound", "awaitingAction"] as const;

type Captions = Partial<Record<(typeof CAPTION_PRIORITY)[number], CaptionText | undefined>>;

export function captionOf({ steps, index }: Walk, captions: Captions, idle: CaptionText): CaptionText {
  return steps[index]?.caption ?? CAPTION_PRIORITY.map((reason) => captions[reason]).find(Boolean) ?? idle;
}
