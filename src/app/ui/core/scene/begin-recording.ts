/** Starts a branch's recording from a worker's messages. */
import type { Snapshot } from "../../../worker/client/client";
import type { CaptionView, Scene } from "../../../worker/protocol/protocol";
import { Recording } from "./recording";

/** An action at the opening instant precedes the first recorded frame, so it has no beat yet. */
function firstBeat({ beat, captions, openedAt }: Scene): CaptionView | null {
  const action = captions.find(({ key, at }) => at >= openedAt && key.startsWith("you-"));
  return beat ?? captions.findLast(({ id, weight }) => weight > 0 && id >= (action?.id ?? Infinity)) ?? null;
}

/** @param scene the first of a replay */
export const beginRecording = (scene: Scene): Recording =>
  new Recording({ ...scene, beat: firstBeat(scene) }, 0);

/** @param past the recording of the snapshot's branch, or of its parent */
export function recordingFrom({ scene, clock, parent }: Snapshot, past: Recording | undefined): Recording {
  const { time } = scene;
  const { done } = clock;
  // The opening scene inherits no recording, since a recording may begin with actions taken at that same instant.
  const isOpening = time <= scene.openedAt && clock.marks.length === 0;
  return past && !isOpening
    ? past.branch({ time, done: parent?.done ?? done }, scene, done)
    : new Recording(scene, done);
}
