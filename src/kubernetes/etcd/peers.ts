/**
 * A member's links to its peers. Real members keep a stream open to each peer; here that stream's state is read from
 * the network, which costs no messages. Models etcd: rafthttp (transport.go, peer_status.go).
 */
import { PORTS } from "../../shared/kubernetes/ports";
import { isBlockedByFirewall } from "../../machine/kernel/network";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { quorumSize } from "../raft/quorum";
import type { Message } from "../raft/types";
import type { EtcdMember } from "./member";
import { TICK } from "./options";

export const runningMembers = new WeakMap<Process, EtcdMember>();

/** The peers observed to have a leader, by data directory. Substitutes for the founding members' `publish` entries. */
const startedPeers = new WeakMap<object, Set<number>>();

/** A message from a removed member is echoed back with `forbidden`. Models etcd: rafthttp/util.go (status 403). */
type PeerMessage = Message & { readonly forbidden?: true };

const { port } = PORTS.etcdPeers;

/** The member at an address, if `process` can open a connection to it. */
export function reachablePeer(
  { kernel: { network }, host, ip: source }: Process,
  ip: string,
): EtcdMember | undefined {
  const peer = network.hostOf(ip)?.listener(ip, port)?.process;
  if (!peer || peer.frozen || !network.passable([host, peer.host, host])) return undefined;
  return isBlockedByFirewall(host, source, peer.host, ip, port) ? undefined : runningMembers.get(peer);
}

export class Peers {
  readonly started: Set<number>;
  /** When each peer was last found disconnected. */
  readonly disconnectedAt = new Map<number, Micros>();
  readonly #member: EtcdMember;
  /**
   * Addresses of senders not yet in the membership. A new member must respond to its leader before it has caught up.
   */
  readonly #remotes = new Map<number, string>();
  #nextCheck: Micros = 0;
  #lastHeartbeats: readonly Message[] = [];

  constructor(member: EtcdMember) {
    this.#member = member;
    this.started = startedPeers.get(member.dataIdentity) ?? new Set();
    startedPeers.set(member.dataIdentity, this.started);
  }

  addressOf(id: number): string | undefined {
    return this.#remotes.get(id) ?? this.#member.memberById(id)?.ip;
  }

  /** The peer with this id, if it is connected now. */
  connected(id: number): EtcdMember | undefined {
    const peer = reachablePeer(this.#member.process, this.addressOf(id) ?? "");
    return peer?.id === id && peer.clusterId === this.#member.clusterId ? peer : undefined;
  }

  /** False if the sender or the receiver has been removed; Raft must not see such a message. */
  accept(m: PeerMessage, ip: string): boolean {
    const { state, process, removed } = this.#member;
    if (m.forbidden) removed.resolve();
    else if (state.wasRemoved(m.from))
      process.send(ip, port, { ...m, from: m.to, to: m.from, forbidden: true }, true);
    else {
      if (!state.members.has(m.from)) this.#remotes.set(m.from, ip);
      return true;
    }
    return false;
  }

  /**
   * Call this before Raft applies the member's own removal. Until the others learn of that commit, they need the old
   * quorum. If they lack it, only the leader can inform them.
   */
  prepareRemoval(): void {
    const { raft, clusterId } = this.#member;
    if (raft.role !== "leader") return;
    const voters = raft.progress.filter(({ isLearner }) => !isLearner);
    const others = voters.filter(({ id }) => id !== raft.id);
    if (others.filter(({ id }) => this.connected(id)).length >= quorumSize(voters.length)) return;
    this.#lastHeartbeats = others.map(({ id, match }) =>
      Object.assign(raft.message("MsgHeartbeat", id), {
        commit: Math.min(match, raft.log.committed),
        group: clusterId,
        quiet: true,
      }),
    );
  }

  /** A removed leader sends heartbeats for up to one more second. Models etcd: server.go (stopWithDelay). */
  *announceRemoval(): Task {
    const { process, id } = this.#member;
    for (let waited = 0; waited < SECOND && this.#lastHeartbeats.length > 0; waited += TICK) {
      yield TICK;
      this.#lastHeartbeats = this.#lastHeartbeats.filter(
        ({ to }) => !this.connected(to)?.state.wasRemoved(id),
      );
      for (const m of this.#lastHeartbeats) {
        const ip = this.addressOf(m.to);
        if (ip !== undefined) process.send(ip, port, m, true);
      }
    }
  }

  /** Samples the links at most once a second, and retries publishing a new member's name. */
  tick(now: Micros): void {
    if (now < this.#nextCheck) return;
    this.#nextCheck = now + SECOND;
    const member = this.#member;
    for (const { id, name } of member.state.members.values()) {
      const peer = this.connected(id);
      if (!peer) this.disconnectedAt.set(id, now);
      else if (peer.raft.lead) this.started.add(id);
      // A learner never campaigns, so no `forbidden` response would reach it.
      if (member.isLearner && peer?.state.wasRemoved(member.id)) member.removed.resolve();
      if (id === member.id && !name && member.raft.lead)
        member.propose({ method: "publish", id, name: member.options.name });
    }
  }
}
