/** What the probes that end containers have found. */
import type { Pod } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";
import { newestEvent } from "../events";
import { hostUid, kubeletOf } from "../pod-timers";
import type { Source } from "../source";

/** Containers whose liveness probe has not passed since they began: nobody knows yet whether they may go on. */
export const unproven = (cluster: Cluster, pod: Pod): readonly string[] =>
  (kubeletOf(cluster, pod)?.pod(hostUid(pod))?.probes ?? [])
    .filter(({ type, result }) => type === "liveness" && result !== true)
    .map(({ container }) => container);

/** What the probe found for which the kubelet has ended a container. */
export function fatalProbe(source: Source, pod: Pod, container: string): string | undefined {
  const { message = "" } = newestEvent(source, pod, "Killing", `Container ${container} failed `) ?? {};
  const [, kind = ""] = / failed (\w+) probe/.exec(message) ?? [];
  const begins = `${kind.charAt(0).toUpperCase()}${kind.slice(1)} probe`;
  return kind === "" ? undefined : newestEvent(source, pod, "Unhealthy", begins)?.message;
}
