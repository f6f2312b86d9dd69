/** Chooses the Service and the machines, and queries their rules. */
import { useEffect, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { firstPart } from "../../../../../shared/text/path";
import type { AddressesView, Scene } from "../../../../worker/protocol/protocol";
import type { Entity } from "../../../core/navigation/entity-mark";
import { useNavigation } from "../../../core/navigation/navigation";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../../core/scene/cluster-store";
import { useQuery } from "../../../core/scene/use-query";
import { userServices } from "../../../core/scene/user-services";
import { sendToWorker } from "../../../core/session/worker-connection";
import { podHosts, showAddresses, useMapDetails } from "../../../core/settings/map-details";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { useResultBefore } from "../../shared/kit/changes";
import { useSelectedOf } from "../../shared/use-scene";
import type { Packet } from "./packet";

const MAX_EXPANDED = 3;

const defaultService = (scene: Scene | null): string =>
  (scene && (scene.services[scene.traffic.service ?? ""] ?? userServices(scene.services)[0])?.id) ??
  "default/kubernetes";

/** The request's Service, else the one that was last selected or named, else the one that users call. */
function useService(packet: Packet | undefined): string {
  const id = useSelectedOf("service");
  const selected = useCluster((state) => {
    const view = sceneOf(state)?.services[id];
    return view?.backends ? view.backends[0] : view?.id;
  });
  const named = useMapDetails((state) => state.addresses);
  const isRequested = typeof named === "string";
  useEffect(() => {
    if (isRequested && selected) showAddresses(selected);
  }, [isRequested, selected]);
  const fallback = useCluster((state) => defaultService(sceneOf(state)));
  return packet?.service ?? selected ?? (named || fallback);
}

export function useIsServiceChosen(): boolean {
  const isNamed = useMapDetails(({ addresses }) => typeof addresses === "string" && addresses !== "");
  return useNavigation(({ selected }) => selected?.kind === "service") || isNamed;
}

function hostOf(entity: Entity | null, scene: Scene | null): string | undefined {
  if (entity?.kind === "pod") return scene?.pods[entity.id]?.node;
  if (entity?.kind === "symbol") return entity.id.split("/")[1];
  return entity?.kind === "host" || entity?.kind === "process" ? firstPart(entity.id) : undefined;
}

/** The machines for the users' pods, and any other Node that has such a pod or is on the request's path. */
function nodesOf(state: ClusterState, path: readonly string[]): readonly string[] {
  const { masters, podsOf } = listsOf(state);
  const isInvolved = (id: string): boolean =>
    path.includes(id) || (podsOf[id] ?? []).some((pod) => !isInSystemNamespace(pod));
  const others = masters.filter((id) => sceneOf(state)?.hosts[id]?.node && isInvolved(id));
  return [...new Set([...others, ...podHosts(state)])];
}

type Query = (at: number | undefined) => Promise<AddressesView>;

function unlessUnchanged(query: Query): (at: number | undefined) => Promise<AddressesView | null> {
  let last: AddressesView | undefined;
  return async (at) => {
    const view = await query(at);
    return deepEqual(view, last) ? null : (last = view);
  };
}

/** The displayed rules, and on a slide those of the step before. */
export function useAddresses(
  packet: Packet | undefined,
): readonly [AddressesView | Error | undefined, AddressesView | undefined] {
  const service = useService(packet);
  const entity = useNavigation((state) => state.selected);
  const selected = useCluster((state) => hostOf(entity, sceneOf(state)));
  const nodes = useCluster(useShallow((state) => nodesOf(state, packet?.hosts ?? [])));
  const query = useMemo((): Query => {
    const preferred = [selected ?? [], packet?.hosts ?? []].flat();
    const { match, traced } = packet ?? {};
    const options = { maxExpanded: MAX_EXPANDED, isPathOnly: packet !== undefined, match, traced };
    return (at) => sendToWorker({ t: "addresses", query: { service, nodes, preferred, ...options, at } });
  }, [service, nodes, selected, packet]);
  return [useQuery(useMemo(() => unlessUnchanged(query), [query])), useResultBefore(query)];
}
