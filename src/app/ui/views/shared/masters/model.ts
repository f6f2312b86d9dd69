/** Decides what the picture of the masters shows: each member's state, the meter, and the arrows. */
import type { ClientRequest, MastersView, PeerMessage, WriteView } from "../../../../../scene/masters/types";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";
import type { HealthView, HostView, LinkView } from "../../../../worker/protocol/protocol";

type Replica = WriteView["copies"][number];

export interface Member {
  readonly host: HostView;
  readonly role: "leader" | "follower" | "candidate" | "learner" | "down";
  /** Replaces the role's name. */
  readonly problem: "no-power" | "stopped" | "frozen" | "cut-off" | "no-leader" | undefined;
  readonly progress: "catching-up" | "caught-up" | undefined;
  readonly replica: Replica | undefined;
  /** The member's own value of the field that the write changes. */
  readonly value: string | undefined;
}

export interface Meter {
  readonly counts: "replicas" | "votes" | "pre-votes" | "members";
  readonly have: number;
  readonly need: number;
  readonly total: number;
  readonly result: ClientRequest["state"] | "elected" | "no-leader" | "quorum" | "no-quorum" | "dropped";
}

export interface Transfer extends Pick<PeerMessage, "kind" | "from" | "to"> {
  readonly state: "arrived" | "in-flight" | "lost";
}

export interface MastersModel {
  readonly members: readonly Member[];
  readonly meter: Meter;
  readonly write: WriteView | undefined;
  readonly request: ClientRequest | undefined;
  readonly transfers: readonly Transfer[];
  readonly cuts: readonly LinkView[];
}

/** The parts of the displayed scene. */
interface ControlPlane {
  readonly masters: readonly HostView[];
  readonly links: readonly LinkView[];
  readonly health: Pick<HealthView, "etcdUp" | "etcdTotal">;
}

export interface Focus {
  /** Earlier requests and elections, such as those of a slide's setup, have no arrows. */
  readonly since?: number | undefined;
  /** Shows the write, whatever has happened since. */
  readonly isOnWrite?: boolean;
}

/** After this long, a message counts as lost, and a member without the entry as behind (µs). */
const OVERDUE = 1e6;

export const isOnDisk = (replica: Replica | undefined): boolean =>
  replica === "stored" || replica === "applied";

const isCut = ({ links }: ControlPlane, from: string, to: string): boolean =>
  links.some(
    ({ a, b, cutAB, cutBA }) => (a === from && b === to && cutAB) || (b === from && a === to && cutBA),
  );

function outageOf({ powered, processes, faults, etcd }: HostView): Member["problem"] {
  if (!powered) return "no-power";
  if (faults?.includes("machine-frozen") || processes.some(({ name, frozen }) => name === "etcd" && frozen))
    return "frozen";
  return etcd ? undefined : "stopped";
}

function roleOf(host: HostView): Member["role"] {
  if (!host.etcd || outageOf(host)) return "down";
  if (host.learner) return "learner";
  return host.etcd.role === "pre-candidate" ? "candidate" : host.etcd.role;
}

const isCatchUp = ({ committedAt = Infinity }: WriteView, { at }: PeerMessage): boolean =>
  at > committedAt + OVERDUE;

function problemOf(host: HostView, plane: ControlPlane, isElection: boolean): Member["problem"] {
  const role = roleOf(host);
  if (role === "down" || role === "leader") return outageOf(host);
  const others = plane.masters.filter((other) => other !== host);
  const reached = others.filter(({ id }) => !isCut(plane, id, host.id));
  if (others.length > 0 && reached.length === 0) return "cut-off";
  return isElection || reached.some((other) => roleOf(other) === "leader") ? undefined : "no-leader";
}

function memberOf(host: HostView, view: MastersView, plane: ControlPlane, { counts }: Meter): Member {
  const { write, hosts, time } = view;
  const place = hosts.indexOf(host.id);
  const replica = write?.copies[place];
  const role = roleOf(host);
  const problem = problemOf(host, plane, counts === "votes" || counts === "pre-votes");
  // After a restore, no leader has the entry, so no follower will get it.
  const isOnLeader = plane.masters.some(
    (one) => roleOf(one) === "leader" && isOnDisk(write?.copies[hosts.indexOf(one.id)]),
  );
  const isBehind =
    isOnLeader && replica && !isOnDisk(replica) && time > (write?.committedAt ?? Infinity) + OVERDUE;
  const wasBehind =
    counts === "replicas" &&
    isOnDisk(replica) &&
    write?.messages.some((one) => one.to === host.id && isCatchUp(write, one));
  const progress = isBehind ? "catching-up" : wasBehind ? "caught-up" : undefined;
  // An entry whose condition failed is in the log, but changes no value.
  const isChanged = isOnDisk(replica) && (write?.state !== "committed" || write.revision !== undefined);
  const value = isChanged ? write?.change?.after : write?.change?.before[place];
  return {
    host,
    role,
    problem,
    progress: role === "follower" && !problem ? progress : undefined,
    replica,
    value,
  };
}

interface Subject extends Pick<Meter, "counts" | "have" | "result"> {
  /** By default, the number of voters in the displayed scene. */
  readonly total?: number | undefined;
  readonly request?: ClientRequest | undefined;
  readonly messages: readonly PeerMessage[];
}

const RESULTS = { committed: "accepted", waiting: "pending", late: "timed-out", lost: "dropped" } as const;

function writeSubject(write: WriteView, { hosts, voters }: MastersView, { masters }: ControlPlane): Subject {
  const { request, messages, copies, state, revision } = write;
  // An entry needed a majority of the members of its own time. Afterwards, a removed member's copy does not count.
  const isBeforeApply = write.index !== undefined && write.committedAt === undefined;
  const counted = (!isBeforeApply && voters) || masters.flatMap(({ id, learner }) => (learner ? [] : id));
  const have = counted.filter((id) => isOnDisk(copies[hosts.indexOf(id)])).length;
  const total = isBeforeApply ? write.voters : voters?.length;
  const result = state === "committed" && revision === undefined ? "rejected" : RESULTS[state];
  // Beside today's roles, the messages of an earlier leader would seem to come from a follower.
  const isCurrent = (from: string): boolean =>
    masters.some((host) => host.id === from && roleOf(host) === "leader");
  const current = messages.filter(
    ({ kind, from, to }) => write.index === undefined || isCurrent(kind === "append" ? from : to),
  );
  return {
    counts: "replicas",
    have,
    total,
    result,
    request,
    messages: state === "late" ? messages : current,
  };
}

/** A campaign counts while its candidate still stands, or leads. */
function electionSubject({ campaign }: MastersView, { masters }: ControlPlane): Subject | undefined {
  const candidate = masters.find(({ id }) => id === campaign?.candidate);
  if (!campaign || !candidate || roleOf(candidate) !== (campaign.isWon ? "leader" : "candidate"))
    return undefined;
  const { messages, isPreVote, isWon } = campaign;
  return {
    counts: isPreVote ? "pre-votes" : "votes",
    have: 1 + messages.filter(({ kind, hasArrived }) => kind === "vote" && hasArrived).length,
    result: isWon ? "elected" : "no-leader",
    messages,
  };
}

/** The write, or a member's catching up with it, if that began at `start` or later. */
function recentWrite(view: MastersView, plane: ControlPlane, start: number): Subject | undefined {
  const { write } = view;
  if (!write) return undefined;
  const subject = writeSubject(write, view, plane);
  const late = write.messages.filter((one) => one.at >= start && one.hasArrived && isCatchUp(write, one));
  if (late.length > 0) return { ...subject, request: undefined, messages: late };
  return write.at >= start ? subject : undefined;
}

function subjectOf(view: MastersView, plane: ControlPlane, { since = 0, isOnWrite }: Focus): Subject {
  const { write, attempt, campaign, lastActionAt } = view;
  if (write && isOnWrite) return writeSubject(write, view, plane);
  const start = Math.max(since, lastActionAt);
  const { etcdUp, etcdTotal } = plane.health;
  const hasQuorum = etcdUp >= majorityOf(etcdTotal);
  const hasLeader = plane.masters.some((host) => roleOf(host) === "leader");
  const election = electionSubject(view, plane);
  const members: Subject = {
    counts: "members",
    have: etcdUp,
    result: hasQuorum ? (hasLeader ? "quorum" : "no-leader") : "no-quorum",
    messages:
      election?.result === "no-leader" ? election.messages.filter(({ hasArrived }) => !hasArrived) : [],
  };
  if (attempt && attempt.at >= start) return { ...members, request: attempt, result: attempt.state };
  const written = recentWrite(view, plane, start);
  const isWorking = members.result === "quorum";
  if (written && write?.index === undefined && !isWorking)
    return { ...members, request: written.request, result: written.result };
  if (written && (write?.state !== "committed" || (isWorking && written.request?.client === "")))
    return written;
  if (election && hasQuorum && (campaign?.isWon ? campaign.at >= start : !hasLeader)) return election;
  return written && isWorking ? written : members;
}

export function mastersModel(view: MastersView, plane: ControlPlane, focus: Focus = {}): MastersModel {
  const { request, messages, total = plane.health.etcdTotal, ...count } = subjectOf(view, plane, focus);
  const meter = { ...count, total, need: majorityOf(total) };
  const members = plane.masters.map((host) => memberOf(host, view, plane, meter));
  const roles = new Map(members.map(({ host, role }) => [host.id, role]));
  const transfers = messages.map(({ kind, from, to, at, hasArrived }): Transfer => {
    const isLost = roles.get(to) === "down" || isCut(plane, from, to) || view.time > at + OVERDUE;
    return { kind, from, to, state: hasArrived ? "arrived" : isLost ? "lost" : "in-flight" };
  });
  const cuts = plane.links.filter(
    ({ a, b, cutAB, cutBA }) => (cutAB || cutBA) && roles.has(a) && roles.has(b),
  );
  return { members, meter, write: view.write, request, transfers, cuts };
}
