/** Header of an inside view: breadcrumb, back button, and links to the same component on other machines. */
import type { ReactNode } from "react";
import type { InsideView } from "../../../../scene/inside/types";
import { targetWorkload, scaleDownAction, scaleUpAction } from "../../core/actions/pod-actions";
import { contextOf, isEnabled, perform } from "../../core/actions/registry";
import type { Action } from "../../core/actions/types";
import { Button } from "../../core/components/button";
import { InlineIcon } from "../../core/components/component-icon";
import { insideMessages } from "../../../i18n/inside";
import { statusOf, statusText } from "../../../i18n/problems";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { openController } from "../../core/navigation/controller";
import { lookInside } from "../../core/navigation/inside";
import { closeLayer, useIsOpen, useNavigation } from "../../core/navigation/navigation";
import { useBoard } from "../../core/session/board";
import { useHidesMasters } from "../../core/settings/map-details";
import { useProblems } from "../../core/scene/problems";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

/** Longer rows show only the machines around the current one. */
const MAX_MAP_CELLS = 7;

function MapCell({
  id,
  view: { component, host, loop },
}: {
  readonly id: string;
  readonly view: InsideView;
}): ReactNode {
  const isAlive = useCluster(
    (state) => sceneOf(state)?.hosts[id]?.processes.find(({ name }) => name === component)?.alive,
  );
  const label = insideMessages().frame.on(component, id);
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      aria-current={id === host}
      data-dead={isAlive === false}
      disabled={isAlive === undefined}
      onClick={() => lookInside({ component, host: id, loop })}
    />
  );
}

function MapRow({
  kind,
  view,
}: {
  readonly kind: "masters" | "workers";
  readonly view: InsideView;
}): ReactNode {
  const all = useCluster((state) => listsOf(state)[kind]);
  const from = Math.max(0, Math.min(all.length - MAX_MAP_CELLS, all.indexOf(view.host) - 3));
  return (
    <div>
      {all.slice(from, from + MAX_MAP_CELLS).map((id) => (
        <MapCell key={id} id={id} view={view} />
      ))}
    </div>
  );
}

/** Shows the cluster's most severe health problem. */
function HealthWarning(): ReactNode {
  const status = statusOf(useProblems() ?? []);
  const isHidden = useBoard((state) => state.hidesCause);
  return (
    <p className="inside-status">
      {status.tone !== "good" && !isHidden && (
        <>
          <i className={`dot ${status.tone}`} />
          <span>{statusText(status)}</span>
        </>
      )}
    </p>
  );
}

/** Offered here because the ledger is hidden, and scaling a workload exercises every component. */
function ScaleControl(): ReactNode {
  const workload = useCluster((state) => targetWorkload({ scene: sceneOf(state), entity: null }));
  const context = contextOf(null);
  const button = (action: Action, sign: string): ReactNode => (
    <Button
      aria-label={action.label(context)}
      disabled={!isEnabled(action, context)}
      onClick={() => perform(action, contextOf(null))}
    >
      {sign}
    </Button>
  );
  return (
    workload && (
      <div
        className="scale"
        data-scaler={workload.id}
        {...OMIT_FROM_PICTURES}
        role="group"
        aria-label={workload.name}
      >
        <span>{workload.name}</span>
        {button(scaleDownAction, "−")}
        <b>{workload.want}</b>
        {button(scaleUpAction, "+")}
      </div>
    )
  );
}

export function Header({
  view,
  children,
}: {
  readonly view: InsideView;
  readonly children: ReactNode;
}): ReactNode {
  const hidesMasters = useHidesMasters();
  const host = useCluster((state) =>
    hidesMasters && listsOf(state).masters.includes(view.host) ? "" : withShortNames(state.config)(view.host),
  );
  const { frame, tour, custom } = insideMessages();
  const isCustom = view.picture.kind === "custom";
  const isEditorOpen = useIsOpen("controller");
  const stageView = useNavigation(({ diagram }) => diagram.view);
  const back = useIsOpen("tour") ? tour.back : text.top.views[stageView];
  return (
    <div className="where">
      <Button aria-label={back} onClick={() => closeLayer("inside")}>
        ‹ <span>{back}</span>
      </Button>
      <h2>
        {host && <span>{host} ›</span>}{" "}
        <InlineIcon name={isCustom ? "kube-controller-manager" : view.component} />
        {isCustom ? custom.name : view.component}
      </h2>
      <HealthWarning />
      {isCustom && !isEditorOpen && <Button onClick={() => openController()}>{custom.showCode}</Button>}
      {!isCustom && (
        <>
          <ScaleControl />
          <nav className="map" {...OMIT_FROM_PICTURES} aria-label={frame.map}>
            {!hidesMasters && <MapRow kind="masters" view={view} />}
            <MapRow kind="workers" view={view} />
          </nav>
        </>
      )}
      {children}
    </div>
  );
}
