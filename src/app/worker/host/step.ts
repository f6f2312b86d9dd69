import type { Cluster } from "../../../cluster/cluster";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { captionOf } from "../../../scene/narration/captions";
import { UNSETTLED_TIMEOUT, type Outlook } from "../pace/director";
import type { StepKind } from "../protocol/protocol";

/** A step never takes longer than this much virtual time. */
const MAX_STEP_DURATION = 600 * SECOND;
/** Time to wait when no message is expected. Each kubelet sends a heartbeat within it. */
const IDLE_TIMEOUT = 10 * SECOND;

/** The time at which to stop waiting for the next message. */
function messageDeadline(now: Micros, { until = now, unsettled, awaited }: Outlook): Micros {
  if (awaited === true) return Infinity;
  return Math.max(until + IDLE_TIMEOUT, now + (unsettled ? UNSETTLED_TIMEOUT : IDLE_TIMEOUT));
}

/**
 * Runs to the next event, significant message or decision.
 * @returns the time waited if none occurred, otherwise undefined
 */
export function stepTo(cluster: Cluster, kind: StepKind, outlook: Outlook): Micros | undefined {
  const { kernel } = cluster;
  const from = kernel.now;
  const until = Math.min(
    from + MAX_STEP_DURATION,
    kind === "message" ? messageDeadline(from, outlook) : Infinity,
  );
  let fact = kernel.trace.lastFact;
  for (;;) {
    const next = kernel.nextTime();
    if (next === undefined || next > until) {
      kernel.runUntil(until);
      return until - from;
    }
    const seen = kernel.trace.messageCount;
    kernel.step();
    if (kind === "event") return undefined;
    if (kind === "message" && kernel.trace.messagesSince(seen).some((m) => !m.quiet)) return undefined;
    if (kind === "decision" && kernel.trace.lastFact > fact) {
      const news = kernel.trace.factsAfter(fact);
      fact = kernel.trace.lastFact;
      if (news.some((f) => (captionOf(f)?.weight ?? 0) > 0)) return undefined;
    }
  }
}
