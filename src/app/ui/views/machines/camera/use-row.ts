/** Picks the row of machines to focus on: the lesson step's row until the next beat, then the beat's. */
import { useState } from "react";
import { firstPart } from "../../../../../shared/text/path";
import { useBoard } from "../../../core/session/board";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../../core/scene/cluster-store";

/** `hands`: both rows, when the beat's path crosses between them. */
type Row = "masters" | "workers" | "hands";

function rowOfBeat(state: ClusterState): Row {
  const { about = [], path = [] } = sceneOf(state)?.beat ?? {};
  const isMaster = (id: string): boolean => listsOf(state).masters.includes(firstPart(id));
  if (about.length > 0 && about.every(isMaster)) return "masters";
  return path.some(isMaster) ? "hands" : "workers";
}

export function useRow(): { readonly row: Row; readonly isShown: boolean } {
  const shown = useBoard((state) => state.shown);
  const beat = useCluster((state) => sceneOf(state)?.beat?.id);
  const beatRow = useCluster(rowOfBeat);
  const [begun, setBegun] = useState({ step: shown?.at, beat });
  if (begun.step !== shown?.at) setBegun({ step: shown?.at, beat });
  const isShown = shown !== null && (beat === undefined || begun.beat === beat);
  return isShown && shown.picture !== "system"
    ? { row: shown.picture, isShown }
    : { row: beatRow, isShown: false };
}
