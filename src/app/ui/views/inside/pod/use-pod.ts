/** Queries the worker for the open pod, and refreshes it as time passes. */
import { useCallback, useMemo, type ReactNode } from "react";
import type { PodDetail, PodQuery } from "../../../../../scene/pod/types";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useQuery, type Query } from "../../../core/scene/use-query";
import { useSlide } from "../../../core/session/slide";
import { sendToWorker } from "../../../core/session/worker-connection";
import { useResultBefore, useSceneBefore } from "../../shared/kit/changes";
import { useIsOnSlide } from "../../shared/on-slide";
import { followPod, type FindPod, type FollowedPod } from "./follow";
import { usePointedNames } from "../../shared/pointed-names";
import { comparedName, earlierName, podRequest, withSecrets } from "./query";

export interface PodResponse extends FollowedPod {
  readonly present: PodDetail | undefined;
}

/** The props of a tab of the pod's view. */
export interface ContentProps {
  readonly target: PodQuery;
  readonly tools: ReactNode;
  readonly response: PodResponse | Error;
}

/** A slide shows whichever pod has the name at the step's time, and nothing of its later steps. */
function podQuery(
  target: PodQuery,
  isOnSlide: boolean,
  interruptedAt: number | undefined,
): Query<PodResponse> {
  // A StatefulSet reuses the name at once, which would hide how the previous pod ended.
  let uid: string | undefined;
  return async (at, signal) => {
    const find: FindPod = (query) => sendToWorker(podRequest({ ...target, ...query }), signal);
    if (isOnSlide && interruptedAt !== undefined)
      return followPod(find, interruptedAt, at).then((found) => ({ ...found, present: found.viewed }));
    if (isOnSlide) return find({ at }).then((pod) => ({ viewed: pod, present: pod }));
    const viewed = (uid === undefined ? undefined : await find({ uid, at })) ?? (await find({ at }));
    if (at === undefined || uid === undefined) uid = viewed?.owner ? viewed.uid : undefined;
    return { viewed, present: at === undefined ? viewed : await find({ uid: viewed?.uid }) };
  };
}

export function usePod(target: PodQuery): PodResponse | Error | undefined {
  const isOnSlide = useIsOnSlide();
  const secrets = usePointedNames("secret");
  const interruptedAt = useSlide(({ slide }) => (slide?.isInterrupted ? slide.time : undefined));
  return useQuery(
    useMemo(
      () => podQuery(withSecrets(target, secrets), isOnSlide, interruptedAt),
      [target, isOnSlide, secrets, interruptedAt],
    ),
  );
}

/** The pod in the slide's step before. */
export function usePodBefore(target: PodQuery, uid = ""): PodDetail | undefined {
  const before = useSceneBefore();
  const earlier = useCluster((state) => earlierName(target.name, uid, sceneOf(state), before));
  return useResultBefore(
    useCallback(
      (at: number, signal: AbortSignal) => sendToWorker(podRequest({ ...target, name: earlier, at }), signal),
      [target, earlier],
    ),
  );
}

/** The other pod that the slide's step points at. */
export function useComparedPod(target: PodQuery): PodDetail | undefined {
  const name = comparedName(target, usePointedNames("pod"));
  const found = useQuery(
    useCallback<Query<PodDetail | undefined>>(
      async (at, signal) => (name ? sendToWorker(podRequest({ ...target, name, at }), signal) : undefined),
      [target, name],
    ),
  );
  return found instanceof Error || found?.name !== name ? undefined : found;
}

/** False for a student who follows the teacher. */
export const useCanAct = (): boolean => useCluster(({ clock }) => clock.led === undefined);
