/** Queries the worker for the objects at the displayed instant. */
import { useCallback, useMemo, useRef } from "react";
import type { ObjectsView } from "../../../../scene/objects/types";
import type { CaptionView } from "../../../../scene/model/captions";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import { useNavigation } from "../../core/navigation/navigation";
import { useQuery } from "../../core/scene/use-query";
import { useSlide } from "../../core/session/slide";
import { sendToWorker } from "../../core/session/worker-connection";
import { useResultBefore } from "../shared/kit/changes";
import { useIsOnSlide } from "../shared/on-slide";
import { addOnNamespaces } from "../shared/focus";
import { useFocusedNamespace, useProblemNamespace } from "../shared/focused-namespace";
import { useBrokenLinks } from "../../core/scene/broken-links";
import { useConcealsLinks } from "../../core/scene/concealed-links";
import { withLinkReasons, withoutDeadEnds } from "./link-marks";
import { objectsRequest, selectedMark } from "./query";

interface Views {
  readonly view: ObjectsView | Error | undefined;
  /** The view at a slide's step before. */
  readonly before: ObjectsView | undefined;
}

function useLinkMarks(view: Views["view"], before: Views["before"]): Views {
  const links = useBrokenLinks();
  const conceals = useConcealsLinks();
  return useMemo(() => {
    if (view === undefined || view instanceof Error) return { view, before };
    return conceals
      ? { view: withoutDeadEnds(view), before: before && withoutDeadEnds(before) }
      : { view: withLinkReasons(view, links), before };
  }, [view, before, links, conceals]);
}

export function useObjects(captions: readonly CaptionView[]): Views {
  const ofProblem = useProblemNamespace();
  const namespace = useNavigation(({ diagram }) => diagram.namespace) || (ofProblem ?? null);
  const focused = useFocusedNamespace();
  const workload = useNavigation(({ diagram }) => diagram.workload);
  const hiddenKinds = useNavigation(({ diagram }) => diagram.hiddenKinds);
  const entity = useNavigation((state) => state.selected);
  const selected = useSlide(({ slide }) => selectedMark(entity, slide));
  const isOnSlide = useIsOnSlide();
  const choice = useMemo(
    () => ({ namespace, workload, hiddenKinds, isOnSlide, selected }),
    [namespace, workload, hiddenKinds, isOnSlide, selected],
  );
  const last = useRef<{
    readonly view: ObjectsView;
    readonly epoch: number;
    readonly focused: string | undefined;
  }>(undefined);
  // This query is sent first, so that a deleted object's card never leaves its place.
  const earlier = useResultBefore(
    useCallback(
      (at, signal) =>
        sendToWorker(objectsRequest(choice, { at, lastNamespace: last.current?.view.namespace }), signal),
      [choice],
    ),
  );
  const now = useQuery(
    useCallback(
      async (looked, signal) => {
        const state = useCluster.getState();
        // The simulation can be slightly ahead of the displayed frame, for example while a caption is shown.
        const at = looked ?? currentScene()?.time;
        const before = last.current;
        const known = before?.epoch === state.epoch ? before.view.version : undefined;
        const scene = currentScene();
        // Without a focus, a slide or a lesson decides what is shown.
        const ignored = scene && focused ? addOnNamespaces(scene).filter((one) => one !== focused) : [];
        // A caption may have led elsewhere, so the focus counts only when it changes.
        const stays = before?.focused === focused && !ignored.includes(before?.view.namespace ?? "");
        const lastNamespace = (stays ? undefined : focused) ?? before?.view.namespace;
        const context = {
          at,
          known,
          lastNamespace,
          ...(ignored.length > 0 && { ignoredNamespaces: ignored }),
        };
        const request = objectsRequest(choice, context, captions);
        const view = (await sendToWorker(request, signal)) ?? before?.view;
        if (view) last.current = { view, epoch: state.epoch, focused };
        return view ?? null;
      },
      [choice, captions, focused],
    ),
  );
  const isComparable = !(now instanceof Error) && earlier?.namespace === now?.namespace;
  return useLinkMarks(now, (isComparable && earlier) || undefined);
}
