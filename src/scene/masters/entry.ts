/** The state of one log entry on each member, at any recorded time. */
import { memberOf } from "../../cluster/components/member-of";
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import type { EntryRound, SentMessage } from "../../kubernetes/etcd/entry-round";
import { REQUEST_TIMEOUT } from "../../kubernetes/etcd/options";
import { raftHistoryOf, type RaftHistory } from "../../kubernetes/etcd/raft-recorder";
import type { Host } from "../../machine/kernel/host";
import { at } from "../../shared/data/record";
import { majorityOf } from "../../shared/kubernetes/quorum";
import { baseName } from "../../shared/text/path";
import { shortPodName } from "../pod-name";
import type { EntryBrief, EntryView } from "./types";

export const valueOf = ({ op }: EntryRound): StoredValue | undefined =>
  op?.op === "put" && op.value instanceof StoredValue ? op.value : undefined;

export const isBy = (instant: number | undefined, time: number): boolean => (instant ?? Infinity) <= time;

const appendedBy = ({ appended }: EntryRound, time: number): EntryRound["appended"] =>
  isBy(appended?.at, time) ? appended : undefined;

export function briefOf(round: EntryRound, time: number): EntryBrief {
  const { op, key = "" } = round.op ?? {};
  const { write, object } = valueOf(round) ?? {};
  return {
    id: round.id,
    at: round.at,
    index: appendedBy(round, time)?.entry.index,
    deed: op === "delete" ? op : write?.verb === "bind" ? "bind" : (write?.type ?? "update"),
    kind: object?.kind ?? key.split("/")[2] ?? "",
    name: shortPodName(baseName(key)),
  };
}

/** The newest reset of a member's log that has removed the entry, or replaced it with a snapshot. */
function resetOf(round: EntryRound, host: string, time: number): RaftHistory["resets"][number] | undefined {
  const { rounds } = round.process.kernel;
  const index = round.appended?.entry.index ?? Infinity;
  const since = round.receivedAt.latestBy(host, time) ?? round.at;
  return (rounds && raftHistoryOf(rounds))?.resets.findLast(
    (one) => one.host === host && one.at > since && one.at <= time && (one.snapshot ?? one.index < index),
  );
}

/** The message of the snapshot from which a member has the entry. */
export function snapshotOf(round: EntryRound, host: string, time: number): SentMessage | undefined {
  const reset = resetOf(round, host, time);
  const index = round.appended?.entry.index ?? Infinity;
  return reset && reset.index >= index && isBy(round.endedAt, time) ? reset.snapshot : undefined;
}

function copyOf(round: EntryRound, host: string, time: number): EntryView["copies"][number] {
  if (resetOf(round, host, time)) return snapshotOf(round, host, time) ? "applied" : "missing";
  const receivedAt = round.receivedAt.latestBy(host, time);
  if (receivedAt === undefined) return "missing";
  // Earlier times belong to a copy that the member has lost.
  if (isBy(receivedAt, round.appliedAt.latestBy(host, time) ?? -1)) return "applied";
  return isBy(receivedAt, round.storedAt.latestBy(host, time) ?? -1) ? "stored" : "writing";
}

function stateOf(round: EntryRound, hosts: readonly Host[], time: number): EntryView["state"] {
  if (isBy(round.endedAt, time)) return "committed";
  const holders = hosts.filter(({ name }) => isBy(round.receivedAt.first(name), time));
  if (holders.length > 0 && holders.every(({ name }) => resetOf(round, name, time))) return "lost";
  return time - round.at < REQUEST_TIMEOUT ? "waiting" : "late";
}

function copiesAtQuorum(round: EntryRound, hosts: readonly Host[], voters: number): EntryView["copies"] {
  const learners = new Set(hosts.flatMap((host) => (memberOf(host)?.role === "learner" ? host.name : [])));
  const quorum = new Map(
    round.storedAt
      .firstOfEach()
      .filter(([host]) => !learners.has(host))
      .toSorted((a, b) => a[1] - b[1])
      .slice(0, majorityOf(voters)),
  );
  const time = Math.max(...quorum.values());
  return hosts.map(({ name }) => {
    if (quorum.has(name)) return "stored";
    return isBy(round.receivedAt.first(name), time) ? "writing" : "missing";
  });
}

export function entryView(round: EntryRound, hosts: readonly Host[], time: number): EntryView {
  const { leader = "", voters = hosts.length } = appendedBy(round, time) ?? {};
  const state = stateOf(round, hosts, time);
  const isWritten = state === "committed" && at(round.reply, "value.succeeded") === true;
  return {
    ...briefOf(round, time),
    leader,
    voters,
    copies: hosts.map(({ name }) => copyOf(round, name, time)),
    copiesAtQuorum: state === "committed" ? copiesAtQuorum(round, hosts, voters) : undefined,
    state,
    revision: isWritten ? Number(at(round.reply, "value.revision")) : undefined,
  };
}
