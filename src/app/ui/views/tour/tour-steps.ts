/** Merges an action's story with its stops. A beat keeps its caption, and a stop without a beat adds a detail step. */
import { actorPathsOf } from "../../../../shared/contracts/actors";
import { firstPart } from "../../../../shared/text/path";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { stepOfBeat } from "../../core/playback/story";
import type { Step } from "../../core/playback/tracks";
import type { Stop } from "./stops";

export interface TourStep extends Step {
  readonly beat?: CaptionView | undefined;
  /** The round behind the step, if the tour has it. */
  readonly stop?: Stop | undefined;
  /** The position that links, decks and classes store: the last stop that was reached, and the steps since. */
  readonly stopIndex: number;
  readonly offset: number;
}

/** A round's write may be captioned this long after the round has ended (µs). */
const MAX_CAPTION_DELAY = 100_000;

function describes(beat: CaptionView, { place, path, startedAt, time }: Stop): boolean {
  const actors = actorPathsOf(beat).map(([actor = ""]) => actor);
  if (!place) return beat.at === startedAt || actors.some((actor) => firstPart(actor) === "workstation");
  const isSameLoop = !beat.compared || !place.loop || beat.compared.by === place.loop;
  const overlaps = (beat.until ?? beat.at) >= startedAt && beat.at <= time + MAX_CAPTION_DELAY;
  // The closing beat sums up the story, whoever wrote the last status.
  return isSameLoop && overlaps && actors.includes(path[0] ?? "") && !("wants" in beat.values);
}

export function tourSteps(stops: readonly Stop[], beats: readonly CaptionView[]): TourStep[] {
  const steps: TourStep[] = [];
  const left = [...beats];
  const addBeats = (count: number): void => {
    for (const beat of left.splice(0, count)) {
      const { stopIndex = 0, offset = 0 } = steps.at(-1) ?? {};
      const stop = stops.find((one) => one.place && describes(beat, one));
      steps.push({ ...stepOfBeat(beat), beat, stop, stopIndex, offset: offset + 1 });
    }
  };
  for (const [stopIndex, stop] of stops.entries()) {
    const own = left.findIndex((beat) => describes(beat, stop));
    const later = left.findIndex(
      (beat) => beat.at >= stop.startedAt || stops.slice(stopIndex).some((one) => describes(beat, one)),
    );
    if (stopIndex > 0) addBeats(own >= 0 ? own : later >= 0 ? later : left.length);
    const beat = left[0] && describes(left[0], stop) ? left.shift() : undefined;
    const step = beat ? stepOfBeat(beat) : { caption: stop.caption, at: stop.time };
    steps.push({ ...step, beat, stop, stopIndex, offset: 0 });
  }
  addBeats(left.length);
  return steps;
}
