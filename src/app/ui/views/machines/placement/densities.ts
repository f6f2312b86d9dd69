/** The ways in which crowded nodes save height. The frame tries them as forms, and placement.css draws them. */
import type { PodView } from "../../../../worker/protocol/protocol";
import type { Form } from "../../shared/kit/forms";
import { hasEnded } from "../../shared/kit/pod-ranking";
import { listedPods } from "./content";

export interface Density {
  readonly name: string;
  /** The most pods of a node. Each list also has a number of places that it always keeps. */
  readonly placed: number;
  /** The most pods without a node. */
  readonly waiting: number;
  readonly keepsEnded?: boolean;
  /** A ready pod has only its name. */
  readonly isBrief?: boolean;
}

const ALL: Density = { name: "all", placed: 48, waiting: 6, keepsEnded: true };
/** Most leave the last place of two or three columns to the count of the rest. */
const LIMITS = [41, 35, 29, 26, 23, 19, 17, 15, 13, 11, 9, 7, 6, 5, 4, 0];

/** The densities that make a difference, from the one that shows the most. */
export function densitiesFor(mostPlaced: number, isCrowded: boolean): readonly Density[] {
  if (!isCrowded) return [ALL];
  return [
    ALL,
    { name: "live", placed: ALL.placed, waiting: 2 },
    ...[ALL.placed, ...LIMITS.filter((limit) => limit < mostPlaced)].map((placed) => ({
      name: `max-${placed}`,
      placed,
      waiting: 2,
      isBrief: true,
    })),
  ];
}

/** Each font is measured, and a crowded node never fits at a large one. */
const BRIEF_SCALE = 1.3;

export const formsAt = (densities: readonly Density[], forms: readonly Form[]): readonly Form[] =>
  densities.flatMap(({ name, isBrief }) =>
    forms.map((form) => ({
      ...form,
      name: `${form.name} ${name}${isBrief ? " brief" : ""}`,
      ...(isBrief && { maxScale: BRIEF_SCALE }),
    })),
  );

/** @param places the number of pods that are drawn at any density */
export function podsAt(
  density: Density,
  pods: readonly PodView[],
  places: number,
  truth: boolean,
  hasLine?: (pod: PodView) => boolean,
): readonly PodView[] {
  const limit = pods[0]?.node === "" ? density.waiting : density.placed;
  const wanted = density.keepsEnded ? pods : pods.filter((pod) => !hasEnded(pod));
  return listedPods(pods, Math.max(places, Math.min(limit, wanted.length)), truth, hasLine);
}
