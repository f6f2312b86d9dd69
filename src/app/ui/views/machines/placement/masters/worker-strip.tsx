/** The user's pods, and the responses to their users. Below a provider's masters, it also names the nodes. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { applicationMessages } from "../../../../../i18n/application";
import { insideMessages } from "../../../../../i18n/inside";
import { text } from "../../../../../i18n/text";
import type { PodView } from "../../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../../core/components/component-icon";
import { listsOf, sceneOf, useCluster } from "../../../../core/scene/cluster-store";
import { isManaged, isShared, podHosts } from "../../../../core/settings/map-details";
import { Card } from "../../../shared/kit/card";
import { Machine } from "../../../shared/kit/machine";
import { Pod } from "../../../shared/kit/pod";
import { FailedResponses, ResponseMarks } from "../../../shared/kit/responses";
import { useTruth } from "../../../shared/use-scene";
import { useResponses } from "../placed-users";
import { drawnPods, levelFor, NO_NODE, usersPods } from "./strip-content";

const MAX_NODES = 3;
const ROW = "flex flex-wrap items-center gap-x-[0.5em] gap-y-[0.25em]";

const usePods = (nodes: readonly string[]): readonly PodView[] =>
  useCluster(useShallow((state) => usersPods(listsOf(state).podsOf, nodes)));

export const useStripPodCount = (): number =>
  useCluster((state) => usersPods(listsOf(state).podsOf, [...podHosts(state), NO_NODE]).length);

interface PodsProps {
  readonly nodes: readonly string[];
  /** By default, it depends on the number of these pods. */
  readonly level?: ReturnType<typeof levelFor>;
}

function Pods({ nodes, level }: PodsProps): ReactNode {
  const pods = usePods(nodes);
  const drawn = drawnPods(pods, useTruth());
  return (
    <>
      {drawn.map((pod) => (
        <Pod
          key={pod.uid}
          pod={pod}
          level={level ?? levelFor(pods.length)}
          isApartFromNode
          className="strip-pod"
        />
      ))}
      {pods.length > drawn.length && <b>+{pods.length - drawn.length}</b>}
    </>
  );
}

function Users(): ReactNode {
  const responses = useResponses();
  return (
    <Card className="ml-auto px-[0.5em] py-[0.1em]" data-card="users">
      <p className="flex items-center gap-[0.3em]">
        <ComponentIcon name="users" />
        <b className="mr-auto">{applicationMessages().users}</b>
        <FailedResponses responses={responses} />
      </p>
      <div className="w-[13em]">
        <ResponseMarks responses={responses} columns={20} size={0.65} />
      </div>
    </Card>
  );
}

export function WorkerStrip(): ReactNode {
  const hosts = useCluster(
    useShallow((state) => podHosts(state).flatMap((id) => sceneOf(state)?.hosts[id] ?? [])),
  );
  const hasUsers = useCluster((state) => (sceneOf(state)?.traffic.requestsPerSecond ?? 0) > 0);
  const hasUnscheduled = usePods([NO_NODE]).length > 0;
  const level = levelFor(useStripPodCount());
  const isProviders = useCluster(isManaged);
  const title = useCluster((state) => text.stage[isShared(state) ? "nodes" : "workers"]);
  return (
    <Card surface="zone" className={`${ROW} px-[0.6em] py-[0.25em]`}>
      <b className={isProviders ? "mr-[0.4em] text-larger" : "mr-[0.4em] text-mut"}>
        {isProviders ? insideMessages().etcd.yourNodes : title}
      </b>
      <div className={`${ROW} flex-1 basis-[14em]`}>
        {isProviders && hosts.length <= MAX_NODES ? (
          hosts.map((host) => (
            <Machine
              key={host.id}
              host={host}
              density="tag"
              className={`${ROW} flex-1 flex-row justify-between pb-[0.25em]`}
            >
              <Pods nodes={[host.id]} />
            </Machine>
          ))
        ) : (
          <Pods nodes={hosts.map(({ id }) => id)} level={level} />
        )}
        {hasUnscheduled && (
          <div className={ROW}>
            <b className="text-mut">{text.stage.withoutNode}</b>
            <Pods nodes={[NO_NODE]} level={level} />
          </div>
        )}
      </div>
      {hasUsers && <Users />}
    </Card>
  );
}
