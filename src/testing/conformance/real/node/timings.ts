/** Measures the timer-driven durations in a node story. */
import { at, textIn } from "../../../../shared/data/record";
import { normalizeText } from "../stories/normalize";
import type { Change, StoryRun, Timing } from "../stories/story-runner";
import { changesOf } from "./observe";
import { containerStatuses } from "./steps";

/** The guest needs up to this many seconds to start or stop a container. */
const RUNTIME_DELAY = 5;
/** A failed sync is retried after 10 to 15 s, so a back-off can end that much late. */
const RETRY_DELAY = 15;

const secondsAt = (record: unknown, path: string): number => {
  const time = at(record, path);
  return typeof time === "string" ? Date.parse(time) / 1000 : Number.NaN;
};

function restartTimings(pods: readonly Change[]): Timing[] {
  const exits = new Map<number, number>();
  return pods.flatMap(({ object, time }) => {
    const [status] = containerStatuses(object);
    const restarts = Number(at(status, "restartCount"));
    if (at(status, "state.terminated") !== undefined && !exits.has(restarts)) exits.set(restarts, time);
    if (at(status, "state.waiting.reason") === "CrashLoopBackOff") {
      const seconds = time - (exits.get(restarts) ?? Number.NaN);
      return { what: `exit ${restarts + 1} until CrashLoopBackOff`, seconds, tolerance: RUNTIME_DELAY };
    }
    const seconds =
      secondsAt(status, "state.running.startedAt") - secondsAt(status, "lastState.terminated.finishedAt");
    // A short back-off must not disappear in the tolerance.
    const tolerance = Math.min(RETRY_DELAY, restarts * RUNTIME_DELAY);
    return { what: `back-off before restart ${restarts}`, seconds, tolerance };
  });
}

function terminationTimings(pods: readonly Change[]): Timing[] {
  const deleted = pods.find(
    ({ object }) => Number(at(object, "metadata.deletionGracePeriodSeconds")) > 0,
  )?.object;
  const start =
    secondsAt(deleted, "metadata.deletionTimestamp") -
    Number(at(deleted, "metadata.deletionGracePeriodSeconds"));
  return containerStatuses(pods.at(-1)?.object).map((status) => ({
    what: `deletion until ${textIn(status, "name")} exits`,
    seconds: secondsAt(status, "state.terminated.finishedAt") - start,
    tolerance: RUNTIME_DELAY,
  }));
}

function deadlineTiming(changes: readonly Change[], pod: unknown): Timing {
  const event = changes.find(({ object }) => at(object, "reason") === "DeadlineExceeded")?.object;
  const seconds = secondsAt(event, "firstTimestamp") - secondsAt(pod, "status.startTime");
  return { what: "start until DeadlineExceeded", seconds, tolerance: 1 };
}

/** Mount retries and probes repeat their Event on a timer. */
function eventTimings(changes: readonly Change[]): Timing[] {
  return changes
    .map(({ object }) => ({
      event: object,
      reason: textIn(object, "reason"),
      count: Number(at(object, "count")),
    }))
    .filter(
      ({ reason, count }) =>
        (reason === "FailedMount" && count > 1) || (reason === "Unhealthy" && count === 2),
    )
    .map(({ event, count }) => ({
      what: `Event 1 until ${count} of ${normalizeText(textIn(event, "message")).trim()}`,
      seconds: secondsAt(event, "lastTimestamp") - secondsAt(event, "firstTimestamp"),
      tolerance: 3,
    }));
}

/** Returns the first measurement of each duration. */
export function timingsOf(run: StoryRun): Timing[] {
  const changes = changesOf(run);
  const pods = changes.filter(({ plural }) => plural === "pods");
  return [
    ...run.timings,
    ...restartTimings(pods),
    ...terminationTimings(pods),
    ...eventTimings(changes),
    deadlineTiming(changes, pods.at(-1)?.object),
  ]
    .filter(({ seconds }) => Number.isFinite(seconds))
    .filter(({ what }, i, all) => all.findIndex((other) => other.what === what) === i);
}
