/** Reports the kubelet's pods to the loop log. */
import { isDeleting, isPodReady, isPodTerminal } from "../../api/objects/meta";
import type { Pod } from "../../api/types";
import type { Informer } from "../../client/informer";
import { openLoop } from "../../client/loop-log";
import type { Process } from "../../../machine/kernel/process";
import type { PodManager } from "./pods/pod-manager";
import { isMirror, isStatic } from "./pods/pod-kind";
import type { StatusManager } from "./status/status-manager";

/** Call it once the informer has synced. A pod is settled when it runs and the cached object says the same. */
export function reportPods(
  process: Process,
  informer: Informer<Pod>,
  { pods }: PodManager,
  statuses: StatusManager,
): void {
  const loop = openLoop(process, `kubelet/${process.host.name}`);
  if (!loop) return;
  const reportLoop = (cached: Pod | undefined): void => {
    if (!cached || isMirror(cached) || isStatic(cached)) return;
    const pod = { ...cached, status: statuses.previous(cached) };
    const { phase, containerStatuses = [] } = pod.status;
    const desired = Number(!isDeleting(pod) && !isPodTerminal(pod));
    const { cause, reason, message } = (desired ? loop.log.diagnose(pod) : undefined) ?? {};
    const runs = !cause && phase === "Running" && containerStatuses.some(({ state }) => state?.running);
    const isConfirmed = phase === cached.status.phase && isPodReady(pod) === isPodReady(cached);
    const observed = Number(runs);
    const state = desired === observed && isConfirmed ? "settled" : "working";
    loop.reportPod(pod, { desired, observed, state, problem: cause && { cause, reason, message } });
  };
  const { onChange } = statuses;
  statuses.onChange = (uid) => {
    onChange?.(uid);
    reportLoop(pods.get(uid));
  };
  informer.addHandler({
    onAdd: reportLoop,
    onUpdate: (_old, pod) => reportLoop(pod),
    onDelete: (pod) => loop.reportPod(pod),
  });
}
