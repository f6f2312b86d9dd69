/** Lays out the diagram as its frame would, for tests. */
import { chooseFit } from "../../shared/kit/forms";
import type { Size } from "../../shared/kit/geometry";
import { layOutLoops, needsOf, type LayoutInput, type LoopsLayout } from "../layout";
import { formsOf } from "../regions";

/** @param base the screen's own font size */
export function layOutIn(frame: Size, input: LayoutInput, base = 14): LoopsLayout {
  const fit = chooseFit(formsOf(needsOf(input)), frame, base, () => 0);
  if (!fit) throw new Error("The diagram has no form");
  return layOutLoops(input, fit);
}
