/** Table of the Raft logs, one row per member. */
import type { ReactNode } from "react";
import type { EntryView, EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import { TruncatedList } from "../lists";
import { useStation } from "../station";
import { isOnDisk, labelOf } from "./stations";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";

/** Shows the last entry's state only up to the station being narrated. */
function useEntries({ entries, members }: EtcdPicture): readonly EntryView[] {
  const isAppended = useStation("append").isReached;
  const isReplicated = useStation("replicate").isReached;
  const isCommitted = useStation("commit").isReached;
  const isApplied = useStation("apply").isReached;
  const last = entries.at(-1);
  if (!last || !isAppended) return entries;
  const shown = isApplied ? last.copies : (last.copiesAtQuorum ?? last.copies);
  const replicas = shown.map((replica, at) => {
    if (!isReplicated && members[at]?.host !== last.leader) return "missing";
    return replica === "applied" && !isApplied ? "stored" : replica;
  });
  return [
    ...entries.slice(0, -1),
    { ...last, copies: replicas, state: isCommitted ? last.state : "waiting" },
  ];
}

export function Logs({ picture }: { readonly picture: EtcdPicture }): ReactNode {
  const { members } = picture;
  const entries = useEntries(picture);
  const words = insideMessages().etcd;
  return (
    <table className="raft-logs" data-dense={members.length > 4} aria-label={words.title(members.length)}>
      <thead>
        <tr>
          <td>
            <span className="sr-only">{words.entries}</span>
          </td>
          {entries.map((entry) => (
            <th key={entry.id} scope="col" title={labelOf(entry)}>
              <small>{entry.kind}</small>
              <b>{entry.name}</b>
              <small>{words.operations[entry.deed]}</small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map(({ host, role }, at) => (
          <tr key={host} data-member={role}>
            <th scope="row">
              <b>{host}</b> <small>{role && words.roles[role]}</small>
            </th>
            {entries.map(({ id, index, copies: replicas }) => (
              <td key={id} data-copy={replicas[at]}>
                {replicas[at] !== "missing" && index !== undefined && <b>{words.entry(index)}</b>}{" "}
                <small>{words.replicationStates[replicas[at] ?? "missing"]}</small>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">
            <b>{words.stations.commit}</b>
            <small>{words.quorum(majorityOf(entries.at(-1)?.voters ?? members.length))}</small>
          </th>
          {entries.map(({ id, copies: replicas, state }) => (
            <td key={id} data-entry={state}>
              <b>{words.count(replicas.filter(isOnDisk).length, replicas.length)}</b>
              <small>{words.states[state]}</small>
            </td>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}

const MAX_LATER_ENTRIES = 4;

/** Summarizes the entries after the open one. Status updates are only counted, except those of pods. */
export function LaterEntries({
  view: { round, picture },
}: {
  readonly view: InsideView<EtcdPicture>;
}): ReactNode {
  const words = insideMessages().etcd;
  const { isReached } = useStation("apply");
  const position = picture.rounds.findIndex(({ id }) => id === round?.id);
  const later =
    isReached && position >= 0
      ? picture.rounds.slice(position + 1).filter(({ index }) => index !== undefined)
      : [];
  return (
    <div className="box later-entries">
      <h3 className="heading">{words.later}</h3>
      {later.length === 0 && <small>{words.noneLater}</small>}
      <TruncatedList max={MAX_LATER_ENTRIES} total={later.length}>
        {later
          .filter((entry) => entry.deed !== "status" || entry.kind === "Pod")
          .map((entry) => (
            <p key={entry.id} title={labelOf(entry)}>
              {entry.kind}: {words.operations[entry.deed]} <small>{entry.name}</small>
            </p>
          ))}
      </TruncatedList>
    </div>
  );
}
