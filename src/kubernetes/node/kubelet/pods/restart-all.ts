/** Restarts all of a pod's containers when one's exit matches a restart rule (`pkg/kubelet/container/helpers.go`). */
import { findCondition } from "../../../api/objects/meta";
import { couldRestartAll, ownContainers, RESTART_ALL, restartAction } from "../../../api/objects/restarts";
import type { ContainerStatus, Pod, PodStatus } from "../../../api/types";
import type { ContainerStatus as CriContainer, PodStatus as CriPod } from "../../runtime/cri/types";

/** The pod condition set while its containers are being removed. */
export const ALL_RESTARTING = "AllContainersRestarting";
/** The waiting reason of a removed container. */
export const RESTARTING_ALL = "RestartingAllContainers";

/** Whether a restart of all containers has been triggered and is incomplete. */
export function restartsAll({ spec }: Pod, runtime: CriPod | undefined, previous: PodStatus): boolean {
  if (!couldRestartAll(spec)) return false;
  if (findCondition(previous.conditions, ALL_RESTARTING)?.status === "True") return true;
  return ownContainers(spec).some((container) => {
    const last = runtime?.containers.find(({ name }) => name === container.name);
    return last?.state === "EXITED" && restartAction(container, last.exitCode) === RESTART_ALL;
  });
}

/** The runtime containers to remove, ending with those that triggered the restart. */
export function toReset({ spec }: Pod, runtime: CriPod | undefined): readonly CriContainer[] {
  const own = new Map(ownContainers(spec).map((container) => [container.name, container]));
  const found = (runtime?.containers ?? []).filter(({ name }) => own.has(name));
  const triggers = found.filter(({ name, state, exitCode }) => {
    const container = own.get(name);
    return (
      state === "EXITED" && container !== undefined && restartAction(container, exitCode) === RESTART_ALL
    );
  });
  return [...found.filter((record) => !triggers.includes(record)), ...triggers];
}

/** Whether the container's last termination was a restart of all containers. */
export function wasReset({ lastState }: ContainerStatus): boolean {
  return lastState?.terminated?.reason === RESTARTING_ALL;
}
