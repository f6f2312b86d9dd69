/** Reads etcd's membership, and captions its changes. They emit no facts, so they are polled. */
import type { Cluster } from "../../cluster/cluster";
import { memberOf } from "../../cluster/components/member-of";
import type { EtcdView } from "../../kubernetes/etcd/view";
import type { Host } from "../../machine/kernel/host";
import { makeSentence, type Sentence } from "../captions/sentence";
import type { HostView } from "../model/hosts";
import type { MemberState } from "./caption-messages";

/** etcd promotes a learner that has this share of the leader's log. */
const IN_SYNC_PERCENT = 90;

/** The running member that has applied the most entries, and so knows the latest membership. */
function newestMember({ machines }: Cluster): EtcdView | undefined {
  let newest: EtcdView | undefined;
  for (const host of machines.masters) {
    const member = memberOf(host);
    if (member && member.applied > (newest?.applied ?? 0)) newest = member;
  }
  return newest;
}

/**
 * Returns undefined unless the host is a learner. Queries the most up-to-date member, because a new member only learns
 * its role from the log.
 */
export function learnerOf(cluster: Cluster, host: Host): HostView["learner"] {
  const newest = newestMember(cluster);
  if (!newest?.members.some(({ ip, learner }) => learner && ip === host.ip)) return undefined;
  return { percent: Math.min(100, Math.round((100 * (memberOf(host)?.appended ?? 0)) / newest.applied)) };
}

export class MembershipCaptions {
  /** True once the membership has changed. */
  hasChanged = false;
  /** The known members, by peer address. */
  #members = new Map<string, { readonly host: string; readonly state: MemberState }>();
  #applied = 0;

  /** Returns captions for the changes since the last call. */
  poll(cluster: Cluster): Sentence[] {
    const newest = newestMember(cluster);
    if (!newest || newest.applied === this.#applied) return [];
    const isContinued = this.#applied > 0 && newest.applied > this.#applied;
    // A starting member replays old memberships. A leader with a shorter log was restored from a snapshot.
    if (!isContinued && newest.role !== "leader") return [];
    this.#applied = newest.applied;
    const before = this.#members;
    this.#members = new Map();
    const captions: Sentence[] = [];
    const report = (host: string, state: MemberState): void => {
      const values = { host, state, members: newest.voters.length };
      if (isContinued) captions.push(makeSentence("etcd-membership", values, 2, [`${host}/etcd`]));
    };
    for (const { ip, learner } of newest.members) {
      const known = before.get(ip);
      const machine = cluster.machines.masters.find((master) => master.ip === ip);
      const percent = (learner && machine && learnerOf(cluster, machine)?.percent) || 0;
      const isInSync = known?.state === "in-sync" || percent >= IN_SYNC_PERCENT;
      const state = learner ? (isInSync ? "in-sync" : "learner") : "voter";
      const host = machine?.name ?? known?.host ?? ip;
      this.#members.set(ip, { host, state });
      if (state !== known?.state) report(host, state);
    }
    for (const [ip, { host }] of before) if (!this.#members.has(ip)) report(host, "removed");
    this.hasChanged ||= captions.length > 0;
    return captions;
  }
}
