/** Table of the Raft logs, one row per member. */
import { useContext, type ReactNode } from "react";
import type { EntryView, EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import { Value } from "../../shared/kit/card";
import { Name } from "../../shared/kit/text";
import { TruncatedList } from "../lists";
import { Box, shownStation, StationContext, useStation, type ShownStation } from "../station";
import { isOnDisk, labelOf, STATIONS } from "./stations";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";

type LogsProps = Pick<EtcdPicture, "entries" | "members">;

/** Shows the last entry's state only up to the stations that it has passed. */
function entriesAfter(
  { entries, members }: LogsProps,
  hasPassed: (station: string) => boolean,
): readonly EntryView[] {
  const [isAppended, isReplicated, isCommitted, isApplied] = STATIONS.map(hasPassed);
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

function Replica({
  entry: { index, copies: replicas },
  member,
  isOpen,
  isChanged,
}: {
  readonly entry: EntryView;
  readonly member: number;
  readonly isOpen: boolean;
  readonly isChanged: boolean;
}): ReactNode {
  const words = insideMessages().etcd;
  const state = replicas[member] ?? "missing";
  return (
    <td data-copy={replicas[member]}>
      <Box className="row" isInactive={!isOnDisk(state)} isActing={isOpen && isOnDisk(state)}>
        {state !== "missing" && index !== undefined && <b>{words.entry(index)}</b>}{" "}
        <small>
          <Value isChanged={isChanged}>{words.replicationStates[state]}</Value>
        </small>
      </Box>
    </td>
  );
}

const isDown = (role: string | undefined): boolean =>
  role === "frozen" || role === "stopped" || role === "no-power";

export function Logs(props: LogsProps): ReactNode {
  const { members } = props;
  const stations = useContext(StationContext);
  const station = (id: string): ShownStation => shownStation(stations, id);
  const entries = entriesAfter(props, (id) => station(id).isReached);
  const before = entriesAfter(
    props,
    (id) => station(id).isReached && (id === "append" || !station(id).isCurrent),
  );
  const words = insideMessages().etcd;
  return (
    <table className="raft-logs" aria-label={words.title(members.length)}>
      <thead>
        <tr>
          <td>
            <span className="sr-only">{words.entries}</span>
          </td>
          {entries.map((entry) => (
            <th key={entry.id} scope="col" title={labelOf(entry)}>
              <small>{entry.kind}</small>
              <b className="min-w-0">
                <Name name={entry.name} />
              </b>
              <small>{words.operations[entry.deed]}</small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map(({ host, role }, at) => (
          <tr key={host} data-member={role} data-down={isDown(role) || undefined}>
            <th scope="row">
              <b>{host}</b> <small>{role && words.roles[role]}</small>
            </th>
            {entries.map((entry, column) => (
              <Replica
                key={entry.id}
                entry={entry}
                member={at}
                isOpen={entry === entries.at(-1)}
                isChanged={entry.copies[at] !== before[column]?.copies[at]}
              />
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
          {entries.map(({ id, copies: replicas, state }, column) => (
            <td key={id} data-entry={state}>
              <b>{words.count(replicas.filter(isOnDisk).length, replicas.length)}</b>
              <small>
                <Value isChanged={state !== before[column]?.state}>{words.states[state]}</Value>
              </small>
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

  const position = picture.rounds.findIndex(({ id }) => id === round?.id);
  const later = picture.rounds.slice(position + 1).filter(({ index }) => index !== undefined);
  if (!useStation("apply").isReached || position < 0 || later.length === 0) return null;
  return (
    <Box surface="zone" className="later-entries">
      <h3 className="heading">{words.later}</h3>

      <TruncatedList max={MAX_LATER_ENTRIES} total={later.length}>
        {later
          .filter((entry) => entry.deed !== "status" || entry.kind === "Pod")
          .map((entry) => (
            <p key={entry.id} title={labelOf(entry)}>
              {entry.kind}: {words.operations[entry.deed]} <small>{entry.name}</small>
            </p>
          ))}
      </TruncatedList>
    </Box>
  );
}
