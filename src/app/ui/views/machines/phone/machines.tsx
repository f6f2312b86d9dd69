/** The masters and the workers on the app's phone map. */
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { Staggered } from "../../../core/components/staggered";
import { text } from "../../../../i18n/text";
import { listsOf, useCluster } from "../../../core/scene/cluster-store";
import { Capacity } from "../cards/capacity";
import { NodeChips } from "../cards/node-chips";
import { VerdictNote } from "../cards/verdicts";
import { OutageLabel } from "../cards/failure";
import { HostTimer } from "../cards/host-timer";
import { PodGrid } from "../pods/pod-grid";
import type { PodLevel } from "../../shared/kit/pod-cell";
import { PodStack } from "../pods/pod-stack";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useSlots } from "../pods/use-slots";
import { useHost } from "../../shared/use-scene";
import { VolumesOf } from "../volumes/volumes";
import { WaitingRow } from "../pods/waiting-row";
import { HostCard, HostHead } from "../../shared/kit/host-card";
import { Quorum } from "../etcd/quorum";
import { MachineVersion } from "../cards/version-label";
import { isManaged, isShared, podHosts, useHidesMasters } from "../../../core/settings/map-details";
import { ProviderCard, ProviderNote, ProviderToggle } from "../cards/provider-card";
import { Etcd, MasterRole, Parts, useParts } from "./parts";

/** With more workers, each is shown as one line with a bar. */
const MAX_CARDS = 12;
/** Same limit as the list view. More lines would only be scrolled past. */
const MAX_LINES = 200;
/** The width of a card on a narrow phone, scaled to the large stage's font. */
const CHIP_ROW_WIDTH = 380;

/** Pod grids by pod count. Cells share the available width. */
const GRIDS: readonly { readonly level: PodLevel; readonly columns: number; readonly max: number }[] = [
  { level: "card", columns: 3, max: 9 },
  { level: "square", columns: 6, max: 24 },
];

interface PodsShown {
  readonly level: PodLevel;
  readonly slots: number;
}

function podsShown(slots: number): PodsShown | undefined {
  const fitting = GRIDS.find(({ max }) => slots <= max);
  if (!fitting) return undefined;
  const { level, columns } = fitting;
  const rows = Math.max(1, Math.ceil(slots / columns));
  return { level, slots: rows * columns };
}

const Master = memo(function Master(props: { readonly id: string; readonly actor: string }): ReactNode {
  const { id, actor } = props;
  const host = useHost(id);
  const { opened, inCard } = useParts(host);
  if (!host) return null;
  return (
    <>
      <HostCard host={host}>
        <OutageLabel host={host} />
        <HostHead host={host} wordBelow />
        <Etcd host={host} />
        <MasterRole host={host} actor={actor} />
        <MachineVersion host={host} withApi />
        <PodGrid host={id} level="name" slots={0} />
        <Parts parts={inCard} etcd={host.etcd} />
      </HostCard>
      <Parts parts={opened} />
    </>
  );
});

interface WorkerProps {
  readonly id: string;
  /** Undefined to draw the pods as bars. */
  readonly shown: PodsShown | undefined;
  /** Draws all pods as a single bar. */
  readonly single: boolean;
}

const Worker = memo(function Worker({ id, shown, single }: WorkerProps): ReactNode {
  const host = useHost(id);
  const { opened, inCard } = useParts(host);
  const pods = useVisiblePods(id);
  if (!host) return null;
  // A shared master names all its components, since they tell it from a worker.
  const isMaster = host.kind === "master";
  return (
    <>
      <HostCard host={host}>
        <OutageLabel host={host} />
        <HostHead host={host}>
          <MachineVersion host={host} />
          <span className="timer">
            <HostTimer host={host} />
          </span>
        </HostHead>
        {isMaster && <Parts parts={host.processes} />}
        {shown && !single ? <PodGrid host={id} {...shown} /> : <PodStack pods={pods} single={single} />}
        {!single && <VolumesOf host={id} />}
        {!isMaster && <Parts parts={inCard} />}
        <div className="meters">
          <Capacity host={host} />
        </div>
        {host.node?.chips && <NodeChips chips={host.node.chips} area={CHIP_ROW_WIDTH} />}
        <VerdictNote host={id} />
      </HostCard>
      {!isMaster && <Parts parts={opened} />}
    </>
  );
});

/** The machines that run the users' pods, including shared masters. */
export function Workers(): ReactNode {
  const workers = useCluster(useShallow(podHosts));
  const shared = useCluster(isShared);
  const slots = useSlots();
  const shown = useMemo(() => podsShown(slots), [slots]);
  return (
    <div className="workers">
      <div className="over">
        <h2 data-entity={symbolMark("frame", shared ? "masters" : "workers")}>
          {shared ? text.stage.nodes : text.outline.workers}
          {shared && <Quorum />}
        </h2>
        <WaitingRow />
      </div>
      {workers.slice(0, MAX_LINES).map((id) => (
        <Staggered key={id}>
          <Worker id={id} shown={shown} single={workers.length > MAX_CARDS} />
        </Staggered>
      ))}
      {workers.length > MAX_LINES && <p>{text.outline.more(workers.length - MAX_LINES)}</p>}
    </div>
  );
}

export function Masters({ actor }: { readonly actor: string }): ReactNode {
  const masters = useCluster((state) => listsOf(state).masters);
  const isHidden = useHidesMasters();
  const managed = useCluster(isManaged);
  if (useCluster(isShared)) return null;
  return (
    <div className="masters">
      <h2 data-entity={symbolMark("frame", "masters")}>
        {managed ? text.stage.controlPlane : text.outline.masters}
        <ProviderNote />
        <Quorum />
      </h2>
      {isHidden ? (
        <ProviderCard />
      ) : (
        masters.map((id) => (
          <Staggered key={id}>
            <Master id={id} actor={actor} />
          </Staggered>
        ))
      )}
      <ProviderToggle />
    </div>
  );
}
