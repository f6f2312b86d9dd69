import type { NodeInfo } from "../node-info";
import type { AffinityTerm, PodInfo } from "../pod-info";
import type { Snapshot } from "../snapshot";

/** Whether an affinity term selects a pod. */
export function termMatches(term: AffinityTerm, pod: PodInfo, snapshot: Snapshot): boolean {
  const inNamespace =
    term.namespaces.has(pod.namespace) ||
    (term.namespaceSelector?.matches(snapshot.namespaceLabels(pod.namespace)) ?? false);
  return inNamespace && term.selector.matches(pod.labels);
}

/** Whether all terms select a pod. False if there are no terms. */
export function allTermsMatch(terms: readonly AffinityTerm[], pod: PodInfo, snapshot: Snapshot): boolean {
  if (terms.length === 0) return false;
  for (const term of terms) if (!termMatches(term, pod, snapshot)) return false;
  return true;
}

/**
 * Matches existing pods' terms against one incoming pod. A workload's pods share their terms, so results are cached
 * per term for the cycle.
 */
export class IncomingMatch {
  readonly #pod: PodInfo;
  readonly #snapshot: Snapshot;
  readonly #known = new Map<AffinityTerm, boolean>();

  constructor(pod: PodInfo, snapshot: Snapshot) {
    this.#pod = pod;
    this.#snapshot = snapshot;
  }

  by(term: AffinityTerm): boolean {
    let matches = this.#known.get(term);
    if (matches === undefined) {
      matches = termMatches(term, this.#pod, this.#snapshot);
      this.#known.set(term, matches);
    }
    return matches;
  }
}

/** Calls `visit` for each node with pods that match all terms. */
export function forMatchingNodes(
  terms: readonly AffinityTerm[],
  snapshot: Snapshot,
  visit: (node: NodeInfo, matching: number) => void,
): void {
  if (terms.length === 0) return;
  const key = `affinity ${terms.map(termKey).join(" & ")}`;
  const counts = snapshot.counts.get(key, (pod) => allTermsMatch(terms, pod, snapshot));
  for (const node of snapshot.nodes) {
    const n = counts[node.slot] ?? 0;
    if (n > 0) visit(node, n);
  }
}

const keys = new WeakMap<AffinityTerm, string>();

function termKey(term: AffinityTerm): string {
  let key = keys.get(term);
  if (key === undefined) {
    const bySelector = term.namespaceSelector?.toString() ?? "-";
    key = `[${[...term.namespaces].join(",")}|${bySelector}|${term.selector.toString()}]`;
    keys.set(term, key);
  }
  return key;
}
