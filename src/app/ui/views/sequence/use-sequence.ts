/** Queries the worker for the selected sequence. */
import { useMemo, useState } from "react";
import type { SequenceView } from "../../../../scene/sequence/types";
import { useCluster } from "../../core/scene/cluster-store";
import { useQuery, type Query } from "../../core/scene/use-query";
import { useNavigation } from "../../core/navigation/navigation";
import { sendToWorker } from "../../core/session/worker-connection";
import { useShowsSystemPods } from "../../core/settings/system-pods";
import { usePendingPart } from "../../core/components/pending-parts";
import { sequenceRequest, type SequenceChoice } from "./query";

interface SequenceResult {
  readonly view: SequenceView | undefined;
  readonly replay: () => void;
}

/** Sends the last stamp, so that the worker can skip unchanged rows. The stamp is dropped when the epoch changes. */
function createFetcher(
  choice: SequenceChoice,
  onResponse: (view: SequenceView) => void,
): Query<SequenceView | null> {
  let last: { readonly epoch: number; readonly stamp: string } | undefined;
  return async (at, signal) => {
    const { epoch } = useCluster.getState();
    const known = last?.epoch === epoch ? last.stamp : undefined;
    const view = await sendToWorker(sequenceRequest(choice, at, known), signal);
    if (!view) return null;
    last = { epoch, stamp: view.stamp };
    onResponse(view);
    return view;
  };
}

/** @param open the row whose request and response to fetch */
export function useSequence(open: number | null): SequenceResult {
  const depth = useNavigation(({ diagram }) => diagram.depth);
  const root = useNavigation(({ diagram }) => diagram.root);
  const systemPods = useShowsSystemPods();
  // Each query advances a replay by one slice. 0 means no replay.
  const [slice, setSlice] = useState(0);
  const view = useQuery(
    useMemo(
      () =>
        createFetcher({ root, depth, open, systemPods, replay: slice > 0 }, ({ progress }) =>
          setSlice((now) => (now !== slice ? now : progress === undefined ? 0 : now + 1)),
        ),
      [depth, root, open, systemPods, slice],
    ),
  );
  usePendingPart(slice > 0);
  if (view instanceof Error) throw view;
  return { view, replay: () => setSlice(1) };
}
