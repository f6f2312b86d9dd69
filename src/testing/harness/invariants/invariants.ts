import { firstPart } from "../../../shared/text/path";
import type { Cluster } from "../../../cluster/cluster";
import { AcknowledgedWrites } from "./acknowledged-writes";
import { Budgets } from "./budgets";
import { Consensus } from "./consensus";
import { Course } from "./course";
import { Ledger } from "./ledger";
import { OrderedSets } from "./ordered-sets";
import { PlacementInvariants } from "./placement";
import { Rollouts } from "./rollouts";
import { Running } from "./running";
import type { Watcher } from "./watcher";

/** A violated invariant and its evidence. */
export interface Violation {
  readonly invariant: string;
  readonly at: number;
  readonly evidence: string;
}

/**
 * Observes a cluster and records invariant violations. Call `check` at any frequency: after every event in short runs,
 * or every few events in long ones.
 */
export class Invariants {
  readonly violations: Violation[] = [];
  readonly #cluster: Cluster;
  readonly #ledger: Ledger;
  readonly #watchers: readonly Watcher[];
  #fact: number;
  #startedOver: number;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#ledger = new Ledger(cluster);
    this.#fact = cluster.kernel.trace.lastFact;
    this.#startedOver = cluster.recorded.resetCount;
    const report = (invariant: string, evidence: string): void =>
      void this.violations.push({ invariant, at: cluster.kernel.now, evidence });
    this.#watchers = [
      Consensus,
      AcknowledgedWrites,
      PlacementInvariants,
      Course,
      Rollouts,
      Budgets,
      OrderedSets,
      Running,
    ].map((Kind) => new Kind(cluster, report, this.#ledger));
  }

  check(): void {
    const { recorded, kernel } = this.#cluster;
    const facts = kernel.trace.lastFact > this.#fact ? kernel.trace.factsAfter(this.#fact) : [];
    this.#fact = kernel.trace.lastFact;
    recorded.refresh();
    if (recorded.resetCount !== this.#startedOver) this.#ledger.startOver();
    this.#startedOver = recorded.resetCount;
    for (const fact of facts) {
      const { kind, subject, at, data } = fact;
      const resource = firstPart(subject);
      const change = kind === "object" ? { ...data, at, subject, resource } : undefined;
      if (change !== undefined) this.#ledger.note(change);
      for (const watcher of this.#watchers) {
        if (change !== undefined) watcher.changed?.(change);
        else if (kind === "etcd-restored") watcher.restored?.();
        else watcher.happened?.(fact);
      }
    }
    for (const watcher of this.#watchers) watcher.look?.();
  }
}
