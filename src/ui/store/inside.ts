/** State of the inside view: the open component and the position in its round. */
import { create } from "zustand";
import { placeOfPath, type InsidePlace, type InsideState } from "../../shared/contracts/components";

interface Opening {
  /** Bounds of the card that was opened. */
  readonly origin?: DOMRect | undefined;
}

const initialPath = new URLSearchParams(typeof location === "undefined" ? "" : location.search).get("inside");

export const useInside = create<InsideState & Opening>()(() => ({
  place: placeOfPath(initialPath ?? ""),
  following: false,
  told: null,
}));

export const lookInside = (place: InsidePlace, origin?: DOMRect): void =>
  useInside.setState({ place, following: false, told: null, origin });

export const leaveInside = (): void =>
  useInside.setState({ place: null, following: false, told: null, origin: undefined });

/** Until some component has noticed the action, the API server is shown. */
export const followAction = (): void =>
  useInside.setState({ place: { component: "kube-apiserver" }, following: true, told: null });

/** Navigates within the open view, or mirrors another page's state. */
export const moveInside = (to: Partial<InsideState>): void => useInside.setState(to);

/** Selects a detail of the diagram without leaving the station. */
export const chooseDetail = (detail: string): void =>
  useInside.setState(({ place }) => ({ place: place && { ...place, detail } }));

type Stepper = (by: 1 | -1) => boolean;
let stepper: Stepper | undefined;

/** Registers the open view's step handler. @returns a function that unregisters it */
export function registerStepper(handler: Stepper): () => void {
  stepper = handler;
  return () => (stepper = undefined);
}

/** True if an open view handles the step keys. */
export const hasSteps = (): boolean => stepper !== undefined || useInside.getState().place !== null;

/** Steps to the next or previous station or row. @returns false if there is none, so the key is unhandled */
export const stepInside: Stepper = (by) =>
  // A view that is still loading swallows the key.
  stepper?.(by) ?? useInside.getState().place !== null;
