/** The next key walks down the rows. */
import { useEffect } from "react";
import type { SequenceView } from "../../scene/sequence/types";
import { useCluster } from "../store/cluster-store";
import { takeSteps } from "../store/inside";
import { setView, useViewState } from "../store/view";

/**
 * Past the last row the walk waits for the next one to come, and the key is for the lesson or the next beat.
 * @returns whether a row is told now
 */
export function stepRow(by: 1 | -1, rows: number): boolean {
  const { row } = useViewState.getState();
  if (rows === 0 || (row === null && by < 0)) return false;
  const next = Math.min(rows, Math.min(row ?? -1, rows) + by);
  setView({ row: next < 0 ? null : next });
  return next < rows;
}

export function useWalk(view: SequenceView | undefined): void {
  const rows = view?.rows.length;
  // A view that is still on its way lets no key pass.
  useEffect(() => takeSteps((by) => rows === undefined || stepRow(by, rows)), [rows]);
}

// Whoever acts, or takes an action back, wants to see what follows; also if another view is open meanwhile.
useCluster.subscribe(({ clock, session }, before) => {
  const [last, was] = [clock.marks.at(-1), before.clock.marks.at(-1)];
  const isNew = last?.at !== was?.at || last?.done !== was?.done;
  if (isNew && session === before.session && clock.led === undefined) setView({ root: null, row: null });
});
