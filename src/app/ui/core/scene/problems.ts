import type { Problem } from "../../../../scene/model/problems";
import { sceneOf, useCluster } from "./cluster-store";
import { useUi } from "../settings/ui-store";

/** The displayed scene's problems: with the actual state switched off, only those that the API reports. */
export function useProblems(): readonly Problem[] | undefined {
  const truth = useUi((state) => state.truth);
  return useCluster((state) => sceneOf(state)?.[truth ? "problems" : "reportedProblems"]);
}
