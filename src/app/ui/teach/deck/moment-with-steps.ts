/** Captures the displayed action as a moment that plays. */
import type { MarkView } from "../../../worker/protocol/protocol";
import { currentScene, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { captureMoment, type Moment } from "../../core/session/moment";
import { knownHistory } from "../../core/session/session-history";

/** A story that is not over yet continues for this long (µs). */
const CONTINUATION = 60e6;

/** The last action before the displayed instant, unless it belongs to a setup. */
export function displayedAction({ clock, looking }: ClusterState): MarkView | undefined {
  const action = clock.marks.findLast(({ done }) => done < (looking ?? clock).done);
  return action?.setup ? undefined : action;
}

/** @returns undefined if no action is displayed */
export async function captureWithSteps(): Promise<Moment | undefined> {
  const state = useCluster.getState();
  const action = displayedAction(state);
  if (!action) return undefined;
  const { marks, done, time: now, storyOver } = state.clock;
  const next = marks.find((mark) => mark.done > action.done);
  // Views query the worker by time, so at the action's own time they would show its first effects.
  const time = Math.max(action.at - 1, knownHistory()[action.done - 1]?.at ?? currentScene()?.openedAt ?? 0);
  const { view, ...moment } = await captureMoment(
    next ? { done: next.done, time: next.at } : { done, time: now + (storyOver ? 0 : CONTINUATION) },
  );
  const diagram = { ...view.diagram, row: null };
  return {
    ...moment,
    time,
    plays: { done: action.done },
    // These have captions of their own, which would hide those of the steps.
    view: { ...view, diagram, tour: null, inside: null, beat: null },
  };
}
