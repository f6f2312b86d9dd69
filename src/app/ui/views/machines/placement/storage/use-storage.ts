/** Queries the disks and folders, and chooses those that fit. */
import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { deepEqual } from "../../../../../../shared/data/deep-equal";
import type { DisksView, VolumeView } from "../../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../../core/scene/cluster-store";
import { useQuery, type Query } from "../../../../core/scene/use-query";
import { useBoard } from "../../../../core/session/board";
import { sendToWorker } from "../../../../core/session/worker-connection";
import { isUnschedulable } from "../../../../core/settings/capacity";
import { useResultBefore } from "../../../shared/kit/changes";
import { compareStorage, listedStorage, withUnreachable, type DrawnStorage } from "./content";
import { disksRequest } from "../query";

/** This many disks fit beside code. With more nodes, each can have one. */
const MAX_DISKS = 4;
const MAX_FOLDERS = 2;

export interface Listed {
  readonly listed: readonly DrawnStorage[];
  /** The number of those that exist, but do not fit. */
  readonly more: number;
}

export interface Storage {
  readonly disks: Listed;
  /** By node. */
  readonly folders: ReadonlyMap<string, Listed>;
  /** The listed disks and folders. */
  readonly all: readonly DrawnStorage[];
  /** The claims that have no volume. */
  readonly unbound: readonly VolumeView[];
}

const countExisting = (all: readonly DrawnStorage[]): number =>
  all.filter(({ change }) => change !== "gone").length;

const query: Query<DisksView> = (at, signal) => sendToWorker(disksRequest(at), signal);

export function changesOnly(send: typeof query): Query<DisksView | null> {
  let last: DisksView | undefined;
  return async (at, signal) => {
    const view = await send(at, signal);
    return deepEqual(view, last) ? null : (last = view);
  };
}

/** Undefined until the first result arrives, if the cluster has claims. */
export function useStorage(nodes: readonly string[]): Storage | undefined {
  const now = useQuery(useMemo(() => changesOnly(query), []));
  const before = useResultBefore(query);
  const pointed = useBoard((state) => state.pointed);
  const claims = useCluster((state) => sceneOf(state)?.volumes);
  const unbound = useCluster(
    useShallow((state) =>
      Object.values(sceneOf(state)?.volumes ?? {}).filter(
        (one) => one.state === "waiting" || one.state === "lost",
      ),
    ),
  );
  const zones = useCluster(useShallow((state) => nodes.map((node) => sceneOf(state)?.hosts[node]?.zone)));
  const blocked = useCluster(
    useShallow((state) =>
      Object.values(sceneOf(state)?.volumes ?? {}).filter((claim) => {
        const pod = sceneOf(state)?.pods[claim.pod];
        return pod !== undefined && isUnschedulable(pod);
      }),
    ),
  );
  const isLoading = now === undefined && Object.keys(claims ?? {}).length > 0;
  return useMemo(() => {
    if (isLoading) return undefined;
    const compared =
      now && !(now instanceof Error) ? compareStorage(now.storage, before?.storage, nodes) : [];
    const drawn = withUnreachable(compared, blocked, nodes, zones);
    const list = (all: readonly DrawnStorage[], max: number): Listed => {
      const listed = listedStorage(all, max, pointed);
      return { listed, more: countExisting(all) - countExisting(listed) };
    };
    const byNode = Map.groupBy(drawn, ({ view }) => (view.type === "folder" ? view.firstNode : ""));
    const disks = list(byNode.get("") ?? [], Math.max(MAX_DISKS, nodes.length));
    const folders = new Map(nodes.map((node) => [node, list(byNode.get(node) ?? [], MAX_FOLDERS)]));
    return { disks, folders, unbound, all: [disks, ...folders.values()].flatMap(({ listed }) => listed) };
  }, [isLoading, now, before, nodes, pointed, unbound, blocked, zones]);
}
