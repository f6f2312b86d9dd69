/** Inside view of etcd: one entry in every member's log, and the key space of one member. */
import { useContext, type ReactNode } from "react";
import type { EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { majorityOf } from "../../../../../shared/kubernetes/quorum";
import type { CaptionText } from "../../../../i18n/captions";
import { insideMessages } from "../../../../i18n/inside";
import { styleVars } from "../../../core/components/style-vars";
import { useLayer } from "../../../core/navigation/navigation";
import { MastersBoard, useBoardWidth } from "../../shared/masters/board";
import type { Drawing } from "../drawing";
import { RoundChips } from "../lists";
import { chain, formsOf, Picture } from "../picture";
import { StationBox, StationContext } from "../station";
import "./etcd.css";
import { Keys } from "./keys";
import { LaterEntries } from "./later-entries";
import { labelOf, STATIONS, stationsOf, writeAt } from "./stations";

/** The width of the keys or the later entries beside the masters (em). */
const SIDE_WIDTH = { keys: 20, value: 28, entries: 11 };
const COLUMN_WIDTH = 27;
const LINKS = chain(".raft-steps", STATIONS.slice(1));

function EtcdDrawing({ view }: { readonly view: InsideView<EtcdPicture> }): ReactNode {
  const { masters, rounds, keys } = view.picture;
  const words = insideMessages().etcd;
  const { current, showsDetails } = useContext(StationContext);
  const place = useLayer("inside")?.place;
  const isBrowsed = Boolean(place?.detail);
  const side = showsDetails ? SIDE_WIDTH[isBrowsed ? "value" : "keys"] : SIDE_WIDTH.entries;
  const forms = formsOf(useBoardWidth() + side, COLUMN_WIDTH);
  const isChosen = place?.round !== undefined;
  const station = current?.id;
  const write = masters.write && writeAt(masters.write, masters.hosts, station);
  const focus = { isOnWrite: isChosen || station !== undefined, since: place?.since };
  return (
    <>
      <Picture view={view} forms={forms} links={LINKS}>
        <div className="etcd-inside" style={styleVars({ "--side": `${side}em` })}>
          <div className="raft-side">
            <div className="raft-steps">
              {STATIONS.map((id) => (
                <StationBox key={id} id={id} />
              ))}
            </div>
            <MastersBoard view={{ ...masters, write }} focus={focus} showsReplicaState />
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

/** Describes a lost quorum, or a change of leader since the displayed write. */
function warningOf({ masters, leader, running }: EtcdPicture): CaptionText | undefined {
  const { etcd, election } = insideMessages();
  const { write, voters = masters.hosts } = masters;
  if (write?.state === "late") return undefined;
  if (leader === undefined) return etcd.captions.leaderless;
  if (write?.state !== "committed") return undefined;
  const up = voters.filter((host) => running.includes(host)).length;
  if (up < majorityOf(voters.length)) return election.captions.minority(up, voters.length);
  return write.leader === leader ? undefined : election.captions.leads(leader);
}

export function drawEtcd(view: InsideView<EtcdPicture>): Drawing {
  const { masters } = view.picture;
  const stations = stationsOf({ ...masters, write: view.round && masters.write });
  const warning = view.isPast ? undefined : warningOf(view.picture);
  return {
    stations,
    idle: insideMessages().etcd.idle,
    warning,
    isRoundOutdated: warning !== undefined && masters.write?.state === "committed",
    picture: <EtcdDrawing view={view} />,
  };
}
