/** Queries the worker for the open pod, and refreshes it as time passes. */
import { useCallback, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { PodDetail, PodQuery } from "../../../../../scene/pod/types";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useQuery } from "../../../core/scene/use-query";
import { useSlide } from "../../../core/session/slide";
import { sendToWorker } from "../../../core/session/worker-connection";
import { gonePods, useResultBefore, useSceneBefore } from "../../shared/kit/changes";
import { useIsOnSlide } from "../../shared/on-slide";
import { followPod, type FindPod, type FollowedPod } from "./follow";

export interface PodResponse extends FollowedPod {
  readonly present: PodDetail | undefined;
}

/** A slide shows whichever pod has the name at the step's time, and nothing of its later steps. */
function podQuery(
  target: PodQuery,
  isOnSlide: boolean,
  interruptedAt: number | undefined,
): (at: number | undefined) => Promise<PodResponse> {
  const find: FindPod = (query) => sendToWorker({ t: "pod", query: { ...target, ...query } });
  // A StatefulSet reuses the name at once, which would hide how the previous pod ended.
  let uid: string | undefined;
  return async (at) => {
    if (isOnSlide && interruptedAt !== undefined)
      return followPod(find, interruptedAt, at).then((found) => ({ ...found, present: found.viewed }));
    if (isOnSlide) return find({ at }).then((pod) => ({ viewed: pod, present: pod }));
    const viewed = (uid === undefined ? undefined : await find({ uid, at })) ?? (await find({ at }));
    if (at === undefined || uid === undefined) uid = viewed?.owner ? viewed.uid : undefined;
    return { viewed, present: at === undefined ? viewed : await find({ uid: viewed?.uid }) };
  };
}

/** The names of one kind that the slide's step points at. */
export const usePointedNames = (kind: "secret" | "setting"): readonly string[] =>
  useSlide(
    useShallow(({ slide }) => slide?.point?.flatMap((one) => (one.kind === kind ? one.name : [])) ?? []),
  );

/** A Secret's values are requested only while a step points at it. */
export function usePod(target: PodQuery): PodResponse | Error | undefined {
  const isOnSlide = useIsOnSlide();
  const secrets = usePointedNames("secret");
  const interruptedAt = useSlide(({ slide }) => (slide?.isInterrupted ? slide.time : undefined));
  return useQuery(
    useMemo(() => {
      const revealed = secrets.map((name) => name.replace(`${target.namespace}/`, ""));
      return podQuery({ ...target, revealed }, isOnSlide, interruptedAt);
    }, [target, isOnSlide, secrets, interruptedAt]),
  );
}

/** The pod in the slide's step before. A pod that is new is compared with the one that it replaces. */
export function usePodBefore({ namespace, name }: PodQuery, uid = ""): PodDetail | undefined {
  const before = useSceneBefore();
  const earlierName = useCluster((state) => {
    const scene = sceneOf(state);
    const workload = before?.pods[uid] ? undefined : scene?.pods[uid]?.workload;
    return (workload && gonePods(before, scene).find((pod) => pod.workload === workload)?.name) || name;
  });
  return useResultBefore(
    useCallback(
      (at: number) => sendToWorker({ t: "pod", query: { namespace, name: earlierName, at } }),
      [namespace, earlierName],
    ),
  );
}

/** False for a student who follows the teacher. */
export const useCanAct = (): boolean => useCluster(({ clock }) => clock.led === undefined);
