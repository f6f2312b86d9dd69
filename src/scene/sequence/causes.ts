/** Which facts and messages followed from one fact. */
import type { Cluster } from "../../sim/cluster/cluster";
import type { Message } from "../../sim/kernel/message";
import { MINUTE, SECOND } from "../../sim/kernel/time";
import type { Fact } from "../../sim/kernel/trace";
import { captionOf } from "../captions";

/** For so long after a fault, what timers bring about counts as its consequence. */
export const AFTERMATH = 15 * MINUTE;
/** What comes so long after its cause has waited for a timer. */
const TIMER = 2 * SECOND;

/** Loops that never end bring these about. The cause that they carry is whatever the loop last heard of. */
export const isOfLoop = ({ kind, subject }: Fact): boolean =>
  kind === "raft-leader" ||
  kind === "backend" ||
  kind === "lb-target" ||
  (kind === "object" && subject.startsWith("leases/"));

const NO_FAULT = /^(?:http|shell|send-request|write-file|remove-file)/;

/** The commands that change machines or their links. A typed line does if it reaches a machine before it writes. */
export function faultsAmong({ kernel }: Cluster, facts: readonly Fact[]): readonly Fact[] {
  const faults = new Set<Fact>();
  const lines = new Map<number, Fact>();
  for (const fact of facts) {
    const line = lines.get(fact.cause);
    if (fact.kind === "command") {
      if (fact.data.type === "shell") lines.set(fact.id, fact);
      else if (!NO_FAULT.test(fact.data.type)) faults.add(fact);
    } else if (line && fact.kind !== "object" && !isOfLoop(fact)) {
      if (/master|worker/.test(kernel.network.hosts.get(fact.host)?.kind ?? "")) faults.add(line);
      else lines.set(fact.id, line);
    }
  }
  return [...faults].sort((a, b) => a.id - b.id);
}

export interface Consequences {
  /** The root is the first. */
  readonly facts: readonly Fact[];
  /** undefined: the trace has forgotten some. */
  readonly messages: readonly Message[] | undefined;
}

/** Nobody is told of a fault, so no chain of causes leads back to it: timers find it out. */
function isFoundOut(fact: Fact, cause: Fact | undefined, fault: Fact): boolean {
  if (fact.kind === "command" || /^(?:cron)?jobs\//.test(fact.subject)) return false;
  if (cause === undefined || isOfLoop(fact)) return true;
  // An eviction belongs to the fault that brought the taint.
  const isOfTaint = fact.subject.startsWith("pods/") && captionOf(cause)?.key === "node-tainted";
  return cause.id < fault.id && fact.at - cause.at > TIMER && !isOfTaint;
}

/** @param also later actions that belong to it */
export function consequencesOf(
  cluster: Cluster,
  root: Fact,
  faults: readonly Fact[],
  also: readonly Fact[] = [],
): Consequences {
  const { trace, now } = cluster.kernel;
  const isFault = faults.includes(root);
  const next = faults.find(({ at }) => at > root.at);
  const until = isFault ? Math.min(next?.at ?? Infinity, root.at + AFTERMATH) : -1;
  const ids = new Set([root.id]);
  const facts = [root];
  for (const fact of trace.factsAfter(root.id)) {
    const cause = trace.fact(fact.cause);
    const isStale = isOfLoop(fact) && (fact.kind !== "object" || fact.data.user.startsWith("system:"));
    const isOfNext = next !== undefined && fact.id > next.id && isFoundOut(fact, cause, next);
    const follows = ids.has(fact.cause) && !isStale && !isOfNext;
    if (!follows && !also.includes(fact) && !(fact.at < until && isFoundOut(fact, cause, root))) continue;
    ids.add(fact.id);
    facts.push(fact);
  }
  const asked = new Set<unknown>();
  const end = Math.max(next?.at ?? Infinity, (facts.at(-1) ?? root).at + TIMER);
  const messages = trace.loudSince(root.at)?.filter(({ kind, story, sent, received, exchange }) => {
    const follows = ids.has(story) || (sent < until && story < root.id);
    if (follows && kind === "request") asked.add(exchange);
    return received <= now && sent < end && (kind === "response" ? asked.has(exchange) : follows);
  });
  return { facts, messages };
}
