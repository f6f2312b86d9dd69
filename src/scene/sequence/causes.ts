/** Collects the facts and messages caused by one fact. */
import type { Cluster } from "../../cluster/cluster";
import type { Message } from "../../machine/kernel/message";
import type { Fact } from "../../machine/kernel/trace";
import { ATTRIBUTION_WINDOW, TIMER_THRESHOLD, type Attribution } from "./attribution";
import { isLoopFact } from "./faults";

export interface Consequences {
  /** The root fact, followed by its effects. */
  readonly facts: readonly Fact[];
  /** The resulting messages, or undefined if some were evicted from the trace. */
  readonly messages: readonly Message[] | undefined;
}

/** @param also later actions to include with the root */
export function consequencesOf(
  cluster: Cluster,
  root: Fact,
  { faults, detections }: Attribution,
  also: readonly Fact[] = [],
): Consequences {
  const { trace, now } = cluster.kernel;
  const isFault = faults.includes(root);
  const next = faults.find(({ at }) => at > root.at);
  const until = isFault ? Math.min(next?.at ?? Infinity, root.at + ATTRIBUTION_WINDOW) : -1;
  const ids = new Set([root.id]);
  const facts = [root];
  for (const fact of trace.factsAfter(root.id)) {
    const isStale = isLoopFact(fact) && (fact.kind !== "object" || fact.data.user.startsWith("system:"));
    const fault = detections.get(fact);
    const isInChain = ids.has(fact.cause) && !isStale;
    // A root that is itself a detection keeps the chain that belongs to the same fault.
    const follows = fault ? fault === root || (isInChain && fault === detections.get(root)) : isInChain;
    if (!follows && !also.includes(fact)) continue;
    ids.add(fact.id);
    facts.push(fact);
  }
  const requested = new Set<unknown>();
  const end = Math.max(next?.at ?? Infinity, (facts.at(-1) ?? root).at + TIMER_THRESHOLD);
  const messages = trace.loudSince(root.at)?.filter(({ kind, story, sent, received, exchange }) => {
    const follows = ids.has(story) || (sent < until && story < root.id);
    if (follows && kind === "request") requested.add(exchange);
    return received <= now && sent < end && (kind === "response" ? requested.has(exchange) : follows);
  });
  return { facts, messages };
}
