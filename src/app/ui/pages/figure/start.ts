/** The entry of a figure that its address defines. */
import { FigurePage } from "./figure-page";
import { mountFigure } from "./mount";
import { seekFigure, stepFigure } from "./playback";
import { resetFigure, runFigure } from "./player";

export const startFigure = (early: readonly MessageEvent[]): Promise<void> =>
  mountFigure(early, {
    Page: FigurePage,
    run: runFigure,
    stepBy: stepFigure,
    stepTo: seekFigure,
    reset: resetFigure,
  });
