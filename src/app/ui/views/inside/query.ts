import type { InsidePlace, InsideState } from "../../../../shared/contracts/components";
import type { RequestOf } from "../../../worker/protocol/protocol";

/** Leaves out the rounds of a slide's setup, unless its step names a station of the newest round. */
export const narratedSince = (
  station: InsideState["told"] | undefined,
  endOfSetup: number | undefined,
): number | undefined => (station && station.round === undefined ? undefined : endOfSetup);

export const insideRequest = (
  place: InsidePlace,
  since: number | undefined,
  at: number | undefined,
): RequestOf<"inside"> => ({ t: "inside", query: { ...place, since: place.since ?? since, at } });
