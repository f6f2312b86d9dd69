/** Notifies listeners of the user's actions. */
import { useCluster } from "../scene/cluster-store";

/**
 * Calls the listener after each new action. An action in the past replaces later ones, so their number may not grow.
 * @returns a function that ends this
 */
export const onAction = (listener: () => void): (() => void) =>
  useCluster.subscribe(({ clock: { marks } }, { clock: before }) => {
    const last = marks.at(-1);
    const previous = before.marks[marks.length - 1];
    if (last?.at !== previous?.at || last?.done !== previous?.done) listener();
  });
