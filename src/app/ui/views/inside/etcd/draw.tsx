/** Inside view of etcd: one entry in every member's log, and the key space of one member. */
import type { ReactNode } from "react";
import type { EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import { useLayer } from "../../../core/navigation/navigation";
import type { Drawing } from "../drawing";
import { RoundChips } from "../lists";
import { chain, formsOf, Picture } from "../picture";
import { StationBox, useShowsDetails } from "../station";
import "./etcd.css";
import { Keys } from "./keys";
import { LaterEntries, Logs } from "./logs";
import { labelOf, STATIONS, stationsOf } from "./stations";

const FORMS = formsOf(43, 29);
/** A smaller font shows more of a value. */
const KEY_FORMS = formsOf(58, 29).map((form) => ({ ...form, maxScale: 1.3 }));
const LINKS = chain(".raft-steps", STATIONS.slice(1));

function EtcdDrawing({ view }: { readonly view: InsideView<EtcdPicture> }): ReactNode {
  const { members, rounds, keys, entries } = view.picture;
  const words = insideMessages().etcd;
  const showsDetails = useShowsDetails();
  const isBrowsed = Boolean(useLayer("inside")?.place.detail);
  return (
    <>
      <Picture view={view} forms={showsDetails ? KEY_FORMS : FORMS} links={LINKS}>
        <div className="etcd-inside">
          <div className="raft-side">
            <h3 className="heading">
              {words.title(members.length)} {showsDetails && <small>{words.leftOut}</small>}
            </h3>
            <div className="raft-steps">
              {STATIONS.map((id) => (
                <StationBox key={id} id={id} />
              ))}
            </div>
            <Logs members={members} entries={showsDetails && !isBrowsed ? entries : entries.slice(-1)} />
          </div>
          {showsDetails ? <Keys keys={keys} isBrowsed={isBrowsed} /> : <LaterEntries view={view} />}
        </div>
      </Picture>
      <RoundChips
        view={view}
        title={words.entries}
        rounds={rounds.map((one) => ({ ...one, label: labelOf(one) }))}
      />
    </>
  );
}

export function drawEtcd(view: InsideView<EtcdPicture>): Drawing {
  const { members, entries } = view.picture;
  const words = insideMessages().etcd;
  const stations = stationsOf({ ...view.picture, entries: view.round ? entries : [] });
  const isLeaderless = !view.isPast && members.every(({ role }) => role !== "leader");
  const warning = isLeaderless && entries.at(-1)?.state !== "late" ? words.captions.leaderless : undefined;
  return { stations, idle: words.idle, warning, picture: <EtcdDrawing view={view} /> };
}
