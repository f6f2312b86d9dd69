import { parseTime } from "../../shared/time/time";
import { isPodTerminal } from "../../kubernetes/api/objects/meta";
import { ownContainers, restartsAfter } from "../../kubernetes/api/objects/restarts";
import type { ContainerStatus, Pod } from "../../kubernetes/api/types";
import { MINUTE } from "../../machine/kernel/time";

/** The kubelet resets the back-off of a container that ran for this long. */
const BACKOFF_RESET = 10 * MINUTE;

/** Init containers come first. */
export function allContainerStatuses({ status }: Pod): ContainerStatus[] {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
}

/** True if the container waits for a restart after repeated exits. Its status may say `Error` for over a minute. */
export function isCrashLooping(pod: Pod, { name, state, restartCount, ready }: ContainerStatus): boolean {
  if (state?.terminated === undefined) return state?.waiting?.reason === "CrashLoopBackOff";
  const { exitCode, reason, startedAt, finishedAt } = state.terminated;
  // A completed init container is ready. `Unknown` follows a reboot, which resets the back-off.
  if (restartCount === 0 || ready || reason === "Unknown" || !startedAt || !finishedAt) return false;
  if (isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) return false;
  return (
    parseTime(finishedAt) - parseTime(startedAt) <= BACKOFF_RESET &&
    ownContainers(pod.spec).some((it) => it.name === name && restartsAfter(it, pod.spec, exitCode))
  );
}
