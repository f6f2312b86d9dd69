/** State of the inside view: the open component, the position in its round, and the tour's stop. */
import { create } from "zustand";
import { placeOfPath, type InsidePlace, type InsideState } from "../../shared/contracts/components";
import { CLOSED, modeOf, reduceInside, type InsideEvent } from "./inside-reducer";

interface Opening {
  /** Bounds of the card that was opened. */
  readonly origin?: DOMRect | undefined;
}

const initialPath = new URLSearchParams(typeof location === "undefined" ? "" : location.search).get("inside");

export const useInside = create<InsideState & Opening>()(() => ({
  ...CLOSED,
  place: placeOfPath(initialPath ?? ""),
}));

const dispatch = (event: InsideEvent, opening?: Opening): void =>
  useInside.setState((state) => ({ ...reduceInside(state, event), ...opening }));

export const lookInside = (place: InsidePlace, origin?: DOMRect): void =>
  dispatch({ type: "open", place }, { origin });

/** Adopts the state of a class's leader. */
export const mirrorInside = (state: InsideState): void =>
  useInside.setState({ ...CLOSED, ...state, origin: undefined });

/** Closes both the inside view and the tour. */
export const leaveInside = (): void => mirrorInside(CLOSED);

/** Closes one level: an inside view that was opened during a tour returns to it. */
export const backFromInside = (): void => dispatch({ type: "back" });

/** Also starts the tour. */
export const showTourStop = (stop: number): void => dispatch({ type: "stop", stop });

export const showStation = (round: number, station: number): void =>
  dispatch({ type: "station", round, station });

/** Selects a detail of the diagram without leaving the station. */
export const chooseDetail = (detail: string): void => dispatch({ type: "detail", detail });

export const toggleDetails = (): void => dispatch({ type: "toggle-details" });

export const reportHistoryChange = (type: "user-action" | "branch-change"): void => dispatch({ type });

/** True if an inside view or the tour is open. */
export const isInsideOpen = (): boolean => modeOf(useInside.getState()) !== "closed";

type Stepper = (by: 1 | -1) => boolean;
let stepper: Stepper | undefined;

/** Registers the open view's step handler. @returns a function that unregisters it */
export function registerStepper(handler: Stepper): () => void {
  stepper = handler;
  return () => {
    if (stepper === handler) stepper = undefined;
  };
}

/** True if an open view handles the step keys. */
export const hasSteps = (): boolean => stepper !== undefined || isInsideOpen();

/** Steps to the next or previous station or row. @returns false if there is none, so the key is unhandled */
export const stepInside: Stepper = (by) =>
  // A view that is still loading swallows the key.
  stepper?.(by) ?? isInsideOpen();
