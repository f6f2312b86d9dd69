/** The stations of one Raft entry: append, replicate, commit, apply. */
import type { EntryBrief, EntryView, EtcdPicture } from "../../../scene/inside/etcd-types";
import { insideMessages } from "../../../i18n/inside";
import type { Station } from "../drawing";
import { majorityOf } from "../../../shared/kubernetes/quorum";

const STATIONS = ["append", "replicate", "commit", "apply"] as const;

export const isOnDisk = (copy: EntryView["copies"][number] | undefined): boolean =>
  copy === "stored" || copy === "applied";

export const labelOf = ({ kind, name, deed }: EntryBrief): string =>
  `${kind} ${name}: ${insideMessages().etcd.deeds[deed]}`;

type StationStatus = Pick<Station, "state" | "said">;

/** Statuses of the stations that the entry has reached. */
function progressOf(entry: EntryView, members: EtcdPicture["members"]): StationStatus[] {
  const { index, leader, voters, state, revision, name } = entry;
  const copies = entry.copiesAtQuorum ?? entry.copies;
  const { said } = insideMessages().etcd;
  if (index === undefined)
    return [
      state === "waiting" ? { state, said: said.seeksLeader } : { state: "failed", said: said.noLeader },
    ];
  const append: StationStatus = { state: "done", said: said.append(leader, index, labelOf(entry)) };
  const lacking = members.flatMap(({ host }, at) => (host === leader || isOnDisk(copies[at]) ? [] : host));
  const others = members.filter(({ host }) => host !== leader).length - lacking.length;
  if (state === "waiting" && others === 0 && voters > 1) return [append, { state, said: said.sends }];
  const copied: StationStatus =
    others > 0 ? { state: "done", said: said.copied(others, lacking.join(", ")) } : { state: "skipped" };
  const needed = majorityOf(voters);
  if (state === "waiting") return [append, copied, { state, said: said.waiting(needed, voters) }];
  if (state !== "committed") return [append, copied, { state: "failed", said: said[state] }];
  return [
    append,
    copied,
    { state: "done", said: said.committed(copies.filter(isOnDisk).length, copies.length, needed) },
    revision === undefined
      ? { state: "failed", said: said.inVain }
      : { state: "done", said: said.applied(name, index) },
  ];
}

export function stationsOf({ entries, members }: EtcdPicture): Station[] {
  const entry = entries.at(-1);
  const progress = entry ? progressOf(entry, members) : [];
  const state = progress.at(-1)?.state === "failed" ? "skipped" : "ahead";
  return STATIONS.map((id, at) => ({
    id,
    title: insideMessages().etcd.stations[id],
    term: id,
    state,
    ...progress[at],
  }));
}
