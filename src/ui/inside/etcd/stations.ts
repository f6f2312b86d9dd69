/** The stations of one Raft entry: append, replicate, commit, apply. */
import type { EntryBrief, EntryView, EtcdPicture } from "../../../scene/inside/etcd-types";
import { insideWords } from "../../i18n/inside";
import type { Station } from "../drawing";

const STATIONS = ["append", "replicate", "commit", "apply"] as const;

export const isOnDisk = (copy: EntryView["copies"][number] | undefined): boolean =>
  copy === "stored" || copy === "applied";

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

export const labelOf = ({ kind, name, deed }: EntryBrief): string =>
  `${kind} ${name}: ${insideWords().etcd.deeds[deed]}`;

type Told = Pick<Station, "state" | "said">;

/** Statuses of the stations that the entry has reached. */
function wayOf(entry: EntryView, members: EtcdPicture["members"]): Told[] {
  const { index, leader, voters, state, revision, name } = entry;
  const copies = entry.copiesAtQuorum ?? entry.copies;
  const { said } = insideWords().etcd;
  if (index === undefined)
    return [
      state === "waiting" ? { state, said: said.seeksLeader } : { state: "failed", said: said.noLeader },
    ];
  const append: Told = { state: "done", said: said.append(leader, index, labelOf(entry)) };
  const lacking = members.flatMap(({ host }, at) => (host === leader || isOnDisk(copies[at]) ? [] : host));
  const others = members.filter(({ host }) => host !== leader).length - lacking.length;
  if (state === "waiting" && others === 0 && voters > 1) return [append, { state, said: said.sends }];
  const copied: Told =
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
      : { state: "done", said: said.applied(name, revision) },
  ];
}

export function stationsOf({ entries, members }: EtcdPicture): Station[] {
  const entry = entries.at(-1);
  const way = entry ? wayOf(entry, members) : [];
  const state = way.at(-1)?.state === "failed" ? "skipped" : "ahead";
  return STATIONS.map((id, at) => ({
    id,
    title: insideWords().etcd.stations[id],
    term: id,
    state,
    ...way[at],
  }));
}
