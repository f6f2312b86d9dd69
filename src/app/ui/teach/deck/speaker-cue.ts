import type { SlideStep } from "../../core/playback/moment-steps";
import { shortCaption } from "../../core/playback/story";
import type { Moment } from "../../core/session/moment";
import type { SpeakerCue } from "../../core/session/slide";

const minutesOf = (moments: readonly Moment[]): number =>
  moments.reduce((sum, { minutes = 0 }) => sum + minutes, 0);

function nextWords([shown, next]: readonly Moment[], step: SlideStep | undefined): SpeakerCue["next"] {
  if (shown && step) {
    const { sentence, more } = shortCaption(step.caption);
    return { title: shown.title, isNewSlide: false, sentence, more };
  }
  if (!next) return null;
  const { title, question, text = { sentence: question?.text ?? "", more: "" } } = next;
  return { title, isNewSlide: true, ...text };
}

/** @param nextStep undefined on the slide's last step */
export function cueOf(
  moments: readonly Moment[],
  index: number,
  nextStep: SlideStep | undefined,
): SpeakerCue {
  const [from, to] = [minutesOf(moments.slice(0, index)), minutesOf(moments.slice(0, index + 1))];
  const total = minutesOf(moments);
  return { next: nextWords(moments.slice(index), nextStep), planned: total > 0 ? { from, to, total } : null };
}
