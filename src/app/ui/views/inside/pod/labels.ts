/** Names and colours of container states, shared by the drawing and the timeline. */
import { podMessages } from "../../../../i18n/pod";
import { exactSpanText } from "../../../../i18n/units";
import type {
  ContainerActivity,
  ContainerExit,
  ExitCause,
  OutdatedReason,
  PodContainer,
  PodDetail,
  PodVolume,
  Setting,
} from "../../../../../scene/pod/types";

export type Tone = "good" | "busy" | "warning" | "bad" | "idle";

export interface Label {
  readonly text: string;
  /** Used where `text` does not fit. */
  readonly short?: string;
  readonly tone: Tone;
}

export const SECOND = 1e6;

const SOURCE_KINDS: Readonly<Record<string, string>> = {
  configMap: "ConfigMap",
  secret: "Secret",
  persistentVolumeClaim: "PVC",
};

export const volumeKindOf = ({ type }: Pick<PodVolume, "type">): string => SOURCE_KINDS[type] ?? type;

export const timeLeft = (until: number, now: number): string =>
  exactSpanText(Math.max(0, Math.ceil((until - now) / SECOND)) * SECOND);

export const hasProcess = ({ actual: { kind } }: PodContainer): boolean =>
  kind === "running" || kind === "hung" || kind === "pre-stop" || kind === "stopping";

/** True if the pod is deleted or has failed, and none of its containers runs. */
export const hasEnded = ({ deletion, failure, containers }: PodDetail): boolean =>
  (deletion ?? failure) !== undefined && !containers.some(hasProcess);

/** True if the run ended with SIGKILL at the end of its grace period. */
export function wasKilled({ spans }: PodContainer, { at }: ContainerExit): boolean {
  const last = spans.findLast(({ from }) => from < at);
  return last?.kind === "stopping" && last.killed;
}

const ORDERLY_CAUSES: ReadonlySet<ExitCause> = new Set(["deletion", "spec-changed", "kubelet"]);

export function exitLabel(container: PodContainer, exit: ContainerExit): Label {
  const { exits, initFailed, withCode } = podMessages();
  const { cause, code } = exit;
  const label = (name: string, tone: Tone): Label => ({
    text: withCode(name, code),
    short: `${name} (${code})`,
    tone,
  });
  if (ORDERLY_CAUSES.has(cause))
    return wasKilled(container, exit) ? label("SIGKILL", "bad") : label(exits[cause], "idle");
  // The process had no chance to return a code.
  if (cause === "power-loss") return { text: exits[cause], tone: "bad" };
  // A bare number would read as the count of failed probes.
  if (cause === "liveness" || cause === "startup")
    return { text: withCode(exits[cause], code), short: exits[cause], tone: "bad" };
  if (cause === "crash" && container.role === "init") return label(initFailed, "bad");
  return cause === "completed" ? { text: exits[cause], tone: "good" } : label(exits[cause], "bad");
}

/** For the timeline, where a probe's name would read as the heading of the probes' rows below it. */
export function exitMarkLabel(container: PodContainer, exit: ContainerExit): Label {
  if (exit.cause !== "liveness" && exit.cause !== "startup") return exitLabel(container, exit);
  const { killed, withCode } = podMessages();
  return { text: withCode(killed, exit.code), short: killed, tone: "bad" };
}

export function activityLabel(activity: ContainerActivity): Label {
  const { states, shortStates } = podMessages();
  switch (activity.kind) {
    case "running":
      return { text: states.running, tone: "good" };
    case "pull":
      return activity.failed
        ? { text: states.pullFailed, tone: "bad" }
        : { text: states.pull, short: shortStates.pull, tone: "busy" };
    case "hung":
      return { text: states.hung, short: shortStates.hung, tone: "bad" };
    case "pre-stop":
      return { text: states["pre-stop"], short: "preStop", tone: "busy" };
    case "stopping":
      return { text: states.stopping, short: "SIGTERM", tone: "warning" };
    case "back-off":
      return { text: activity.of === "pull" ? states.pullBackOff : states["back-off"], tone: "warning" };
    case "blocked":
      return { text: activity.reason, tone: "bad" };
  }
}

/** Only containers and sidecars count towards a pod's readiness. */
export const isUnready = ({ role, reported }: PodContainer): boolean =>
  (role === "container" || role === "sidecar") && reported?.ready === false;

export function actualLabel(container: PodContainer): Label {
  const { actual } = container;
  const { states } = podMessages();
  if (actual.kind === "not-started") return { text: states[actual.kind], tone: "idle" };
  if (actual.kind === "exited") return exitLabel(container, actual.exit);
  if (actual.kind === "running" && isUnready(container)) return { text: states.unready, tone: "warning" };
  return activityLabel(actual);
}

export function reportedLabel(container: PodContainer): Label {
  const { states, noStatus } = podMessages();
  if (!container.reported) return { text: noStatus, tone: "idle" };
  const { state, reason = state, exitCode } = container.reported;
  if (state === "waiting") return { text: reason, tone: "warning" };
  if (state === "terminated")
    return { text: `${reason} (${exitCode})`, tone: exitCode === 0 ? "good" : "bad" };
  return isUnready(container)
    ? { text: states.unready, tone: "warning" }
    : { text: states.running, tone: "good" };
}

/** True if the slide has a step before, in which the subject had another value. */
export const hasChanged = <T>(before: T | undefined, now: T, valueOf: (one: T) => unknown): boolean =>
  before !== undefined && valueOf(before) !== valueOf(now);

/** Undefined if the setting equals its source. */
export const outdatedReason = ({ state }: Setting): OutdatedReason | undefined =>
  state === "current" || state === "updated" ? undefined : state;
