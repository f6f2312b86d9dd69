/** Restarts all of a pod's containers when one's exit matches a restart rule (`pkg/kubelet/container/helpers.go`). */
import { findCondition } from "../../../api/objects/meta";
import { couldRestartAll, ownContainers, RESTART_ALL, restartAction } from "../../../api/objects/restarts";
import type { ContainerStatus, Pod, PodStatus } from "../../../api/types";
import type { ContainerStatus as CriContainer, PodStatus as CriPod } from "../../runtime/cri/types";

/** The condition of pods whose containers are being taken away for that. */
export const ALL_RESTARTING = "AllContainersRestarting";
/** Why a container waits that was taken away. */
export const RESTARTING_ALL = "RestartingAllContainers";

/** Has a container ended in such a way, and have not all been taken away since? */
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
  const asked = found.filter(({ name, state, exitCode }) => {
    const container = own.get(name);
    return (
      state === "EXITED" && container !== undefined && restartAction(container, exitCode) === RESTART_ALL
    );
  });
  return [...found.filter((record) => !asked.includes(record)), ...asked];
}

/** Was a container taken away to begin anew, and has it not ended in another way since? */
export function wasReset({ lastState }: ContainerStatus): boolean {
  return lastState?.terminated?.reason === RESTARTING_ALL;
}
