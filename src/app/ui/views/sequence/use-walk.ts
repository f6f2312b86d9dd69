/** Steps through the rows with the next and previous keys. */
import { useEffect } from "react";
import type { SequenceView } from "../../../../scene/sequence/types";
import { useCluster } from "../../core/scene/cluster-store";
import { updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { addTrack, emptyTrack, type Track } from "../../core/playback/tracks";
import { rowCaptionOf } from "./labels";

/**
 * Past the last row, waits for a new one and leaves the key to the lesson or the next beat.
 * @returns whether the key was handled
 */
export function stepRow(by: 1 | -1, rows: number): boolean {
  const { row } = useNavigation.getState().diagram;
  if (rows === 0 || (row === null && by < 0)) return false;
  const next = Math.min(rows, Math.min(row ?? -1, rows) + by);
  updateDiagram({ row: next < 0 ? null : next });
  return next < rows;
}

function trackOf(view: SequenceView | undefined): Track {
  const index = useNavigation.getState().diagram.row ?? -1;
  // Swallow the keys while the view is loading.
  const onEnd = (by: 1 | -1): boolean => !view || stepRow(by, view.rows.length);
  if (!view?.rows[index]) return emptyTrack(onEnd);
  const steps = view.rows.map((row) => ({ caption: rowCaptionOf(row, view), at: row.at }));
  return { steps, index, show: (row) => updateDiagram({ row }), onEnd };
}

export function useWalk(view: SequenceView | undefined): void {
  useEffect(() => addTrack("rows", () => trackOf(view)), [view]);
}

// Follow the latest action after each action or undo, even while another view is open.
useCluster.subscribe(({ clock, session }, before) => {
  const [last, was] = [clock.marks.at(-1), before.clock.marks.at(-1)];
  const isNew = last?.at !== was?.at || last?.done !== was?.done;
  if (isNew && session === before.session && clock.led === undefined)
    updateDiagram({ root: null, row: null });
});
