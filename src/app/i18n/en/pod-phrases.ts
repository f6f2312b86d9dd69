/** English phrases of the captions about pods, their eviction and their deletion. */
import type { CaptionMessages } from "../../../scene/narration/caption-messages";

export const theContainer = (name?: string): string => (name ? `the container ${name}` : "the container");

/** Returns the name of a single pod, or the count of several. */
export const these = (pods: readonly string[], isSystem = false): string =>
  pods.length === 1 ? (pods[0] ?? "") : `${pods.length} ${isSystem ? "system pods" : "pods"}`;
export const are = (things: readonly string[]): string => (things.length === 1 ? "is" : "are");
export const it = (things: readonly string[], one: string, many: string): string =>
  things.length === 1 ? one : many;

export function evictionText({
  pods,
  host,
  seconds,
  notReadyFor,
  evictedBy,
}: CaptionMessages["pods-evicted"]): string {
  const evicted = `${these(pods)} ${are(pods)} evicted`;
  if (notReadyFor !== undefined)
    return `${host} has been NotReady for ${formatWait(notReadyFor)}: ${it(pods, "", "its ")}${evicted}.`;
  if (evictedBy === undefined) return `${evicted} from ${host} because of a NoExecute taint.`;
  return seconds === 0
    ? `${evicted}: ${it(pods, "it does", "they do")} not tolerate the taint ${evictedBy} on ${host}.`
    : `${evicted}: ${it(pods, "it tolerates", "they tolerate")} ` +
        `the taint ${evictedBy} for only ${formatWait(seconds)}.`;
}

/** Formats seconds: 300 as "5 minutes", 45 as "45 s". */
export const formatWait = (seconds: number): string =>
  seconds > 0 && seconds % 60 === 0 ? `${seconds / 60} minute${seconds === 60 ? "" : "s"}` : `${seconds} s`;

export function graceText({ pods, seconds, all = 0, isNodeGone }: CaptionMessages["pods-deleted"]): string {
  const [its, has] = all === 0 && pods.length === 1 ? ["Its", "It has"] : ["Their", "They have"];
  if (isNodeGone) return `${its} Node no longer exists.`;
  return seconds === 0 ? "There is no grace period." : `${has} at most ${seconds} s to terminate.`;
}
