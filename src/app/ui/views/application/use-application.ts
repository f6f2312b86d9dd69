/** Queries the worker for the displayed instant, and joins the result with the scene. */
import { createContext, useCallback, useMemo, useRef, useState } from "react";
import { useShallow } from "zustand/shallow";
import type { ApplicationGraph, ApplicationView } from "../../../../scene/application/types";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { useNavigation } from "../../core/navigation/navigation";
import { useBrokenLinks } from "../../core/scene/broken-links";
import {
  currentScene,
  listsOf,
  sceneOf,
  useCluster,
  type ClusterState,
} from "../../core/scene/cluster-store";
import { useConcealsLinks } from "../../core/scene/concealed-links";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import { applicationRequest, scalingOf } from "../shared/application-query";
import { useFocusedNamespace, useProblemNamespace } from "../shared/focused-namespace";
import { useResultBefore, useSceneBefore } from "../shared/kit/changes";
import { useTruth } from "../shared/use-scene";
import { drawingOf } from "./compose";
import type { Drawing } from "./drawing";
import { placesOf, withPlaces, type Places } from "./pod-places";

/** The part of the view that changes with each request. Only its readers render that often. */
export const RequestsContext = createContext<Omit<ApplicationView, "graph">>({ responses: [], samples: [] });

/** Follows the page's focus, but not a selection within the picture, which may be a caller from another namespace. */
function useNamespace(): string | null {
  const chosen = useNavigation(({ diagram }) => diagram.namespace);
  const hasSelection = useNavigation(({ selected }) => selected !== null);
  const [focused, ofProblem] = [useFocusedNamespace(), useProblemNamespace()];
  const [followed, follow] = useState(focused);
  if (!hasSelection && focused !== followed) follow(focused);
  return chosen || (ofProblem ?? followed ?? null);
}

/** An unchanged graph keeps its reference. */
export function useApplication(): ApplicationView | Error | undefined {
  const namespace = useNamespace();
  const scaling = useNavigation(useShallow(({ diagram }) => scalingOf(diagram)));
  const last = useRef<ApplicationGraph>(undefined);
  return useQuery(
    useCallback(
      async (past, signal) => {
        const view = await sendToWorker(
          applicationRequest(past ?? currentScene()?.time, namespace, scaling),
          signal,
        );
        if (!last.current || !deepEqual(last.current, view.graph)) last.current = view.graph;
        return { ...view, graph: last.current };
      },
      [namespace, scaling],
    ),
    queryInputs,
  );
}

/** The scene is updated in place, so its views tell whether a drawing is outdated. */
function drawnViews(state: ClusterState): readonly unknown[] {
  const scene = sceneOf(state);
  if (!scene) return [];
  const { target, hasNoAddress, requestsPerSecond, shutOutBy } = scene.traffic;
  const tables = [listsOf(state).podsOf, scene.services, scene.workloads, scene.volumes];
  return [
    target,
    hasNoAddress,
    requestsPerSecond > 0,
    shutOutBy.length,
    ...tables.flatMap((table): unknown[] => Object.values(table)),
  ];
}

/** The scene has no views of routes and ConfigMaps, but a change to them has a caption. */
function queryInputs(state: ClusterState): readonly unknown[] {
  return [sceneOf(state)?.captions.at(-1)?.id, ...drawnViews(state)];
}

function useGraphBefore(namespace: string): ApplicationGraph | undefined {
  const query = useCallback(
    (at: number, signal: AbortSignal) => sendToWorker(applicationRequest(at, namespace), signal),
    [namespace],
  );
  return useResultBefore(query)?.graph;
}

export function useDrawing(graph: ApplicationGraph): Drawing | undefined {
  const [problems, truth, hidesReasons] = [useBrokenLinks(), useTruth(), useConcealsLinks()];
  const views = useCluster(useShallow(drawnViews));
  const sceneBefore = useSceneBefore();
  const graphBefore = useGraphBefore(graph.namespace);
  const drawing = useMemo(() => {
    const scene = views.length > 0 ? currentScene() : null;
    const common = { truth, hidesReasons };
    // Deleted pods must not leave their places while the earlier graph is queried.
    const before = sceneBefore && {
      ...common,
      graph: graphBefore ?? graph,
      scene: sceneBefore,
      problems: [],
    };
    return scene ? drawingOf({ ...common, graph, scene, problems }, before) : undefined;
  }, [graph, views, problems, truth, hidesReasons, sceneBefore, graphBefore]);
  const [places, keepPlaces] = useState<Places>({});
  const next = useMemo(() => (drawing ? placesOf(drawing, places) : places), [drawing, places]);
  if (next !== places && !deepEqual(next, places)) keepPlaces(next);
  return useMemo(() => drawing && withPlaces(drawing, next), [drawing, next]);
}
