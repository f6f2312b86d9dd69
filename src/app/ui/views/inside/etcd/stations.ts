/** The stations of one Raft entry: append, replicate, commit, apply. */
import type { EntryBrief, EntryView, MastersView, WriteView } from "../../../../../scene/masters/types";
import { insideMessages } from "../../../../i18n/inside";
import { isOnDisk } from "../../shared/masters/model";
import type { Station } from "../drawing";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";

export const STATIONS = ["append", "replicate", "commit", "apply"] as const;

export const labelOf = ({ kind, name, deed: operation }: EntryBrief): string =>
  `${kind} ${name}: ${insideMessages().etcd.operations[operation]}`;

/** The members that had stored the entry when it was committed, or else have so far. */
export const holdersOf = (entry: EntryView, hosts: readonly string[]): readonly string[] =>
  hosts.filter((_, at) => isOnDisk((entry.copiesAtQuorum ?? entry.copies)[at]));

type StationStatus = Pick<Station, "state" | "caption">;

/** Statuses of the stations that the entry has reached. */
function progressOf(entry: EntryView, hosts: readonly string[]): StationStatus[] {
  const { index, leader, voters, state, revision, name } = entry;
  const replicas = entry.copiesAtQuorum ?? entry.copies;
  const { captions } = insideMessages().etcd;
  if (index === undefined)
    return [
      state === "waiting"
        ? { state, caption: captions.seeksLeader }
        : { state: "failed", caption: captions.noLeader },
    ];
  const append: StationStatus = { state: "done", caption: captions.append(leader, index, labelOf(entry)) };
  const lacking = hosts.flatMap((host, at) => (host === leader || isOnDisk(replicas[at]) ? [] : host));
  const others = hosts.filter((host) => host !== leader).length - lacking.length;
  if (state === "waiting" && others === 0 && voters > 1) return [append, { state, caption: captions.sends }];
  const copied: StationStatus =
    others > 0
      ? { state: "done", caption: captions.copied(others, lacking.join(", ")) }
      : { state: "skipped" };
  const needed = majorityOf(voters);
  if (state === "waiting") return [append, copied, { state, caption: captions.waiting(needed, voters) }];
  if (state !== "committed") return [append, copied, { state: "failed", caption: captions[state] }];
  return [
    append,
    copied,
    { state: "done", caption: captions.committed(replicas.filter(isOnDisk).length, voters, needed) },
    revision === undefined
      ? { state: "failed", caption: captions.inVain }
      : { state: "done", caption: captions.applied(name, index) },
  ];
}

/** The write as it was at a station. Only the last one shows the present. */
export function writeAt(write: WriteView, hosts: readonly string[], station: string | undefined): WriteView {
  if (station === undefined || station === "apply" || write.index === undefined) return write;
  const then = {
    ...write,
    copies: write.copiesAtQuorum ?? write.copies,
    messages: write.messages.filter(({ at }) => at <= (write.committedAt ?? Infinity)),
    committedAt: undefined,
  };
  if (station === "commit") return then;
  if (station === "replicate") return { ...then, state: "waiting" };
  return {
    ...then,
    state: "waiting",
    copies: then.copies.map((copy, at) => (hosts[at] === write.leader ? copy : "missing")),
    messages: then.messages.filter(({ kind }) => kind === "forward"),
  };
}

export function stationsOf({ write, hosts }: Pick<MastersView, "write" | "hosts">): Station[] {
  const progress = write ? progressOf(write, hosts) : [];
  const state = progress.at(-1)?.state === "failed" ? "skipped" : "ahead";
  return STATIONS.map((id, at) => ({
    id,
    title: insideMessages().etcd.stations[id],
    term: id,
    state,
    ...progress[at],
  }));
}
