/** The titles and areas of the rows: the control plane, the workers, and their zones. */
import { Plus } from "lucide-react";
import type { CSSProperties, ReactNode } from "react";
import { usePendingWorkers } from "../../../core/actions/adding-workers";
import { addWorkerAction } from "../../../core/actions/host-actions";
import { addMasterAction } from "../../../core/actions/master-actions";
import { contextOf, perform } from "../../../core/actions/registry";
import { text } from "../../../../i18n/text";
import { useCluster } from "../../../core/scene/cluster-store";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { etcdLane } from "../layout/lanes";
import { Quorum } from "../etcd/quorum";
import { styleOf, bottom, right, overlap, type Rect } from "../../shared/kit/geometry";
import { textScaleOf } from "../layout/card-plans";
import type { StageLayout } from "../layout/layout";
import type { StagePlaces } from "../layout/pod-places";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { isManaged, isShared, useHidesMasters } from "../../../core/settings/map-details";
import { ProviderNote, ProviderToggle } from "./provider-card";
import { ZoneLabel } from "../../shared/kit/zone-label";

type Row = "masters" | "workers";

/** The width of the meter of three members at rest, with some wire on each side, for the smallest text. */
const MIN_METER_WIDTH = 240;

/** The + for workers is always there, and says why if it cannot add one. */
function AddMachine({ row }: { readonly row: Row }): ReactNode {
  const action = row === "masters" ? addMasterAction : addWorkerAction;
  const reason = useCluster(() => action.disabledReason?.(contextOf()));
  const label = action.label(contextOf());
  return (
    (reason === undefined || row === "workers") && (
      <button
        type="button"
        className="add-machine nopan"
        data-control={action.id}
        {...OMIT_FROM_PICTURES}
        aria-label={label}
        aria-disabled={reason !== undefined}
        title={reason ?? label}
        // A click takes no focus, so that Space still toggles playback.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => perform(action)}
      >
        <Plus size={16} aria-hidden />
      </button>
    )
  );
}

function PendingWorkers(): ReactNode {
  const count = usePendingWorkers();
  return count > 0 && <b className="text-gold">{text.stage.more(count)}</b>;
}

/** The meter stands on etcd's wire: between the first two members if it fits, or else in the wire's middle. */
function QuorumPlace({ layout }: { readonly layout: StageLayout }): ReactNode {
  const { masters, frames, busY, detail } = layout;
  const [first = "", second = ""] = masters;
  const endsOf = (to: string): number[] => etcdLane(layout, first, to).map(([x]) => x);
  const [start, , next = 0] = endsOf(second);
  const isWide = start !== undefined && next - start >= MIN_METER_WIDTH * textScaleOf(detail);
  const end = isWide ? next : (endsOf(masters.at(-1) ?? "")[2] ?? 0);
  const place =
    start === undefined
      ? { right: 12, translate: "0 -50%" }
      : { left: (start + end) / 2 - frames.masters.x, translate: "-50% -50%" };
  return (
    <div className="quorum-place" style={{ ...place, top: busY.etcd - frames.masters.y }}>
      <Quorum />
    </div>
  );
}

function Frame({ layout, row }: { readonly layout: StageLayout; readonly row: Row }): ReactNode {
  const title = useCluster(isShared) ? text.stage.shared : text.stage.controlPlane;
  const isManagedRow = useCluster(isManaged) && row === "masters";
  const isHidden = useHidesMasters();
  return (
    <div
      className="frame"
      data-frame={row}
      data-managed={(isManagedRow && isHidden) || undefined}
      style={styleOf(layout.frames[row])}
    >
      <div className="frame-title">
        <button type="button" data-entity={symbolMark("frame", row)}>
          <b>{row === "masters" ? title : text.stage.workers}</b>
        </button>
        {isManagedRow && isHidden && <ProviderNote />}
        {isManagedRow && <ProviderToggle />}
        <AddMachine row={row} />
        {row === "workers" && <PendingWorkers />}
      </div>
      {row === "masters" && <QuorumPlace layout={layout} />}
    </div>
  );
}

const ZONE_LABEL = { w: 70, h: 22 };
/** A narrower worker has its status in the lower right corner. */
const MIN_ZONE_CARD_WIDTH = 250;

/** A zone stands in a worker's lower right corner if that is free, and otherwise below the corner. */
function zonePlace({ plans, pods }: StagePlaces, id: string, card: Rect): CSSProperties {
  const corner = { ...ZONE_LABEL, x: card.w - ZONE_LABEL.w, y: card.h - ZONE_LABEL.h };
  const isFree =
    plans.get(id)?.runtime &&
    card.w >= MIN_ZONE_CARD_WIDTH &&
    ![...(pods.get(id)?.values() ?? [])].some((pod) => overlap(pod, corner));
  return {
    left: right(card) - (isFree ? 4 : 0),
    top: bottom(card) - (isFree ? ZONE_LABEL.h : 4),
    maxWidth: card.w,
  };
}

export function Frames({ layout }: { readonly layout: StagePlaces }): ReactNode {
  return (
    <>
      <Frame layout={layout} row="masters" />
      {layout.rows.workers.h > 0 && <Frame layout={layout} row="workers" />}
      {[...layout.masters, ...(layout.zones.size > 0 ? [] : layout.workers)].map((id) => {
        const card = layout.hosts.get(id);
        return card && <ZoneLabel key={id} host={id} style={zonePlace(layout, id, card)} />;
      })}
      {[...layout.zones].map(([zone, frame]) => (
        <div key={zone} className="zone" data-zone={zone} style={styleOf(frame)}>
          <button type="button" data-entity={symbolMark("zone", zone)}>
            {text.stage.zone(zone)}
          </button>
        </div>
      ))}
    </>
  );
}
