/** The named surfaces behind the machines: the control plane, the workers, and their zones. */
import { Plus } from "lucide-react";
import type { CSSProperties, ReactNode } from "react";
import { addWorkerAction } from "../../../core/actions/host-actions";
import { addMasterAction } from "../../../core/actions/master-actions";
import { contextOf, perform } from "../../../core/actions/registry";
import { ComponentIcon } from "../../../core/components/component-icon";
import { text } from "../../../../i18n/text";
import { useCluster } from "../../../core/scene/cluster-store";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { Quorum } from "../etcd/quorum";
import { styleOf, bottom, right, overlap, type Rect } from "../../shared/kit/geometry";
import type { StageLayout } from "../layout/layout";
import type { StagePlaces } from "../layout/pod-places";
import { processDisplayName } from "./process-attributes";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { isManaged, isShared } from "../../../core/settings/map-details";
import { ProviderNote, ProviderToggle } from "./provider-card";
import { ZoneLabel } from "../../shared/kit/zone-label";

type Row = "masters" | "workers";

/** A lower strip above the cards has no title. */
const MIN_TITLE_HEIGHT = 20;

function AddMachine({ row }: { readonly row: Row }): ReactNode {
  const action = row === "masters" ? addMasterAction : addWorkerAction;
  const isAvailable = useCluster(() => action.disabledReason?.(contextOf()) === undefined);
  const label = action.label(contextOf());
  return (
    isAvailable && (
      <button
        type="button"
        className="add-machine nopan"
        data-control={action.id}
        {...OMIT_FROM_PICTURES}
        aria-label={label}
        title={label}
        onClick={() => perform(action)}
      >
        <Plus size={16} aria-hidden />
      </button>
    )
  );
}

function Frame({ layout, row }: { readonly layout: StageLayout; readonly row: Row }): ReactNode {
  const frame = layout.frames[row];
  const plan = layout.plans.get(layout[row][0] ?? "");
  const legend = plan?.form === "signs" ? [...plan.parts.keys()] : [];
  const height = layout.rows[row].y - frame.y;
  const title = useCluster(isShared) && legend.length === 0 ? text.stage.shared : text.stage.controlPlane;
  const managed = useCluster(isManaged);
  return (
    <div
      className="frame"
      data-frame={row}
      data-managed={(managed && row === "masters") || undefined}
      style={styleOf(frame)}
    >
      {height >= MIN_TITLE_HEIGHT && (
        <div className="frame-title" style={{ height }}>
          <button type="button" data-entity={symbolMark("frame", row)}>
            <b>{row === "masters" ? title : text.stage.workers}</b>
          </button>
          {row === "masters" && (
            <>
              <ProviderToggle />
              <ProviderNote />
              <Quorum />
            </>
          )}
          {legend.map((part) => (
            <span key={part} className="legend-part">
              <ComponentIcon name={part} /> {processDisplayName(part)}
            </span>
          ))}
        </div>
      )}
      <AddMachine row={row} />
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
