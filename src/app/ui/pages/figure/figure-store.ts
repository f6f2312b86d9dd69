/** The state of a figure, apart from its cluster. */
import { create } from "zustand";
import type { Instant } from "../../core/scene/recording";

/** `stepping`: the parent page advances one caption at a time. */
export type PlaybackMode = "playing" | "paused" | "stepping";

export interface FigureError {
  readonly title: string;
  readonly detail: string;
  /** Nothing went wrong: a button had nothing to do. */
  readonly isNote?: boolean;
}

export interface FigureState {
  /** `waiting`: not visible yet, so there is no worker. `stopped`: only Open remains. */
  readonly phase: "waiting" | "starting" | "ready" | "resetting" | "stopped";
  readonly isVisible: boolean;
  /** The parent page has asked for the cluster to start off screen. */
  readonly isPreloading: boolean;
  readonly mode: PlaybackMode;
  /** The number of requested captions that have not appeared yet. */
  readonly pendingSteps: number;
  /** The pending steps lead to a given caption, so `play` must not start again to supply them. */
  readonly isSeeking: boolean;
  /** The instant after the setup, to which Reset returns. */
  readonly start: Instant | null;
  /** Incremented to cancel all moves, as a reset and a stop do. */
  readonly run: number;
  /** A button was pressed since the last reset, which ends `play`. */
  readonly isPressed: boolean;
  /** The indices of the buttons whose moves are running. */
  readonly busyButtons: readonly number[];
  readonly error: FigureError | null;
}

export const useFigure = create<FigureState>()(() => ({
  phase: "waiting",
  isVisible: false,
  isPreloading: false,
  mode: "playing",
  pendingSteps: 0,
  isSeeking: false,
  start: null,
  run: 0,
  isPressed: false,
  busyButtons: [],
  error: null,
}));

const { setState: set, getState: get } = useFigure;

/** Nothing follows a stop, not even the end of work that was in progress. */
function update(changes: Partial<FigureState>): void {
  if (get().phase !== "stopped") set(changes);
}

export const visibilityChanged = (isVisible: boolean): void => set({ isVisible });
export const preloadRequested = (): void => set({ isPreloading: true });
export const startupBegan = (): void => update({ phase: "starting" });
export const startReached = (start: Instant): void => update({ phase: "ready", start });
export const resetBegan = (): void =>
  update({ phase: "resetting", run: get().run + 1, isPressed: false, busyButtons: [], error: null });
export const movesCancelled = (): void => update({ run: get().run + 1, busyButtons: [], error: null });
export const figureStopped = (error: FigureError): void =>
  update({ phase: "stopped", run: get().run + 1, busyButtons: [], error });

export const modeChosen = (mode: PlaybackMode): void => set({ mode, pendingSteps: 0, isSeeking: false });
export const seekRequested = (pendingSteps: number): void =>
  set({ mode: "stepping", pendingSteps, isSeeking: true });
export const stepRequested = (): void => set({ mode: "stepping", pendingSteps: get().pendingSteps + 1 });
export const stepTaken = (): void => set({ pendingSteps: get().pendingSteps - 1 });

export const buttonPressed = (index: number): void =>
  update({
    mode: "playing",
    pendingSteps: 0,
    isSeeking: false,
    isPressed: true,
    busyButtons: [...get().busyButtons, index],
    error: null,
  });
export const buttonFinished = (index: number): void =>
  update({ busyButtons: get().busyButtons.filter((other) => other !== index) });
export const errorReported = (error: FigureError): void => update({ error });
export const errorExpired = (error: FigureError): void =>
  update(get().error === error ? { error: null } : {});
