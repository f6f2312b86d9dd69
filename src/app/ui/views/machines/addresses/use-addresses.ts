/** Chooses the Service and the machines, and queries their rules. */
import { useCallback, useEffect, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import type { AddressesView } from "../../../../worker/protocol/protocol";
import { useNavigation } from "../../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useQuery, type Query } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";
import { showAddresses, useMapDetails } from "../../../core/settings/map-details";
import { useResultBefore } from "../../shared/kit/changes";
import { useSelectedOf } from "../../shared/use-scene";
import type { Packet } from "./packet";
import { addressesRequest, hostOf, nodesOf, selectedService, serviceOf } from "./query";

function useService(packet: Packet | undefined): string {
  const id = useSelectedOf("service");
  const selected = useCluster((state) => selectedService(sceneOf(state), id));
  const named = useMapDetails((state) => state.addresses);
  const isRequested = typeof named === "string";
  useEffect(() => {
    if (isRequested && selected) showAddresses(selected);
  }, [isRequested, selected]);
  return useCluster((state) => serviceOf(sceneOf(state), packet, selected, named));
}

export function useIsServiceChosen(): boolean {
  const isNamed = useMapDetails(({ addresses }) => typeof addresses === "string" && addresses !== "");
  return useNavigation(({ selected }) => selected?.kind === "service") || isNamed;
}

function unlessUnchanged(query: Query<AddressesView>): Query<AddressesView | null> {
  let last: AddressesView | undefined;
  return async (at, signal) => {
    const view = await query(at, signal);
    return deepEqual(view, last) ? null : (last = view);
  };
}

/** The displayed rules, and on a slide those of the step before. */
export function useAddresses(
  packet: Packet | undefined,
): readonly [AddressesView | Error | undefined, AddressesView | undefined] {
  const service = useService(packet);
  const entity = useNavigation((state) => state.selected);
  const host = useCluster((state) => hostOf(entity, sceneOf(state)));
  const nodes = useCluster(useShallow((state) => nodesOf(state, packet?.hosts ?? [])));
  const query = useCallback<Query<AddressesView>>(
    (at, signal) => sendToWorker(addressesRequest({ service, nodes, host, packet }, at), signal),
    [service, nodes, host, packet],
  );
  return [useQuery(useMemo(() => unlessUnchanged(query), [query])), useResultBefore(query)];
}
