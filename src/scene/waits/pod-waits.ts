/** The delays that a pod's spec asks its kubelet for. */
import type { Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { at } from "../../shared/data/record";
import { parseTime } from "../../shared/time/time";
import type { PodView } from "../model/pods";
import type { Wait } from "../model/timers";
import { EXIT_DELAY } from "../narration/outlook";

const probeWaits = ({ spec, status }: Pod): Wait[] =>
  spec.containers.flatMap(({ name, startupProbe, readinessProbe }) => {
    const { ready, started, state } = status.containerStatuses?.find((one) => one.name === name) ?? {};
    const delay = (startupProbe && !started ? startupProbe : readinessProbe)?.initialDelaySeconds;
    const startedAt = state?.running?.startedAt;
    return ready || !delay || !startedAt
      ? []
      : { reason: "probe", end: parseTime(startedAt) + delay * SECOND };
  });

/** Only a `sleep` hook has a known length. Any other is counted as part of the grace period. */
function preStopWaits({ spec }: Pod, { timers }: PodView): Wait[] {
  const grace = timers.find(({ name }) => name === "termination grace period");
  const sleeps = spec.containers.map((container) =>
    Number(at(container, "lifecycle.preStop.sleep.seconds") ?? 0),
  );
  const sleep = Math.max(...sleeps) * SECOND;
  if (!grace || sleep === 0) return [];
  const end = grace.start + sleep;
  return [{ reason: "pre-stop", end }, { end: end + EXIT_DELAY }];
}

export function podWaits(pod: Pod, view: PodView): Wait[] {
  if (view.noPower) return [];
  return view.look === "terminating" ? preStopWaits(pod, view) : probeWaits(pod);
}
