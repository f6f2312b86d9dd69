/** Inside view of etcd: one entry in every member's log, and the key space of one member. */
import type { EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import type { Drawing } from "../drawing";
import { RoundChips } from "../lists";
import { StationBox } from "../station";
import "./etcd.css";
import { Keys } from "./keys";
import { LaterEntries, Logs } from "./logs";
import { labelOf, stationsOf } from "./stations";

export function drawEtcd(view: InsideView<EtcdPicture>): Drawing {
  const { members, rounds, keys, entries } = view.picture;
  const words = insideMessages().etcd;
  const stations = stationsOf({ ...view.picture, entries: view.round ? entries : [] });
  const isLeaderless = !view.isPast && members.every(({ role }) => role !== "leader");
  const picture = (
    <>
      <div className="etcd-inside">
        <div className="raft-side">
          <h3>
            <b>{words.title(members.length)}</b> <small>{words.leftOut}</small>
          </h3>
          <div className="raft-steps">
            {stations.map(({ id }) => (
              <StationBox key={id} id={id} />
            ))}
          </div>
          <Logs picture={view.picture} />
        </div>
        <Keys keys={keys} />
        <LaterEntries view={view} />
      </div>
      <RoundChips
        view={view}
        title={words.entries}
        rounds={rounds.map((one) => ({ ...one, label: labelOf(one) }))}
      />
    </>
  );
  const warning = isLeaderless && entries.at(-1)?.state !== "late" ? words.captions.leaderless : undefined;
  return { stations, idle: words.idle, warning, picture };
}
