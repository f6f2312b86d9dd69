/** Inside view of etcd: one entry in every member's log, and the key space of one member. */
import { useContext, type ReactNode } from "react";
import type { EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import { styleVars } from "../../../core/components/style-vars";
import { useLayer } from "../../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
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
  const isFailing = useCluster((state) => sceneOf(state)?.health.writes !== "ok");
  // A failure matters more than the stations of an earlier write, unless the user has chosen that.
  const station = isFailing && !isChosen && masters.write?.state === "committed" ? undefined : current?.id;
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

export function drawEtcd(view: InsideView<EtcdPicture>): Drawing {
  const { masters, isLeaderless } = view.picture;
  const words = insideMessages().etcd;
  const stations = stationsOf({ ...masters, write: view.round && masters.write });
  const warning =
    isLeaderless && !view.isPast && masters.write?.state !== "late" ? words.captions.leaderless : undefined;
  return { stations, idle: words.idle, warning, picture: <EtcdDrawing view={view} /> };
}
