/** The map as the picture of a slide or figure on a small screen, which must be understood without a tap. */
import { useMemo, type ReactNode, type RefObject } from "react";
import { useShallow } from "zustand/react/shallow";
import { firstPart } from "../../../../../shared/text/path";
import { text } from "../../../../i18n/text";
import { ComponentIcon } from "../../../core/components/component-icon";
import { styleVars } from "../../../core/components/style-vars";
import { entityMark, symbolMark } from "../../../core/navigation/entity-mark";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { isManaged, isShared, podHosts, useHidesMasters } from "../../../core/settings/map-details";
import { useUi } from "../../../core/settings/ui-store";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import { Card, Value } from "../../shared/kit/card";
import { useSceneBefore } from "../../shared/kit/changes";
import type { Form } from "../../shared/kit/forms";
import { Frame } from "../../shared/kit/frame";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useSelected } from "../../shared/use-scene";
import { Quorum } from "../etcd/quorum";
import { UsersSummary } from "../cards/outside-card";
import { ProviderNote } from "../cards/provider-card";
import { useSlots } from "../pods/use-slots";
import { VolumesOf } from "../volumes/volumes";
import { CompactArrows } from "./compact-arrows";
import { CompactNode, CompactPods, CompactProvider, type Level } from "./compact-cards";
import "./compact-map.css";
import { PhoneServices } from "./phone-services";
import { requestLinks, stepLinks } from "./step-links";

/** With more workers, each is a line. Beyond the second limit, they are counted. */
const MAX_WORKERS = { cards: 12, lines: 60 };
/** The most pod slots of each level. */
const LEVELS = [
  ["card", 4],
  ["name", 8],
  ["square", 24],
] as const;
/** The least width of a column of cards with its gap, and the most columns of masters or workers (em). */
const [COLUMN, MAX_COLUMNS] = [10.5, 3];

const CARD_NAMES: Readonly<Record<string, () => ReactNode>> = {
  workstation: () => text.stage.you,
  users: () => <UsersSummary />,
  cloud: () => text.stage.cloud,
  "load-balancer": () => text.stage.loadBalancer,
};

function OutsideHost({ id }: { readonly id: string }): ReactNode {
  const isSelected = useSelected("host", id);
  return (
    <Card
      as="button"
      className="compact-part"
      data-host={id}
      data-entity={entityMark("host", id)}
      isSelected={isSelected}
    >
      {id !== "load-balancer" && <ComponentIcon name={id === "workstation" ? "kubectl" : id} />}
      {CARD_NAMES[id]?.()}
    </Card>
  );
}

function ControlPlaneHeading({ title }: { readonly title: string }): ReactNode {
  const before = useSceneBefore()?.health.writes;
  const isLost = useCluster((state) => sceneOf(state)?.health.writes === "no-quorum");
  return (
    <p className="compact-heading">
      <b data-entity={symbolMark("frame", "masters")}>{title}</b>
      <ProviderNote />
      <Value isChanged={before !== undefined && (before === "no-quorum") !== isLost}>
        <Quorum />
      </Value>
    </p>
  );
}

/** Pods and volumes without a node lie below the nodes, so that no node moves. */
function Waiting(): ReactNode {
  const hasPods = useVisiblePods("").length > 0;
  return (
    <>
      {hasPods && (
        <div className="compact-part" data-entity={symbolMark("waiting")}>
          <small>{text.stage.waiting}</small>
          <CompactPods host="" level="name" />
        </div>
      )}
      <VolumesOf host="" />
    </>
  );
}

export function CompactMap({ stage }: { readonly stage: RefObject<HTMLElement | null> }): ReactNode {
  const lit = useHighlight();
  useApplyHighlight(stage, lit);
  const request = useUi((state) => state.explained?.request);
  const links = useMemo(() => (request ? requestLinks(request) : lit ? stepLinks(lit) : []), [request, lit]);
  const masters = useCluster((state) => listsOf(state).masters);
  const workers = useCluster(useShallow(podHosts));
  const [shared, managed, isHidden, slots] = [
    useCluster(isShared),
    useCluster(isManaged),
    useHidesMasters(),
    useSlots(),
  ];
  const level: Level =
    workers.length > MAX_WORKERS.cards ? "line" : (LEVELS.find(([, max]) => slots <= max)?.[0] ?? "bar");
  const columnsOf = (count: number): number => Math.max(1, Math.min(MAX_COLUMNS, count));
  const [left, right] = [shared ? 0 : columnsOf(isHidden ? 1 : masters.length), columnsOf(workers.length)];
  const forms: Form[] = [
    { name: "wide", w: COLUMN * Math.max(4, left + right) },
    { name: "upright", w: COLUMN * Math.max(2, left, right), maxScale: 2 },
  ];
  const ends = new Set(links.flatMap(({ from, to }) => [from, to].map(firstPart)));
  const outside = Object.keys(CARD_NAMES).filter(
    (id) => id === "workstation" || id === "users" || ends.has(id),
  );
  return (
    <Frame className="compact-picture" forms={forms}>
      <div className="compact-zones">
        {!shared && (
          <div className="compact-zone" style={styleVars({ "--columns": left })}>
            <ControlPlaneHeading title={managed ? text.stage.controlPlane : text.outline.masters} />
            <div>
              {isHidden ? <CompactProvider /> : masters.map((id) => <CompactNode key={id} id={id} />)}
            </div>
          </div>
        )}
        <div className="compact-zone" style={styleVars({ "--columns": right })}>
          {shared ? (
            <ControlPlaneHeading title={text.stage.nodes} />
          ) : (
            <p className="compact-heading">
              <b data-entity={symbolMark("frame", "workers")}>{text.outline.workers}</b>
            </p>
          )}
          <div>
            {workers.slice(0, MAX_WORKERS.lines).map((id) => (
              <CompactNode key={id} id={id} level={level} />
            ))}
            {workers.length > MAX_WORKERS.lines && (
              <p>{text.outline.more(workers.length - MAX_WORKERS.lines)}</p>
            )}
          </div>
        </div>
      </div>
      <div className="compact-outside">
        {outside.slice(0, 2).map((id) => (
          <OutsideHost key={id} id={id} />
        ))}
        <PhoneServices />
        {outside.slice(2).map((id) => (
          <OutsideHost key={id} id={id} />
        ))}
        <Waiting />
      </div>
      <CompactArrows links={links} />
    </Frame>
  );
}
