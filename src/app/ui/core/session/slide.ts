/** The displayed step of a deck, as the page and the export's frame draw it. */
import { create } from "zustand";
import type { SlideQuestion, SlideText } from "../../../../shared/contracts/slides";

export interface Slide {
  readonly title: string;
  /** The moment's position in its deck, from 0. */
  readonly index: number;
  readonly count: number;
  /** 0 as the moment opens. */
  readonly step: number;
  readonly stepCount: number;
  /** The last step of the last moment. */
  readonly isEnd?: boolean;
  /** The step chooses the displayed instant, from the recording. */
  readonly isRecorded?: boolean;
  /** The teacher has acted or moved in time, so the stage no longer shows the step. */
  readonly isInterrupted?: boolean;
  /** Virtual microseconds since the step before. */
  readonly elapsed?: number;
  /** The moment's or the step's own sentences. If null, the caption is that of the station, stop or beat. */
  readonly caption: (SlideText & { readonly subject: string }) | null;
  readonly question: (SlideQuestion & { readonly state: "asked" | "playing" | "answered" }) | null;
}

export const useSlide = create<{ readonly slide: Slide | null }>()(() => ({ slide: null }));

export const slideShown = (slide: Slide): void => useSlide.setState({ slide });
export const slideClosed = (): void => useSlide.setState({ slide: null });
