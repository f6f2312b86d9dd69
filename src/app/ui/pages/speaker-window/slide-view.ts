/** Mirrors the stage's view while it projects a slide. At other times, the preview shows the machines. */
import type { ClassEntry } from "../../../class/entry";
import { useCluster } from "../../core/scene/cluster-store";
import { mirrorView, resetMirroredView } from "../../core/session/mirrored-stage";
import { useSlide } from "../../core/session/slide";

/** @returns the listener for the class log */
export function followSlideView(): (entry: ClassEntry) => void {
  const latest = new Map<ClassEntry["t"], ClassEntry>();
  const apply = (entries: Iterable<ClassEntry>): void => {
    if (useSlide.getState().slide) for (const entry of entries) mirrorView(entry);
  };
  useSlide.subscribe(({ slide }, before) => {
    if (!before.slide) apply(latest.values());
    else if (!slide) resetMirroredView();
  });
  // Starting a cluster resets the view.
  useCluster.subscribe(({ session }, before) => session !== before.session && apply(latest.values()));
  return (entry) => {
    if (entry.t === "begin") latest.clear();
    latest.set(entry.t, entry);
    apply([entry]);
  };
}
