/** The state that a slide adds to a figure's. */
import { create } from "zustand";
import type { FigureButton } from "../../core/navigation/figure-address";

interface SlideFigureState {
  readonly buttons: readonly FigureButton[];
  /** The index of the reader's answer. */
  readonly chosen: number | null;
}

export const useSlideFigure = create<SlideFigureState>()(() => ({ buttons: [], chosen: null }));

export const sectionLoaded = (buttons: readonly FigureButton[]): void => useSlideFigure.setState({ buttons });
export const choiceMade = (chosen: number): void => useSlideFigure.setState({ chosen });
export const choiceCleared = (): void => useSlideFigure.setState({ chosen: null });
