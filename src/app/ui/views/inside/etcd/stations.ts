/** The stations of one Raft entry: append, replicate, commit, apply. */
import type { EntryBrief, EntryView, EtcdPicture } from "../../../../../scene/inside/etcd-types";
import { insideMessages } from "../../../../i18n/inside";
import type { Station } from "../drawing";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";

export const STATIONS = ["append", "replicate", "commit", "apply"] as const;

export const isOnDisk = (replica: EntryView["copies"][number] | undefined): boolean =>
  replica === "stored" || replica === "applied";

export const labelOf = ({ kind, name, deed: operation }: EntryBrief): string =>
  `${kind} ${name}: ${insideMessages().etcd.operations[operation]}`;

type StationStatus = Pick<Station, "state" | "caption">;

/** Statuses of the stations that the entry has reached. */
function progressOf(entry: EntryView, members: EtcdPicture["members"]): StationStatus[] {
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
  const lacking = members.flatMap(({ host }, at) => (host === leader || isOnDisk(replicas[at]) ? [] : host));
  const others = members.filter(({ host }) => host !== leader).length - lacking.length;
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
    { state: "done", caption: captions.committed(replicas.filter(isOnDisk).length, replicas.length, needed) },
    revision === undefined
      ? { state: "failed", caption: captions.inVain }
      : { state: "done", caption: captions.applied(name, index) },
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
