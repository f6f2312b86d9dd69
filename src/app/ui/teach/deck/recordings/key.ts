import type { WrittenSlide } from "../../../../lessons/deck/deck";
import type { Moment } from "../../../core/session/moment";
import { digestOf, RECORDER_BUILD } from "../../../core/session/recordings/format";

/** Covers the build, and all of a slide that decides what is drawn. Its words do not, so translations share it. */
export function recordingKey(slide: WrittenSlide, origin: Moment["origin"]): string {
  const { script, session, picture, body, question, isBroken } = slide;
  const steps = slide.steps.map((step) => [
    ...[step.at, step.picture, step.command, step.point, step.kept],
    ...[step.body !== undefined, question && step.text !== undefined],
  ]);
  const flags = [body !== undefined, question !== undefined, isBroken];
  return digestOf(JSON.stringify([RECORDER_BUILD, origin, script, session, picture, steps, flags]));
}
