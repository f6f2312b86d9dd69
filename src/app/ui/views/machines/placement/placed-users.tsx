/** The users above the nodes: their last responses, and a line to each node on which their Service has a pod. */
import { clsx } from "clsx";
import { Users } from "lucide-react";
import { useCallback, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { applicationMessages } from "../../../../i18n/application";
import type { ApplicationView } from "../../../../../scene/application/types";
import { currentScene, sceneOf, useCluster, type ClusterState } from "../../../core/scene/cluster-store";
import { useQuery } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";
import { applicationRequest, usersNamespaceOf, usersServiceOf } from "../../shared/application-query";
import { Card } from "../../shared/kit/card";
import { bottom, right } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { isGhost } from "../../shared/kit/pod-state";
import { FailedResponses, ResponseMarks } from "../../shared/kit/responses";
import { useTruth } from "../../shared/use-scene";

/** By node, whether any of its endpoints runs. A Service still lists a pod whose machine has just failed. */
function servingNodes(state: ClusterState, truth: boolean): Record<string, boolean> {
  const scene = sceneOf(state);
  const nodes = new Map<string, boolean>();
  for (const pod of scene?.services[usersServiceOf(scene)]?.pods?.flatMap((uid) => scene.pods[uid] ?? []) ??
    [])
    nodes.set(pod.node, nodes.get(pod.node) === true || !isGhost(pod, truth));
  return Object.fromEntries(nodes);
}

function routeUsers(
  nodes: Record<string, boolean>,
  isServed: boolean,
  { parent, em, boxOf }: Measurement,
): MeasuredArrow[] {
  const users = boxOf("[data-placed-users]");
  if (!users) return [];
  const isUpright = parent.matches("[data-form~=upright]");
  return Object.entries(nodes).flatMap(([id, runs]): MeasuredArrow[] => {
    const node = boxOf(`[data-host="${CSS.escape(id)}"]`);
    if (!node) return [];
    // A zone's name lies on the left. Nodes below each other are reached through the margin.
    const x = isUpright ? users.x + 0.4 * em : right(node) - 3 * em;
    const y = isUpright ? node.y + 1.2 * em : node.y;
    const state = runs ? (isServed ? "ok" : undefined) : "failed";
    return [
      {
        meaning: "request",
        state,
        points: isUpright
          ? [
              [x, bottom(users)],
              [x, y],
              [node.x, y],
            ]
          : [
              [x, bottom(users)],
              [x, y],
            ],
      },
    ];
  });
}

export function useResponses(): ApplicationView["responses"] {
  const namespace = useCluster((state) => usersNamespaceOf(sceneOf(state)));
  const view = useQuery(
    useCallback(
      (past, signal): Promise<ApplicationView> =>
        sendToWorker(applicationRequest(past ?? currentScene()?.time, namespace), signal),
      [namespace],
    ),
  );
  return view === undefined || view instanceof Error ? [] : view.responses;
}

export function PlacedUsers(): ReactNode {
  const words = applicationMessages();
  const truth = useTruth();
  const nodes = useCluster(useShallow((state) => servingNodes(state, truth)));
  const responses = useResponses();
  const isServed = responses.some(({ isOk }) => isOk);
  const route = useCallback(
    (measurement: Measurement) => routeUsers(nodes, isServed, measurement),
    [nodes, isServed],
  );
  return (
    <>
      <Card
        className={clsx(
          "flex flex-wrap items-center justify-between gap-x-[0.6em] px-[0.6em] py-[0.2em]",
          "mb-[1em] in-data-[form~=upright]:mb-0",
        )}
        data-placed-users
      >
        <p className="grid">
          <b className="flex items-center gap-[0.3em]">
            <Users size="1em" aria-hidden />
            {words.users}
          </b>
          <FailedResponses responses={responses} />
        </p>
        <div className="w-[18em]">
          <ResponseMarks responses={responses} columns={20} size={0.9} />
        </div>
        <small className="w-[5.6em] in-data-[form~=upright]:hidden">{words.lastResponses}</small>
      </Card>
      <MeasuredArrows route={route} />
    </>
  );
}
