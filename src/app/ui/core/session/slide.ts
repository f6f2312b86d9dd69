/** The displayed step of a deck, as every screen draws it. */
import { create } from "zustand";
import type { Slide, SpeakerCue } from "../../../../shared/contracts/slides";

export type { Slide, SpeakerCue };

interface SlideState {
  readonly slide: Slide | null;
  readonly cue: SpeakerCue | null;
}

export const useSlide = create<SlideState>()(() => ({ slide: null, cue: null }));

export const slideShown = (slide: Slide): void => useSlide.setState({ slide });
export const cueChanged = (cue: SpeakerCue): void => useSlide.setState({ cue });
export const slideClosed = (): void => useSlide.setState({ slide: null, cue: null });
