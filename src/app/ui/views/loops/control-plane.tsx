/** The control plane's frame, the masters' chips, the API server and the controller manager's card. */
import { Lock, Power } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { LoopsView } from "../../../../scene/loops/types";
import { firstPart } from "../../../../shared/text/path";
import { loopsMessages } from "../../../i18n/loops";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { openInside } from "../../core/actions/inside-actions";
import { ComponentIcon } from "../../core/components/component-icon";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { useHidesMasters } from "../../core/settings/map-details";
import { Card } from "../shared/kit/card";
import { isRunning } from "../shared/kit/machine-state";
import { transitionText } from "../machines/cards/process-attributes";
import { rect, right, styleOf } from "../shared/kit/geometry";
import { useTruth } from "../shared/use-scene";
import { hasPart, isInManager, MANAGER, type LoopsLayout } from "./layout";
import { useNewPart } from "./new-part";
import { mastersOf, useInstance, useSelectedMark } from "./use-instance";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

interface MastersProps {
  /** Receives the master under the pointer or the focus, or "". */
  readonly onPoint: (master: string) => void;
  readonly layout: LoopsLayout;
}

/** Outside the app, a single master has no chip, and is named only if it runs pods or the Nodes are counted. */
function Masters({
  onPoint,
  layout: { controlPlane, etcd, hub, boxes, form, variant },
}: MastersProps): ReactNode {
  const words = loopsMessages();
  const masters = useCluster(useShallow(mastersOf));
  const shorten = withShortNames(useCluster((state) => state.config));
  const [truth, selected] = [useTruth(), useSelectedMark()];
  const isShared = useCluster((state) => state.config?.controlPlane === "shared");
  const x = Math.min(etcd.x, hub.x);
  const style = styleOf(rect(x, controlPlane.y, right(controlPlane) - x, etcd.y - controlPlane.y));
  if (useHidesMasters())
    return (
      <div className="loops-masters" style={style} role="group" aria-label={words.controlPlane}>
        <b>{words.controlPlane}</b>
        <Lock size="0.9em" className="flex-none" aria-hidden />
        {words.runByProvider}
      </div>
    );
  if (variant !== "app" && masters.length <= 1)
    return (
      <div className="loops-masters" style={style}>
        <b>{words.controlPlane}</b>
        {(isShared || boxes.has("node")) && masters[0] && `${words.runsOn} ${shorten(masters[0].id)}`}
      </div>
    );
  return (
    <div className="loops-masters" style={style} role="group" aria-label={words.controlPlane}>
      <b>{words.controlPlane}</b>
      {form !== "stacked" && words.runsOn}
      {masters.map((host) => {
        const isDown = truth ? !isRunning(host) : host.node?.word === "NotReady";
        const mark = entityMark("host", host.id);
        return (
          <Card
            key={host.id}
            as="button"
            isFailing={isDown}
            isSelected={selected === mark}
            data-host={host.id}
            data-entity={mark}
            data-actual={host.powered ? "on" : "off"}

            aria-label={isDown ? `${host.id}: ${text.stage.down}` : host.id}
            onPointerEnter={() => onPoint(host.id)}
            onPointerLeave={() => onPoint("")}
            onFocus={() => onPoint(host.id)}
            onBlur={() => onPoint("")}
          >
            {isDown && <Power size="0.9em" strokeWidth={3} aria-hidden />}
            {shorten(host.id)}
          </Card>
        );
      })}
    </div>
  );
}

const CONTROL_PLANE = [
  "kube-apiserver",
  "etcd",
  "kube-scheduler",
  MANAGER,
  "cloud-controller-manager",
] as const;

/** Without any of its components, a question mark stands above the workers instead. */
export function ControlPlaneFrame({ layout, onPoint }: MastersProps): ReactNode {
  const { controlPlane, workers } = layout;
  if (!CONTROL_PLANE.some((part) => hasPart(layout, part))) {
    const { x } = [...workers.values()][0]?.box ?? controlPlane;
    return (
      <Card
        as="p"
        isInactive
        className="loops-placeholder"
        style={styleOf({ ...controlPlane, x, w: right(controlPlane) - x })}
      >
        <b aria-hidden>?</b>
        <span>{loopsMessages().noControlPlane}</span>
      </Card>
    );
  }
  return (
    <>
      <Card surface="zone" style={styleOf(controlPlane)} />
      <Masters layout={layout} onPoint={onPoint} />
    </>
  );
}

interface PartProps {
  readonly layout: LoopsLayout;
  readonly isActing: boolean;
}

export function Hub({ layout: { hub }, isActing }: PartProps): ReactNode {
  const words = loopsMessages();
  const newPart = useNewPart("kube-apiserver");
  const server = useInstance("kube-apiserver");
  const mark = server && entityMark("process", server.id);
  const isSelected = useSelectedMark() === mark;
  const writes = useCluster((state) => sceneOf(state)?.health.writes ?? "ok");
  const isDown = useCluster((state) => sceneOf(state)?.health.apiUp === 0) || writes === "no-api";
  const failure = isDown ? words.unreachable : writes !== "ok" && words.writesFail;
  const state = transitionText(server) || failure;
  return (
    <Card
      as="button"
      className="loops-hub"
      style={styleOf(hub)}
      isActing={isActing}
      isSelected={isSelected}
      isFailing={Boolean(failure)}
      {...newPart}
      data-entity={mark}
      data-writes={writes}
    >
      <ComponentIcon name="kube-apiserver" />
      <b className="loops-title">{text.stage.parts["kube-apiserver"]}</b>
      {state && <strong>{state}</strong>}
    </Card>
  );
}

/** Below this width (em) the card uses the component's short name. */
const MIN_FULL_NAME_WIDTH = 20;

export function ManagerCard({ layout, isActing, view }: PartProps & { readonly view: LoopsView }): ReactNode {
  const words = loopsMessages();
  const newPart = useNewPart(MANAGER);
  const instance = useInstance(MANAGER);
  const process = view.loops.find(isInManager)?.process || instance?.id;
  const mark = process && entityMark("process", process);
  const isSelected = useSelectedMark() === mark;
  const head = layout.boxes.get(MANAGER);
  if (!layout.manager || !head) return null;
  const isOnSlide = layout.variant === "slide";
  const name = head.w / layout.font >= MIN_FULL_NAME_WIDTH ? MANAGER : text.stage.parts[MANAGER];
  const others = view.otherControllers + view.loops.filter(({ id }) => !layout.boxes.has(id)).length;
  return (
    <>
      <Card style={styleOf(layout.manager)} isSelected={isSelected} {...newPart} data-entity={mark} />
      <Card className="loops-head" style={styleOf(head)} isActing={isActing}>
        <button
          type="button"
          className="loops-title truncate"
          data-entity={mark}
          data-process={process}
          title={newPart && words.newPart}
        >
          {isOnSlide ? words.titles.manager : name}
        </button>
        {others > 0 && layout.variant === "app" && (
          <button
            type="button"
            className="loops-link"
            {...OMIT_FROM_PICTURES}
            data-action="other-controllers"
            title={words.otherControllers}
            onClick={() => openInside({ component: MANAGER, host: process && firstPart(process) })}
          >
            {words.more(others)}
          </button>
        )}
      </Card>
    </>
  );
}
