/** On a page that follows, replays the teacher's next slide in a second worker. Import this from lazy code only. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import type { NextSlide } from "../../../class/entry";
import { prepareWorker } from "./worker-connection";

let prepared: { readonly slide: NextSlide; readonly discard: () => void } | undefined;

export function prepareNextSlide(slide: NextSlide): void {
  if (deepEqual(slide, prepared?.slide)) return;
  prepared = { slide, discard: prepareWorker(slide.config, slide.run) };
}

/**
 * Call before another cluster starts. It takes the prepared worker only if it is that slide's, since it would have to
 * wait for the replay.
 * @param index of the new cluster's slide, if any
 */
export function leaveNextSlideFor(index: number | undefined): void {
  if (prepared?.slide.index !== index) prepared?.discard();
  prepared = undefined;
}
