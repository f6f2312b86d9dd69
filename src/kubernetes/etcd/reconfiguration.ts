/**
 * Adds, promotes and removes members, and moves the leadership. Models etcd 3.6.8: etcdserver/server.go (mayAddMember,
 * mayPromoteMember, mayRemoveMember) and api/membership/cluster.go.
 */
import type { Exchange } from "../../machine/kernel/connection";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { quorumSize } from "../raft/quorum";
import type { ConfChange } from "../raft/types";
import { ERR_NO_LEADER } from "./client/wire";
import { ERR_TIMEOUT } from "./errors";
import type { EtcdMember } from "./member";
import { REQUEST_TIMEOUT, TICK } from "./options";
import type { EtcdError, MemberAddRequest, MemberChangeRequest, MemberInfo } from "./records";
import type { MemberChange } from "./state-machine";

/** A peer counts as connected once its link has been up for this long. */
const HEALTH_INTERVAL = 5 * SECOND;
/** The share of the leader's log that a learner needs for its promotion. */
const READY_PERCENT = 90;

const precondition = (text: string): EtcdError => ({
  code: "FailedPrecondition",
  message: `etcdserver: ${text}`,
});
const ERR_UNHEALTHY: EtcdError = { code: "Unavailable", message: "etcdserver: unhealthy cluster" };
const ERR_NOT_FOUND: EtcdError = { code: "NotFound", message: "etcdserver: member not found" };
const ERR_NOT_ENOUGH_STARTED = precondition("re-configuration failed due to not enough started members");
const ERR_ID_EXISTS = precondition("member ID already exist");
const ERR_URL_EXISTS = precondition("Peer URLs already exists");
const ERR_TOO_MANY_LEARNERS = precondition("too many learner members in cluster");
const ERR_NOT_LEARNER = precondition("can only promote a learner member");
const ERR_LEARNER_NOT_READY = precondition("can only promote a learner member which is in sync with leader");
const ERR_NOT_LEADER = precondition("not leader");
const ERR_BAD_TRANSFEREE = precondition("bad leader transferee");

const votersOf = ({ state }: EtcdMember): MemberInfo[] =>
  state.memberList().filter(({ learner }) => !learner);
const countStarted = (members: readonly MemberInfo[]): number =>
  members.filter(({ name }) => name !== "").length;
const isStrict = ({ options }: EtcdMember): boolean => options.strictReconfigCheck ?? true;

function countConnectedVoters(local: EtcdMember): number {
  const { peers, process } = local;
  return votersOf(local).filter(({ id }) => {
    if (id === local.id) return true;
    const peer = peers.connected(id);
    if (peer === undefined) return false;
    const since = Math.max(process.startedAt, peer.process.startedAt, peers.disconnectedAt.get(id) ?? 0);
    return process.now - since >= HEALTH_INTERVAL;
  }).length;
}

function checkAdd(local: EtcdMember, { learner }: MemberInfo): EtcdError | undefined {
  if (!isStrict(local)) return undefined;
  const voters = votersOf(local);
  // A cluster of one is exempt, or it could never grow.
  if (!learner && voters.length > 1 && countStarted(voters) < quorumSize(voters.length + 1))
    return ERR_NOT_ENOUGH_STARTED;
  return countConnectedVoters(local) < voters.length ? ERR_UNHEALTHY : undefined;
}

function checkPromote(leader: EtcdMember, { id }: MemberInfo): EtcdError | undefined {
  const { raft } = leader;
  if ((raft.progressOf(id)?.match ?? 0) * 100 < raft.log.stable * READY_PERCENT) return ERR_LEARNER_NOT_READY;
  const voters = votersOf(leader);
  const hasQuorum = countStarted(voters) + 1 >= quorumSize(voters.length + 1);
  return hasQuorum || !isStrict(leader) ? undefined : ERR_NOT_ENOUGH_STARTED;
}

function checkRemove(local: EtcdMember, { id, learner }: MemberInfo): EtcdError | undefined {
  if (!isStrict(local) || learner) return undefined;
  const remaining = votersOf(local).filter((voter) => voter.id !== id);
  const quorum = quorumSize(remaining.length);
  if (countStarted(remaining) < quorum) return ERR_NOT_ENOUGH_STARTED;
  const isActive = id === local.id || local.peers.connected(id) !== undefined;
  return isActive && countConnectedVoters(local) - 1 < quorum ? ERR_UNHEALTHY : undefined;
}

/** Checks a committed change on every member, because concurrent requests pass the other checks independently. */
export function validateChange(
  { state }: EtcdMember,
  { type, id, context }: ConfChange,
): EtcdError | undefined {
  // Raft treats the context as opaque; `propose` wrote it.
  const { member, isPromotion, maxLearners = 1 } = context as MemberChange;
  const known = state.members.get(id);
  if (type === "remove" || isPromotion) {
    if (known === undefined) return ERR_NOT_FOUND;
    return isPromotion && !known.learner ? ERR_NOT_LEARNER : undefined;
  }
  const members = state.memberList();
  if (members.some(({ ip }) => ip === member.ip)) return ERR_URL_EXISTS;
  if (member.learner && members.filter(({ learner }) => learner).length >= maxLearners)
    return ERR_TOO_MANY_LEARNERS;
  return id < state.nextMemberId ? ERR_ID_EXISTS : undefined;
}

/** Proposes a change. The response follows once it is applied locally. */
function propose(
  local: EtcdMember,
  exchange: Exchange,
  type: ConfChange["type"],
  member: MemberInfo,
  isPromotion = false,
): void {
  const { proposals, process, options } = local;
  const { context, now } = process.kernel;
  const seq = proposals.open({
    exchange,
    started: now,
    deadline: now + REQUEST_TIMEOUT,
    quiet: context.quiet,
  });
  const change: MemberChange = {
    pid: process.pid,
    seq,
    member,
    isPromotion,
    maxLearners: options.maxLearners,
  };
  const data: ConfChange = { type, id: member.id, context: change };
  const result = local.raft.propose([{ kind: "conf", data, cause: context.id, quiet: context.quiet }]);
  if (result !== "accepted")
    proposals.settle(seq, { ok: false, error: result === "no-leader" ? ERR_NO_LEADER : ERR_UNHEALTHY }, now);
  local.pump();
}

function* moveLeader(local: EtcdMember, exchange: Exchange, to: number): Task {
  const { raft, state } = local;
  raft.transferLeadership(to);
  local.pump();
  for (let waited = 0; waited < REQUEST_TIMEOUT && raft.lead !== to; waited += TICK) yield TICK;
  exchange.respond(
    raft.lead === to
      ? { ok: true, value: { revision: state.store.revision } }
      : { ok: false, error: ERR_TIMEOUT },
  );
}

/** A promotion must be handled by the leader, which alone knows the learner's progress. */
export function handleMemberRequest(
  local: EtcdMember,
  exchange: Exchange,
  request: MemberAddRequest | MemberChangeRequest,
): void {
  const { raft, state, process } = local;
  const refuse = (error: EtcdError): void => exchange.respond({ ok: false, error });
  if (request.method === "memberAdd") {
    const added: MemberInfo = { ...request.member, id: state.nextMemberId, name: "" };
    const error = checkAdd(local, added);
    if (error) refuse(error);
    else propose(local, exchange, added.learner ? "add-learner" : "add-voter", added);
    return;
  }
  const known = state.members.get(request.id);
  if (request.method === "moveLeader") {
    if (raft.role !== "leader") refuse(ERR_NOT_LEADER);
    else if (known === undefined || known.learner) refuse(ERR_BAD_TRANSFEREE);
    else process.spawn("move-leader", moveLeader(local, exchange, known.id));
  } else if (known === undefined) refuse(ERR_NOT_FOUND);
  else {
    const isPromotion = request.method === "memberPromote";
    const error = isPromotion ? checkPromote(local, known) : checkRemove(local, known);
    if (error) refuse(error);
    else propose(local, exchange, isPromotion ? "add-voter" : "remove", known, isPromotion);
  }
}
