/** Decides which components a machine shows by name on the phone's map. */
import { useShallow } from "zustand/react/shallow";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { useNavigation } from "../../../core/navigation/navigation";
import { podHosts } from "../../../core/settings/map-details";
import { useCluster } from "../../../core/scene/cluster-store";
import { useBoard, type BoardState } from "../../../core/session/board";
import { isRunning } from "../../shared/kit/machine-state";
import { useTruth } from "../../shared/use-scene";
import { isStopped } from "../cards/process-attributes";
import { MASTER_PARTS, NODE_PARTS } from "../layout/card-plans";
import type { Mode } from "./mode";
import type { Level } from "./phone-pods";

export const isMasterPart = ({ name }: ProcessView): boolean => MASTER_PARTS.some((part) => part === name);
const isNodePart = ({ name }: ProcessView): boolean => NODE_PARTS.some((part) => part === name);

/** The ids of the machine's components that the lesson's step refers to. */
function namedParts(host: HostView, { components = [], pointed }: BoardState): readonly string[] {
  return host.processes
    .filter((part) =>
      // As on the large map, a master's node components appear only with their outline: they may be the answer.
      host.kind === "master" && isNodePart(part)
        ? pointed.includes(part.id)
        : components.some((place) => place.component === part.name && (place.host ?? host.id) === host.id),
    )
    .map(({ id }) => id);
}

/** @param level undefined for a master that runs none of the users' pods */
export function useShownParts(host: HostView, mode: Mode, level: Level | undefined): readonly ProcessView[] {
  const truth = useTruth();
  const isUp = !truth || isRunning(host);
  const named = useBoard(useShallow((state) => namedParts(host, state)));
  const isBuilding = useCluster((state) => state.config.empty === true);
  // Its components tell a cluster's only machine from a worker.
  const isOnly = useCluster((state) => podHosts(state).length === 1) && level && host.kind === "master";
  // In a cluster that is being built, components keep the places of their slots.
  const isFixed = (part: ProcessView): boolean =>
    part.name === "etcd" ||
    named.includes(part.id) ||
    (isBuilding && (host.kind === "worker" || isMasterPart(part)));
  const isOpen = useNavigation(
    ({ selected }) =>
      selected?.id === host.id || host.processes.some((part) => part.id === selected?.id && !isFixed(part)),
  );
  const isInPicture = (part: ProcessView): boolean =>
    (isMasterPart(part) || (level !== undefined && isNodePart(part))) &&
    ((level !== "line" && part.name !== "containerd") || (truth && isUp && isStopped(part)));
  const hasFailed = (part: ProcessView): boolean =>
    truth && !isBuilding && !host.operation && (part.stopping ?? isStopped(part));
  const isInApp = (part: ProcessView): boolean =>
    part.name === "etcd" || Boolean(isOnly) || (isUp && (isOpen || isFixed(part) || hasFailed(part)));
  const order: readonly string[] = [...MASTER_PARTS, ...NODE_PARTS];
  const rankOf = ({ name }: ProcessView): number =>
    mode !== "framed" && name === "etcd" ? -2 : order.indexOf(name);
  return host.processes
    .filter(mode === "framed" ? isInPicture : isInApp)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
