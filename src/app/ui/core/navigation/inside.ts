/** Navigation actions of the inside view and the tour. */
import { placeOfPod, type InsidePlace } from "../../../../shared/contracts/components";
import { closeLayer, getLayer, isLayerOpen, navigate } from "./navigation";
import type { LayerOf } from "./layers";

/** Builds the inside view's layer. The details setting carries over between components. */
export function insideLayer(place: InsidePlace, origin?: DOMRect): LayerOf<"inside"> {
  return {
    name: "inside",
    place,
    origin,
    station: null,
    showsDetails: getLayer("inside")?.showsDetails ?? false,
  };
}

/** Sets the inside view's component, and leaves the selection and other layers as they are. */
export const lookInside = (place: InsidePlace): void =>
  void navigate({ type: "put", layer: insideLayer(place) });

export const openPod = (namespace: string, name: string): void => lookInside(placeOfPod(namespace, name));

/** Closes both the inside view and the tour. */
export const leaveInside = (): void => closeLayer("inside", "tour");

export function showTourStop(stop: number, offset = 0): void {
  closeLayer("inside");
  navigate({ type: "put", layer: { ...getLayer("tour"), name: "tour", stop, offset } });
}

const updateInside = (changes: Partial<LayerOf<"inside">>): void =>
  void navigate({ type: "update-inside", changes });

export const showStation = (round: number, station: number): void =>
  updateInside({ station: { round, station } });

/** Selects a detail of the diagram without leaving the station. */
export function chooseDetail(detail: string): void {
  const place = getLayer("inside")?.place;
  if (place) updateInside({ place: { ...place, detail } });
}

export const toggleDetails = (): void => updateInside({ showsDetails: !getLayer("inside")?.showsDetails });

/** True if an inside view or the tour is open. */
export const isInsideOpen = (): boolean => isLayerOpen("inside") || isLayerOpen("tour");

/** A pod's view has no stations, so the step keys work there as on the stage. */
export const isPodOpen = (): boolean => getLayer("inside")?.place.pod !== undefined;
