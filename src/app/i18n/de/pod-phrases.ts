/** German phrases of the captions about pods, their eviction and their deletion. */
import type { CaptionMessages } from "../../../scene/narration/caption-messages";
import { by } from "./plural";

export const theContainer = (name?: string): string => (name ? `den Container ${name}` : "den Container");

/** Returns the name of a single pod, or the count of several. */
export const these = (pods: readonly string[], isSystem = false): string =>
  pods.length === 1 ? (pods[0] ?? "") : `${pods.length} ${isSystem ? "System-Pods" : "Pods"}`;
export const are = (things: readonly string[]): string => by(things, "ist", "sind");

export function evictionText({
  pods,
  host,
  seconds,
  notReadyFor,
  evictedBy,
}: CaptionMessages["pods-evicted"]): string {
  const evicted = `${these(pods)} ${by(pods, "wird", "werden")} entfernt`;
  if (notReadyFor !== undefined) return `${host} ist seit ${formatWait(notReadyFor)} NotReady: ${evicted}.`;
  if (evictedBy === undefined) return `${evicted}: ${host} hat einen NoExecute-Taint.`;
  const limit = seconds === 0 ? `auf ${host} nicht` : `nur ${formatWait(seconds)} lang`;
  return `${evicted}: ${by(pods, "Er toleriert", "Sie tolerieren")} den Taint ${evictedBy} ${limit}.`;
}

export const formatWait = (seconds: number): string =>
  seconds > 0 && seconds % 60 === 0
    ? `${seconds / 60} ${seconds === 60 ? "Minute" : "Minuten"}`
    : `${seconds} s`;

export function graceText({ pods, seconds, all = 0, isNodeGone }: CaptionMessages["pods-deleted"]): string {
  const [its, has] = all === 0 && pods.length === 1 ? ["Sein", "Er hat"] : ["Ihr", "Sie haben"];
  if (isNodeGone) return `${its} Node existiert nicht mehr.`;
  return seconds === 0
    ? "Es gibt keine Grace Period."
    : `${has} höchstens ${seconds} s Zeit, um sich zu beenden.`;
}
