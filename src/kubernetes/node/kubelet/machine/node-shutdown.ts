/** Graceful node shutdown (`pkg/kubelet/nodeshutdown`): terminates pods in groups, lowest priority first. */
import { at } from "../../../../shared/data/record";
import { klogS } from "../../../api/klog";
import type { Pod } from "../../../api/types";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND } from "../../../../machine/kernel/time";
import { CRITICAL_PRIORITY, isStatic, specGrace } from "../pods/pod-kind";
import { waitUntil, type KubeletControl, type KubeletSettings } from "./control";
import { durationOr } from "./thresholds";

/** The grace period for pods from this priority up to the next group's. */
interface ShutdownGroup {
  readonly priority: number;
  readonly seconds: number;
}

const MESSAGE = "Pod was terminated in response to imminent node shutdown.";

/** Returns no groups if graceful shutdown is disabled. */
export function shutdownGroups(settings: KubeletSettings): readonly ShutdownGroup[] {
  if (at(settings, "featureGates.GracefulNodeShutdown") === false) return [];
  const listed = settings["shutdownGracePeriodByPodPriority"];
  if (Array.isArray(listed) && listed.length > 0)
    return listed
      .map((one: unknown) => ({
        priority: Number(at(one, "priority")) || 0,
        seconds: Math.max(0, Number(at(one, "shutdownGracePeriodSeconds")) || 0),
      }))
      .toSorted((a, b) => a.priority - b.priority);
  const secondsOf = (name: string): number => Math.floor(durationOr(settings[name], 0) / SECOND);
  const [all, critical] = [secondsOf("shutdownGracePeriod"), secondsOf("shutdownGracePeriodCriticalPods")];
  if (all === 0 || critical < 0 || critical > all) return [];
  return [
    { priority: 0, seconds: all - critical },
    { priority: CRITICAL_PRIORITY, seconds: critical },
  ];
}

/** Static pods are left to systemd. */
export function* shutDownPods(
  kubelet: KubeletControl,
  groups: readonly ShutdownGroup[],
  release: () => void,
): Task {
  kubelet.nodeEvent("Normal", "Shutdown", "Shutdown manager detected shutdown event");
  kubelet.isShuttingDown = true;
  kubelet.healthChanged();
  const groupOf = ({ spec }: Pod): ShutdownGroup | undefined =>
    groups.findLast(({ priority }) => priority <= (spec.priority ?? 0)) ?? groups[0];
  for (const group of groups) {
    const pods = [...kubelet.activePods()].filter((pod) => !isStatic(pod) && groupOf(pod) === group);
    for (const pod of pods) {
      const gracePeriod = Math.min(group.seconds, specGrace(pod));
      klogS(
        kubelet.process,
        "I",
        "nodeshutdown_manager.go:151",
        "Shutdown manager killing pod with gracePeriod",
        {
          pod: `${pod.metadata.namespace}/${pod.metadata.name}`,
          gracePeriod,
        },
      );
      kubelet.evict(pod, MESSAGE, gracePeriod, "shutdown");
    }
    yield* waitUntil(
      () => pods.every(({ metadata }) => kubelet.hasEnded(metadata.uid)),
      group.seconds * SECOND,
    );
  }
  release();
}
