/** The displayed step of a deck, as every screen draws it. */
import { create } from "zustand";
import type { CodeView, Slide, SpeakerCue } from "../../../../shared/contracts/slides";

export type { Slide, SpeakerCue };

interface SlideState {
  readonly slide: Slide | null;
  readonly cue: SpeakerCue | null;
  /** The step was reached from an earlier one of its slide, so its changes are animated. */
  readonly isAdvanced: boolean;
  /** Lasts until the next step. */
  readonly codeView: CodeView | undefined;
}

export const useSlide = create<SlideState>()(() => ({
  slide: null,
  cue: null,
  isAdvanced: false,
  codeView: undefined,
}));

export const slideShown = (slide: Slide): void =>
  useSlide.setState(({ slide: before, isAdvanced, codeView }) => ({
    slide,
    codeView: before?.index === slide.index && before.step === slide.step ? codeView : undefined,
    isAdvanced:
      before?.index === slide.index && (before.step === slide.step ? isAdvanced : before.step < slide.step),
  }));
export const codeViewChosen = (codeView: CodeView | undefined): void => useSlide.setState({ codeView });
export const cueChanged = (cue: SpeakerCue): void => useSlide.setState({ cue });
export const slideClosed = (): void => useSlide.setState({ slide: null, cue: null });
