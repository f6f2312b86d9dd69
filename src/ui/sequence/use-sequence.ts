/** Asks the worker for the sequence that is chosen. */
import { useEffect, useMemo, useState } from "react";
import type { SequenceView } from "../../scene/sequence/types";
import { useCluster } from "../store/cluster-store";
import { useQuery } from "../store/use-query";
import { useViewState } from "../store/view";
import { tell } from "../store/wire";

interface Asked {
  readonly view: SequenceView | undefined;
  readonly replay: () => void;
}

/** @param open the row whose request and answer are wanted */
export function useSequence(open: number | null): Asked {
  const depth = useViewState((state) => state.depth);
  const root = useViewState((state) => state.root);
  const epoch = useCluster((state) => state.epoch);
  // A replay goes on by one slice with each question. 0: none is wanted.
  const [slice, setSlice] = useState(0);
  const view = useQuery(
    useMemo(() => {
      const stamps = new Map<number, string>();
      return async (at) => {
        const query = { at, root, depth, open, replay: slice > 0, known: stamps.get(epoch) };
        const answer = await tell({ t: "sequence", query });
        if (answer) stamps.set(epoch, answer.stamp);
        return answer;
      };
    }, [depth, root, open, epoch, slice]),
  );
  useEffect(
    () => setSlice((count) => (view instanceof Error || view?.progress === undefined ? 0 : count + 1)),
    [view],
  );
  if (view instanceof Error) throw view;
  return { view, replay: () => setSlice(1) };
}
