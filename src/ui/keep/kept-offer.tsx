/** Offers to restore the previous session after a reload, a crash or a closed tab. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { keepWords } from "../i18n/keeping";
import { useBoard } from "../store/board";
import { useCluster } from "../store/cluster-store";
import { useUi } from "../store/ui-store";
import { dismissOffer, lineOf, openKept, useKeeping } from "./keeper";

export function KeptOffer(): ReactNode {
  const offered = useKeeping((state) => state.offered);
  const begun = useCluster(({ clock, looking }) => clock.marks.length > 0 || looking !== null);
  // Not offered once the user has opened a lesson.
  const learns = useBoard((state) => state.board !== null);
  // Nothing may cover the cluster in presenter mode.
  const present = useUi((state) => state.present);
  if (!offered || begun || learns || present) return null;
  return (
    <div className="kept-offer" role="status" data-kept-offer>
      <p className="m-0">
        <strong>{keepWords().offer}</strong>
        <small>
          {offered.name && `${offered.name} · `}
          {lineOf(offered)}
        </small>
      </p>
      <Button tone="primary" onClick={() => openKept(offered)}>
        {keepWords().goOn}
      </Button>
      <Button onClick={dismissOffer}>{keepWords().notNow}</Button>
    </div>
  );
}
