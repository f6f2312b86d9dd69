/** Queries the worker for the chart of the selected workload, or of the one that the captions mention. */
import { useCallback, useRef } from "react";
import type { GapView } from "../../../../scene/gap/types";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useNavigation } from "../../core/navigation/navigation";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import { faultedHosts } from "./marks";

/** Only the first captions of a story determine the workload, so that the chart does not switch later. */
const MAX_CAPTIONS_SEARCHED = 40;

export interface GapOptions {
  readonly workload: string | undefined;
  /** Start of the time range; null starts at the last action. */
  readonly from: number | null;
  readonly other: number | undefined;
}

/** A selected Service resolves to its first backend pod. */
function useSelectedId(): string | undefined {
  const selected = useNavigation((state) => state.selected);
  return useCluster((state) => {
    if (selected?.kind === "service") return sceneOf(state)?.services[selected.id]?.pods?.[0];
    if (selected?.kind === "pod") return sceneOf(state)?.pods[selected.id]?.workload ?? selected.id;
    return selected?.kind === "workload" ? selected.id : undefined;
  });
}

export function useGap({ workload, from: requestedFrom, other }: GapOptions): GapView | Error | undefined {
  const selected = useSelectedId();
  const shown = useRef<{ readonly view: GapView; readonly action: number }>(null);
  return useQuery(
    useCallback(
      async (at) => {
        const state = useCluster.getState();
        const { clock, story, branches } = state;
        const changes = clock.marks.filter(({ isRead }) => !isRead);
        const before = shown.current;
        // Keep the current chart while the viewed instant is within its range.
        const action =
          at !== undefined && before && at >= before.view.from && at <= before.view.to
            ? before.action
            : (changes.findLast((mark) => mark.at <= (at ?? Infinity))?.at ?? 0);
        const forkTime = branches.branches.find(({ id }) => id === other)?.from;
        const from = requestedFrom ?? forkTime ?? action;
        const beat = sceneOf(state)?.beat;
        const captions = [
          ...(beat && "wants" in beat.values ? [beat] : []),
          ...story.filter((one) => one.at >= from).slice(0, MAX_CAPTIONS_SEARCHED),
        ];
        const query = {
          at,
          from,
          other,
          fromRest: requestedFrom === null && other !== undefined,
          faults:
            requestedFrom === null
              ? clock.marks.flatMap((mark) => faultedHosts(mark.deed).map((host) => ({ at: mark.at, host })))
              : [],
          until: changes.at(-1)?.at,
          chosen: [workload ?? [], selected ?? []].flat(),
          narratedIds: captions.flatMap(({ about }) => about[0] ?? []),
        };
        const view = await sendToWorker({ t: "gap", query });
        shown.current = view && { view, action };
        return view;
      },
      [workload, selected, requestedFrom, other],
    ),
  );
}
