/** Compares the displayed step of a slide with the step before. Each screen reads its own recording. */
import { useEffect, useState } from "react";
import type { PodView, Scene } from "../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { currentRecording } from "../../../core/scene/displayed-scene";
import type { Instant } from "../../../core/scene/recording";
import { useSlide } from "../../../core/session/slide";
import { podStatusLabel } from "./pod-state";
import { trackWork } from "../../../core/scheduling/pending-work";

/** The value of `data-change`. */
export type Change = "new" | "changed" | "gone";

/** Undefined without a slide, on its first step, and after the teacher has acted. */
const useSince = (): Instant | undefined =>
  useSlide(({ slide }) => (slide?.isInterrupted ? undefined : slide?.since));

const scenes = new WeakMap<Instant, Scene>();

function sceneAt(instant: Instant): Scene | undefined {
  const recording = currentRecording();
  if (!scenes.has(instant) && recording && recording.end.time >= instant.time)
    scenes.set(instant, recording.at(instant).folded.scene);
  return scenes.get(instant);
}

/** The scene of the step before. */
export function useSceneBefore(): Scene | undefined {
  const since = useSince();
  return useCluster((state) => (since && sceneOf(state) ? sceneAt(since) : undefined));
}

/** The result of a picture's query at the time of the step before. `query` must keep its identity. */
export function useResultBefore<T>(query: (at: number, signal: AbortSignal) => Promise<T>): T | undefined {
  const time = useSince()?.time;
  const session = useCluster((state) => state.session);
  const [last, setLast] = useState<{ readonly key: string; readonly result: T }>();
  const key = `${session} ${time}`;
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    // The picture is true without its marks, so a failure is not reported.
    if (time !== undefined)
      trackWork(query(time, signal)).then(
        (result) => signal.aborted || setLast({ key, result }),
        () => undefined,
      );
    return () => controller.abort();
  }, [query, time, key]);
  return last?.key === key ? last.result : undefined;
}

/** Compares something that is drawn with its earlier version, by the text that shows it. */
export const changeOf = (before: string | undefined, now: string): Change | undefined =>
  before === undefined ? "new" : before === now ? undefined : "changed";

/** @param isOnNode it is drawn on its node, so it is new there once it is scheduled */
export function podChange(
  before: Scene | undefined,
  pod: PodView,
  truth: boolean,
  isOnNode = true,
): Change | undefined {
  const was = before?.pods[pod.uid];
  const stateOf = (one: PodView): string =>
    `${podStatusLabel(one, truth)} ${one.node} ${one.restarts} ${one.readyContainers?.ready}`;
  return (
    before && changeOf(was && (!isOnNode || was.node === pod.node) ? stateOf(was) : undefined, stateOf(pod))
  );
}

/** The pods of the step before that no longer exist. */
export const gonePods = (before: Scene | undefined, now: Scene | null | undefined): readonly PodView[] =>
  before && now ? Object.values(before.pods).filter(({ uid }) => !now.pods[uid]) : [];
