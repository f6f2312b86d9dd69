/** Reads probe results. */
import type { Pod } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import type { KubeletPodView } from "../../kubernetes/node/kubelet/view";
import { newestEvent } from "../inspection/events";
import { hostUid, kubeletOf } from "../views/pod-timers";
import type { Source } from "../source";

const probesOf = (cluster: Cluster, pod: Pod): KubeletPodView["probes"] =>
  kubeletOf(cluster, pod)?.pod(hostUid(pod))?.probes ?? [];

/** True if a container's readiness probe fails, regardless of recorded status. */
export const failsReadinessProbe = (cluster: Cluster, pod: Pod): boolean =>
  probesOf(cluster, pod).some(({ type, result }) => type === "readiness" && result === false);

/** Containers whose liveness probe has not passed since they started, so they may yet be restarted. */
export const containersAwaitingLiveness = (cluster: Cluster, pod: Pod): readonly string[] =>
  probesOf(cluster, pod)
    .filter(({ type, result }) => type === "liveness" && result !== true)
    .map(({ container }) => container);

/** The message of the failed probe for which the kubelet killed a container. */
export function fatalProbe(source: Source, pod: Pod, container: string): string | undefined {
  const { message = "" } = newestEvent(source, pod, "Killing", `Container ${container} failed `) ?? {};
  const [, kind = ""] = / failed (\w+) probe/.exec(message) ?? [];
  const begins = `${kind.charAt(0).toUpperCase()}${kind.slice(1)} probe`;
  return kind === "" ? undefined : newestEvent(source, pod, "Unhealthy", begins)?.message?.trimEnd();
}
