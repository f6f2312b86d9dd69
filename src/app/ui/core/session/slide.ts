/** The displayed step of a deck, as every screen draws it. */
import { create } from "zustand";
import type { Slide, SpeakerCue } from "../../../../shared/contracts/slides";
import type { NextSlide } from "../../../class/entry";

export type { Slide, SpeakerCue };

interface SlideState {
  readonly slide: Slide | null;
  readonly cue: SpeakerCue | null;
  /** The step was reached from an earlier one of its slide, so its changes are animated. */
  readonly isAdvanced: boolean;
}

export const useSlide = create<SlideState>()(() => ({ slide: null, cue: null, isAdvanced: false }));

/** The latest slide that was prepared as the next one, if a class may receive it in advance. */
export const useNextSlide = create<{ readonly next: NextSlide | null }>()(() => ({ next: null }));

export const nextSlidePrepared = (next: NextSlide): void => useNextSlide.setState({ next });
export const slideShown = (slide: Slide): void =>
  useSlide.setState(({ slide: before, isAdvanced }) => ({
    slide,
    isAdvanced:
      before?.index === slide.index && (before.step === slide.step ? isAdvanced : before.step < slide.step),
  }));
export const cueChanged = (cue: SpeakerCue): void => useSlide.setState({ cue });
export const slideClosed = (): void => useSlide.setState({ slide: null, cue: null });
