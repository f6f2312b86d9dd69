/** Derives a machine's outage, and the status of its Node. */
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { isDrained } from "../../../core/actions/draining";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { isManaged } from "../../../core/settings/map-details";
import { useTruth } from "../use-scene";

export const isRunning = ({ powered, faults }: HostView): boolean =>
  powered && !faults?.includes("machine-frozen");

export const nodeStatusText = (host: HostView): string => host.node?.word ?? "Unknown";

type Outage = "noPower" | "frozen" | "cutOff" | "noKubelet";

/** @param isBuilding the cluster started empty, so a kubelet that does not run is an empty slot */
export function outageOf(host: HostView, isBuilding = false): Outage | undefined {
  if (!isRunning(host)) return host.powered ? "frozen" : "noPower";
  if (host.isCutOff) return "cutOff";
  // A kubelet that starts with its machine has not failed.
  const isKubeletDown = host.processes.some(
    ({ name, alive, frozen, starting }) => name === "kubelet" && (frozen ?? !alive) && !starting,
  );
  return host.node && !host.operation && !isBuilding && isKubeletDown ? "noKubelet" : undefined;
}

export function useOutage(host: HostView): Outage | undefined {
  const isBuilding = useCluster((state) => state.config.empty === true);
  return useTruth() ? outageOf(host, isBuilding) : undefined;
}

type Cordon = "cordoned" | "drained";

export const useCordon = (id: string): Cordon | undefined =>
  useCluster((state) => {
    const scene = sceneOf(state);
    if (scene?.hosts[id]?.node?.schedulable !== false) return undefined;
    return isDrained(scene, id) ? "drained" : "cordoned";
  });

export const cordonText = (cordon: Cordon): string =>
  cordon === "drained" ? text.machine.drained : text.stage.cordoned;

/** A machine without a Node has yet to register in a cluster that is being built, or a provider runs it. */
export const useMissingNode = ({ kind, node }: HostView): "unregistered" | "managed" | undefined =>
  useCluster((state) => {
    if (node) return undefined;
    if (kind === "master" && (state.twin !== null || isManaged(state))) return "managed";
    return state.config.empty ? "unregistered" : undefined;
  });
