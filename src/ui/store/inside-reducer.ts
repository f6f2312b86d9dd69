/**
 * Navigation between the stage, the tour and the inside view. The state's shape is that of a class message, and
 * `modeOf` names its four cases.
 */
import type { InsidePlace, InsideState } from "../../shared/contracts/components";

type InsideMode = "closed" | "component" | "tour" | "tour-detail";

export type InsideEvent =
  | { readonly type: "open"; readonly place: InsidePlace }
  | { readonly type: "station"; readonly round: number; readonly station: number }
  | { readonly type: "detail"; readonly detail: string }
  | { readonly type: "stop"; readonly stop: number }
  | { readonly type: "back" | "toggle-details" | "user-action" | "branch-change" };

export const CLOSED: InsideState = {
  place: null,
  following: false,
  told: null,
  stop: 0,
  showsDetails: false,
};

export function modeOf({ place, following }: InsideState): InsideMode {
  if (following) return place ? "tour-detail" : "tour";
  return place ? "component" : "closed";
}

const tourAt = (stop = 0): InsideState => ({ ...CLOSED, following: true, stop });

const withDefaultRound = (place: InsidePlace | null): InsidePlace | null =>
  place && (place.round !== undefined || place.behind || place.call)
    ? { ...place, round: undefined, behind: undefined, call: undefined }
    : place;

export function reduceInside(state: InsideState, event: InsideEvent): InsideState {
  const { place, following, showsDetails } = state;
  switch (event.type) {
    case "open":
      return { ...state, place: event.place, told: null };
    case "station":
      return place ? { ...state, told: { round: event.round, station: event.station } } : state;
    case "detail":
      return place ? { ...state, place: { ...place, detail: event.detail } } : state;
    case "toggle-details":
      return place ? { ...state, showsDetails: !showsDetails } : state;
    case "stop":
      return tourAt(event.stop);
    case "back":
      return modeOf(state) === "tour-detail" ? tourAt(state.stop) : CLOSED;
    case "user-action":
      return modeOf(state) === "tour" ? tourAt(0) : { ...state, stop: 0, place: withDefaultRound(place) };
    case "branch-change":
      // Round ids are reused across branches.
      return following ? CLOSED : { ...CLOSED, showsDetails, place: withDefaultRound(place) };
  }
}
