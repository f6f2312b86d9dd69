/** Asks the worker for the sequence that is chosen. */
import { useMemo, useState } from "react";
import type { SequenceQuery, SequenceView } from "../../scene/sequence/types";
import { useCluster } from "../store/cluster-store";
import { useQuery } from "../store/use-query";
import { useViewState } from "../store/view";
import { tell } from "../store/wire";

interface Asked {
  readonly view: SequenceView | undefined;
  readonly replay: () => void;
}

/** Rows that the page has already are not sent again, unless the cluster is another one. */
function asking(
  query: SequenceQuery,
  onAnswer: (view: SequenceView) => void,
): (at: number | undefined) => Promise<SequenceView | null> {
  let last: { readonly epoch: number; readonly stamp: string } | undefined;
  return async (at) => {
    const { epoch } = useCluster.getState();
    const known = last?.epoch === epoch ? last.stamp : undefined;
    const view = await tell({ t: "sequence", query: { ...query, at, known } });
    if (!view) return null;
    last = { epoch, stamp: view.stamp };
    onAnswer(view);
    return view;
  };
}

/** @param open the row whose request and answer are wanted */
export function useSequence(open: number | null): Asked {
  const depth = useViewState((state) => state.depth);
  const root = useViewState((state) => state.root);
  // A replay goes on by one slice with each question. 0: none is wanted.
  const [slice, setSlice] = useState(0);
  const view = useQuery(
    useMemo(
      () =>
        asking({ root, depth, open, replay: slice > 0 }, ({ progress }) =>
          setSlice((now) => (now !== slice ? now : progress === undefined ? 0 : now + 1)),
        ),
      [depth, root, open, slice],
    ),
  );
  if (view instanceof Error) throw view;
  return { view, replay: () => setSlice(1) };
}
