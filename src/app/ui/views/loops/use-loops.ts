/** The view's data at the displayed instant. */
import { useCallback, useRef, useState } from "react";
import type { LoopsView } from "../../../../scene/loops/types";
import { currentScene, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useLastActedOn } from "../shared/focused-workload";
import { useNavigation } from "../../core/navigation/navigation";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import { useHighlight } from "../selection/use-highlight";
import { useResultBefore } from "../shared/kit/changes";
import { useFollowable } from "../shared/followable";
import { preferred, useApplyFocus } from "../shared/apply-focus";
import {
  exactTimeOf,
  loopsRequest,
  plainLoopsRequest,
  RECENT,
  recentBeat,
  selectedWorkload,
  type Narrated,
} from "./query";
import { changedAt } from "./step";

/** Changes with the focus, and when the user selects, scales, updates or sends users to the focused workload. */
function useFocusKey(focused: string): string {
  const selected = useNavigation((state) => state.selected?.id ?? "");
  return useCluster((state) => {
    const scene = sceneOf(state);
    const isSelected = (scene?.pods[selected]?.workload ?? selected) === focused;
    const name = scene?.workloads[focused]?.name;
    const lastAction = state.clock.marks.findLast(
      ({ deed: action }) =>
        action.key === "traffic-target" ||
        ((action.key === "scale" || action.key === "image") && action.values.name === name),
    );
    return `${focused} ${isSelected} ${lastAction?.at}`;
  });
}

/**
 * The workload that the user chose since the focus last changed, else the selected one, else the one last acted on. The
 * worst problem after an apply replaces only a choice that is older than the apply.
 */
export function useWorkload(): readonly [id: string, choose: (id: string) => void] {
  const candidates = useFollowable();
  const selectedId = useNavigation((state) => state.selected?.id ?? "");
  const selected = useCluster((state) => selectedWorkload(sceneOf(state), selectedId, candidates));
  const unselected = useLastActedOn(candidates);
  const focused = selected ?? unselected;
  const focusKey = useFocusKey(focused);
  const [choice, setChoice] = useState({ id: "", focusKey, done: 0 });
  if (choice.focusKey !== focusKey) setChoice({ id: "", focusKey, done: 0 });
  const exists = useCluster((state) => sceneOf(state)?.workloads[choice.id] !== undefined);
  const { focus } = useApplyFocus();
  const isOutdated = focus !== undefined && focus.workloads.length > 0 && choice.done <= focus.entry;
  const isChosen = (exists || candidates.includes(choice.id)) && !isOutdated;
  return [
    isChosen ? choice.id : (preferred(focus, candidates, selected) ?? unselected),
    (id) => setChoice({ id, focusKey, done: useCluster.getState().clock.done }),
  ];
}

/** The caption whose path is drawn. Unlike on the map, a new caption keeps its path while the clock is paused. */
export function useNarrated(): Narrated {
  const highlighted = useHighlight()?.captions.at(-1);
  const beat = useCluster((state) => recentBeat(sceneOf(state)));
  const exactTime = useCluster((state) => exactTimeOf(sceneOf(state), highlighted));
  return { caption: highlighted ?? beat, exactTime };
}

/** Without a recent change, the view keeps its reference while time passes, so an idle page is not redrawn. */
export function useLoops(workload: string, { caption, exactTime }: Narrated): LoopsView | Error | undefined {
  const selectedId = useNavigation((state) => state.selected?.id ?? "");
  const last = useRef<{ readonly view: LoopsView; readonly json: string }>(undefined);
  return useQuery(
    useCallback(
      async (past, signal) => {
        const request = loopsRequest(currentScene(), { workload, selectedId, caption, exactTime }, past);
        const view = await sendToWorker(request, signal);
        const changes = [...view.records.map(changedAt), ...view.loops.map((loop) => loop.changedAt)];
        const json = JSON.stringify({ ...view, time: Math.min(view.time, Math.max(...changes) + RECENT) });
        if (last.current?.json !== json) last.current = { view, json };
        return last.current.view;
      },
      [workload, caption, exactTime, selectedId],
    ),
  );
}

/** The view at a slide's step before. */
export const useLoopsBefore = (workload: string): LoopsView | undefined =>
  useResultBefore(
    useCallback(
      (at, signal) => sendToWorker(plainLoopsRequest(currentScene(), workload, at), signal),
      [workload],
    ),
  );
