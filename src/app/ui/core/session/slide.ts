/** The displayed step of a deck, as every screen draws it. */
import { create } from "zustand";
import type { Slide, SpeakerCue } from "../../../../shared/contracts/slides";
import type { NextSlide } from "../../../class/entry";

export type { Slide, SpeakerCue };

interface SlideState {
  readonly slide: Slide | null;
  readonly cue: SpeakerCue | null;
}

export const useSlide = create<SlideState>()(() => ({ slide: null, cue: null }));

/** The latest slide that was prepared as the next one, if a class may receive it in advance. */
export const useNextSlide = create<{ readonly next: NextSlide | null }>()(() => ({ next: null }));

export const nextSlidePrepared = (next: NextSlide): void => useNextSlide.setState({ next });
export const slideShown = (slide: Slide): void => useSlide.setState({ slide });
export const cueChanged = (cue: SpeakerCue): void => useSlide.setState({ cue });
export const slideClosed = (): void => useSlide.setState({ slide: null, cue: null });
