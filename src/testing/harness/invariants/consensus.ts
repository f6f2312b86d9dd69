import type { Cluster } from "../../../cluster/cluster";
import { memberOf } from "../../../cluster/components/member-of";
import type { Fact } from "../../../machine/kernel/trace";
import type { Report, Watcher } from "./watcher";

/**
 * Checks Raft's safety: at most one leader per term, committed entries never change on any member, and revisions never
 * decrease.
 */
export class Consensus implements Watcher {
  readonly #cluster: Cluster;
  readonly #report: Report;
  readonly #leaders = new Map<number, string>();
  /** Term of every entry that some member knew to be committed, by index. */
  readonly #committed = new Map<number, number>();
  readonly #checkedUpTo = new Map<string, number>();
  #revision = 0;
  #restored = false;
  #startedOver = 0;

  constructor(cluster: Cluster, report: Report) {
    this.#cluster = cluster;
    this.#report = report;
  }

  restored(): void {
    this.#restored = true;
    this.#leaders.clear();
    this.#committed.clear();
  }

  look(): void {
    for (const host of this.#cluster.kernel.network.hosts.values()) {
      const member = host.kind === "master" ? memberOf(host) : undefined;
      if (member === undefined) continue;
      if (member.role === "leader") this.#leader(host.name, member.term);
      const key = `${host.name}/${host.processes.get("etcd")?.pid ?? 0}`;
      const from = this.#checkedUpTo.get(key) ?? 0;
      for (let i = from + 1; i <= member.commit; i++) this.#entry(host.name, i, member.termAt(i));
      this.#checkedUpTo.set(key, Math.max(from, member.commit));
    }
    this.#revisions();
  }

  /** Checks election facts, to catch a leader whose term starts and ends between two periodic checks. */
  happened({ kind, host, data }: Fact): void {
    if (kind === "raft-leader") this.#leader(host, data.term);
  }

  #leader(host: string, term: number): void {
    const known = this.#leaders.get(term) ?? host;
    if (known !== host) this.#report("one Raft leader a term", `${known} and ${host} both lead term ${term}`);
    this.#leaders.set(term, host);
  }

  #entry(host: string, index: number, term: number | undefined): void {
    if (term === undefined) return;
    const known = this.#committed.get(index);
    if (known === undefined) this.#committed.set(index, term);
    else if (known !== term) {
      const evidence = `entry ${index} was committed in term ${known}; ${host} has it in term ${term}`;
      this.#report("no committed entry is lost", evidence);
    }
  }

  #revisions(): void {
    const { revision, resetCount: startedOver } = this.#cluster.recorded;
    if (startedOver !== this.#startedOver && this.#restored) this.#revision = 0;
    this.#startedOver = startedOver;
    if (revision < this.#revision) {
      this.#report("revisions are monotone", `${revision} after ${this.#revision}`);
    }
    this.#revision = revision;
  }
}
