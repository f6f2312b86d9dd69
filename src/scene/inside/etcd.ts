/** The inside view of etcd: the latest log entries on all members, and one member's keys. */
import { at } from "../../shared/data/record";
import { LOOPBACK } from "../../kubernetes/apiserver/auth/user";
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import { memberOf } from "../../cluster/components/member-of";
import { EntryRound } from "../../kubernetes/etcd/entry-round";
import { REQUEST_TIMEOUT } from "../../kubernetes/etcd/options";
import type { Op } from "../../kubernetes/etcd/records";
import type { EtcdView } from "../../kubernetes/etcd/view";
import type { Host } from "../../machine/kernel/host";
import type { Round } from "../../machine/kernel/round";
import { HOUSEKEEPING_KEYS } from "../views/newest-write";
import { keysView } from "./etcd-keys";
import type { EntryBrief, EntryView, EtcdPicture, MemberView } from "./etcd-types";
import type { Reader, ReaderContext } from "./reader";
import { nameOf } from "./sync-view";

const PRECEDING_ENTRIES = 2;
const MAX_LISTED = 64;

const opOf = (round: Round | undefined): Op | undefined =>
  round instanceof EntryRound && round.body.method === "txn" ? round.body.success[0] : undefined;

function valueOf(round: Round): StoredValue | undefined {
  const op = opOf(round);
  return op?.op === "put" && op.value instanceof StoredValue ? op.value : undefined;
}

function matters(round: Round): round is EntryRound {
  const op = opOf(round);
  return op !== undefined && !HOUSEKEEPING_KEYS.test(op.key);
}

const appendedBy = ({ appended }: EntryRound, time: number): EntryRound["appended"] =>
  appended && appended.at <= time ? appended : undefined;

function briefOf(round: EntryRound, time: number): EntryBrief {
  const { op, key = "" } = opOf(round) ?? {};
  const { write, object } = valueOf(round) ?? {};
  return {
    id: round.id,
    at: round.at,
    index: appendedBy(round, time)?.entry.index,
    deed: op === "delete" ? op : write?.verb === "bind" ? "bind" : (write?.type ?? "update"),
    kind: object?.kind ?? key.split("/")[2] ?? "",
    name: nameOf(key),
  };
}

/** A machine and its etcd member, if that is running and the present is shown. */
type Member = readonly [host: Host, live: EtcdView | undefined];

function replicationStateOf(
  round: EntryRound,
  [{ name }, live]: Member,
  time: number,
): EntryView["copies"][number] {
  const appended = appendedBy(round, time);
  if (!appended) return "missing";
  const { index, term } = appended.entry;
  if (live) {
    const isInSnapshot =
      live.termAt(index) === undefined && live.applied >= index && round.reply !== undefined;
    if (live.termAt(index) !== term && !isInSnapshot) return "missing";
    return live.applied >= index ? "applied" : live.durable >= index ? "stored" : "writing";
  }
  if ((round.appliedAt.get(name) ?? Infinity) <= time) return "applied";
  if ((round.storedAt.get(name) ?? Infinity) <= time) return "stored";
  return name === appended.leader && time < round.process.now ? "writing" : "missing";
}

function stateOf(round: EntryRound, members: readonly Member[], time: number): EntryView["state"] {
  if ((round.endedAt ?? Infinity) <= time) return "committed";
  const index = round.appended?.entry.index ?? Infinity;
  if (members.some(([, live]) => live && live.applied >= index)) return "lost";
  return time - round.at < REQUEST_TIMEOUT ? "waiting" : "late";
}

function replicationAtQuorum(
  round: EntryRound,
  members: readonly Member[],
  voters: number,
): EntryView["copies"] {
  const isVoter = (host: string): boolean =>
    !members.some(([{ name }, live]) => name === host && live?.role === "learner");
  const quorum = new Map(
    [...round.storedAt]
      .filter(([host]) => isVoter(host))
      .toSorted((a, b) => a[1] - b[1])
      .slice(0, Math.floor(voters / 2) + 1),
  );
  const time = Math.max(...quorum.values());
  return members.map(([{ name }]) => {
    if (quorum.has(name)) return "stored";
    return (round.receivedAt.get(name) ?? Infinity) <= time ? "writing" : "missing";
  });
}

function entryView(round: EntryRound, members: readonly Member[], time: number): EntryView {
  const { leader = "", voters = members.length } = appendedBy(round, time) ?? {};
  const state = stateOf(round, members, time);
  return {
    ...briefOf(round, time),
    leader,
    voters,
    copies: members.map((member) => replicationStateOf(round, member, time)),
    copiesAtQuorum: state === "committed" ? replicationAtQuorum(round, members, voters) : undefined,
    state,
    revision:
      at(round.reply, "value.succeeded") === true ? Number(at(round.reply, "value.revision")) : undefined,
  };
}

function roleOf([{ processes, powered }, live]: Member): MemberView["role"] {
  if (processes.get("etcd")?.frozen) return "frozen";
  return live?.role ?? (powered ? "stopped" : "no-power");
}

function picture({ cluster: { kernel }, process, detail, time, round, rounds }: ReaderContext): EtcdPicture {
  const isNow = time >= kernel.now;
  const members = [...kernel.network.hosts.values()]
    .filter(({ kind }) => kind === "master")
    .map((host): Member => [host, isNow ? memberOf(host) : undefined]);
  const listed = rounds.filter(matters);
  const indexOf = (entry: EntryRound): number => appendedBy(entry, time)?.entry.index ?? Infinity;
  const upTo = (last: EntryRound): EntryRound[] => {
    const before = listed.filter((entry) => entry.at <= last.at && indexOf(entry) < indexOf(last));
    return [...before.slice(-PRECEDING_ENTRIES).toSorted((a, b) => indexOf(a) - indexOf(b)), last];
  };
  const newest = round instanceof EntryRound ? round : listed.at(-1);
  const leader = newest && appendedBy(newest, time)?.leader;
  // Of a past instant, only the leader that appended the entry is known.
  const pastRoleOf = ([{ name }]: Member): MemberView["role"] => (name === leader ? "leader" : undefined);
  const open = process && memberOf(process.host);
  return {
    kind: "etcd",
    members: members.map((member) => ({
      host: member[0].name,
      role: isNow ? roleOf(member) : pastRoleOf(member),
    })),
    entries: newest ? upTo(newest).map((entry) => entryView(entry, members, time)) : [],
    rounds: listed
      .filter((entry, place) => entry === round || place >= listed.length - MAX_LISTED)
      .map((entry) => briefOf(entry, time)),
    keys: open && keysView(open, detail || (opOf(round)?.key ?? "/registry/")),
  };
}

export const etcdReader: Reader<EtcdPicture> = {
  matters,
  // The API server's own incidental writes, such as quota charges.
  isAside: (round) => valueOf(round)?.write.user === LOOPBACK.name,
  isShared: true,
  picture,
};
