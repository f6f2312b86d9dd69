/** Holds the displayed cluster in memory, with its branches, view and play state. */
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import { getLayer, navigate, showDiagram } from "../navigation/navigation";
import { currentScene, useCluster, type ClusterState } from "../scene/cluster-store";
import type { ClusterConfig } from "../../../worker/protocol/protocol";
import type { ClusterSource } from "./cluster-source";
import { allowedSources, sandboxHandler } from "./code-consent";
import { currentView, showMomentView } from "./moment-view";
import { sendToWorker } from "./worker-connection";

export interface SuspendedCluster {
  readonly source: ClusterSource;
  readonly showView: () => void;
}

export const isWorkerLost = ({ status, silent }: ClusterState): boolean => status === "broken" || silent;

/** The user's choice, whatever a view has claimed. A cluster that is starting is about to play. */
export const isChosenToPlay = ({ status, precomputed, clock }: ClusterState): boolean =>
  status === "starting" || precomputed || (clock.chosenPlaying ?? clock.playing);

/** @param config starts a new cluster on return, if there is none to save, as on a page that opens with a deck */
export async function suspendCluster(config: ClusterConfig, plays: boolean): Promise<SuspendedCluster> {
  const state = useCluster.getState();
  if (!currentScene() || isWorkerLost(state))
    return { source: { type: "new", config, plays: true }, showView: () => showDiagram(DEFAULT_VIEW.view) };
  const shown = { view: currentView(), time: state.looking?.time ?? Infinity };
  const list = getLayer("list");
  const origin = sandboxHandler.needsConsent() ? "external" : "own";
  return {
    source: {
      type: "saved",
      text: await sendToWorker({ t: "save" }),
      origin,
      allowed: allowedSources(),
      plays,
    },
    showView() {
      // Showing a diagram closes these views, although they belong to no cluster.
      const kept = [list ?? getLayer("list"), getLayer("tests")];
      showMomentView(shown);
      for (const layer of kept) if (layer) navigate({ type: "put", layer });
    },
  };
}
