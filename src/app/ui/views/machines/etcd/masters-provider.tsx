/** Provides the state of etcd's members to the parts of the map. */
import { useEffect, useMemo, useState, type PropsWithChildren, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { MastersView } from "../../../../../scene/masters/types";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useQuery, type Query } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";
import { useVoterCount } from "../../shared/quorum";
import { useTruth } from "../../shared/use-scene";
import { mastersRequest } from "../placement/query";
import { MastersContext } from "./masters-context";
import { needsMastersView } from "./masters-query";
import { mastersStateOf, type MastersState } from "./masters-state";

const query: Query<MastersView> = (at, signal) => sendToWorker(mastersRequest(at), signal);

function ViewQuery({ onView }: { readonly onView: (view: MastersView | undefined) => void }): ReactNode {
  const view = useQuery(query);
  useEffect(() => {
    onView(view instanceof Error ? undefined : view);
    return () => onView(undefined);
  }, [view, onView]);
  return null;
}

export function MastersProvider({ children }: PropsWithChildren): ReactNode {
  const [view, setView] = useState<MastersView>();
  const hasVoters = useVoterCount() > 0;
  const isShown = useTruth() && hasVoters;
  const needsView = useCluster((state) => {
    const scene = sceneOf(state);
    return isShown && scene !== null && needsMastersView(scene);
  });
  const masters = useCluster(
    useShallow((state) => listsOf(state).masters.flatMap((id) => sceneOf(state)?.hosts[id] ?? [])),
  );
  const links = useCluster(useShallow((state) => Object.values(sceneOf(state)?.links ?? {})));
  const health = useCluster((state) => sceneOf(state)?.health);
  const sent = useCluster(
    useShallow((state) => {
      const beat = sceneOf(state)?.beat;
      if (beat?.key !== "you-sent") return undefined;
      return { at: beat.at, action: state.clock.marks.findLast(({ at }) => at <= beat.at)?.done };
    }),
  );
  // The masters' views change with every write. Comparing by content keeps the map from rendering each time.
  const content =
    isShown && health ? JSON.stringify(mastersStateOf(view, { masters, links, health }, sent)) : "";
  const state = useMemo(
    (): MastersState | undefined => (content ? JSON.parse(content) : undefined),
    [content],
  );
  return (
    <MastersContext value={state}>
      {needsView && <ViewQuery onView={setView} />}
      {children}
    </MastersContext>
  );
}
