/** Which component is open in the place of the machines, and how far its round has been told. */
import { create } from "zustand";
import { placeOfPath, type InsidePlace, type InsideState } from "../../shared/components";

interface Opening {
  /** Where the card stood that was opened. */
  readonly origin?: DOMRect | undefined;
}

const asked = new URLSearchParams(typeof location === "undefined" ? "" : location.search).get("inside");

export const useInside = create<InsideState & Opening>()(() => ({
  place: placeOfPath(asked ?? ""),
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

/** Goes on within the open view, or as somebody else's page does. */
export const moveInside = (to: Partial<InsideState>): void => useInside.setState(to);

/** Chooses something in the picture, and stays at the station. */
export const chooseDetail = (detail: string): void =>
  useInside.setState(({ place }) => ({ place: place && { ...place, detail } }));

type Stepper = (by: 1 | -1) => boolean;
let stepper: Stepper | undefined;

/** The open view says how it steps. @returns ends that */
export function takeSteps(taken: Stepper): () => void {
  stepper = taken;
  return () => (stepper = undefined);
}

/** Is a view open that the next key walks through? */
export const hasSteps = (): boolean => stepper !== undefined || useInside.getState().place !== null;

/** To the next station or row, or to the one before. @returns false where there is none: the key is then for others */
export const stepInside: Stepper = (by) =>
  // A view that is still on its way lets no key pass.
  stepper?.(by) ?? useInside.getState().place !== null;
