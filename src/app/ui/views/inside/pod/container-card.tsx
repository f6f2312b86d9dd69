/** One container of a pod: its state and usage, and the buttons that make it fail. */
import type { ReactNode } from "react";
import { bytesText } from "../../../../i18n/placement";
import { podMessages } from "../../../../i18n/pod";
import { coresText } from "../../../../i18n/units";
import type { PodContainer, PodDetail, ResourceFigures } from "../../../../../scene/pod/types";
import { Card, Value } from "../../shared/kit/card";
import { Name } from "../../shared/kit/text";
import { FaultButton, FAULTS, isShownRunning, type ContainerProps } from "./container-faults";
import { filePlacesOf, isOwn, OwnFiles } from "./files";
import { actualLabel, exitLabel, hasChanged, hasProcess, reportedLabel } from "./labels";
import { Settings } from "./settings";
import { useCanAct } from "./use-pod";

const FORMATS = {
  cpu: (milli: number): string => coresText(Math.round(milli) || Math.ceil(milli)),
  memory: bytesText,
} as const;

interface UsageProps extends ResourceFigures {
  readonly resource: keyof typeof FORMATS;
  readonly usedBefore: number | undefined;
}

/** Usage always varies a little, so only a change by this share of the limit is marked. */
const MARKED_SHARE = 0.1;

/** A usage bar that ends at the limit, with a tick at the request. Without a limit, the bar is open-ended. */
function Usage({ resource, used, usedBefore, request, limit }: UsageProps): ReactNode {
  if ((used ?? request ?? limit) === undefined) return null;
  const words = podMessages();
  const format = FORMATS[resource];
  const max = limit || 1.5 * Math.max(used ?? 0, request ?? 0);
  const percent = (amount: number): string => `${Math.min(100, (100 * amount) / max)}%`;
  const isChanged = Math.abs((used ?? 0) - (usedBefore ?? used ?? 0)) > MARKED_SHARE * (limit || Infinity);
  return (
    <div className="usage">
      <span>
        {words.resources[resource]}{" "}
        <b>
          <Value isChanged={isChanged}>{used !== undefined && format(used)}</Value>
        </b>
      </span>
      <span>
        {request ? `${words.request(format(request))} · ` : ""}
        {limit ? words.limit(format(limit)) : words.noLimit}
      </span>
      {Boolean(request || limit) && (
        <div className="usage-bar" data-limited={Boolean(limit)}>
          <i style={{ width: percent(used ?? 0) }} />
          {request ? <b style={{ left: percent(request) }} /> : null}
        </div>
      )}
    </div>
  );
}

function Foot(props: ContainerProps): ReactNode {
  const words = podMessages();
  const { pod, container, showsActual } = props;
  const { role, image, ports } = container;
  const hasButtons = useCanAct() && pod.goneAt === undefined && (isShownRunning(props) || role !== "init");
  return (
    <div className="card-foot">
      <small className="truncate" title={image}>
        {image}
      </small>
      {showsActual && ports.length > 0 && <b>{words.listens(ports.map((port) => `:${port}`).join(" "))}</b>}
      {showsActual &&
        container.calls.map(({ to, address, isOk }) => (
          <b key={to} className={isOk ? "" : "text-bad"}>
            {words.calls(address)}
          </b>
        ))}
      <div className="pod-buttons">
        {hasButtons && FAULTS.map((fault) => <FaultButton key={fault} fault={fault} {...props} />)}
      </div>
    </div>
  );
}

/** `brief` leaves out usage without a limit, and `lists` all but the state, the settings and the files. */
export type Content = "all" | "brief" | "lists";

interface ContainerCardProps extends ContainerProps {
  readonly before: PodDetail | undefined;
  readonly content: Content;
  /** The headline is about this container. */
  readonly isCurrent: boolean;
  /** The timeline plots its memory, which on a slide replaces the bar. */
  readonly isPlotted: boolean;
}

export function ContainerCard({
  before,
  content,
  isCurrent,
  isPlotted,
  ...props
}: ContainerCardProps): ReactNode {
  const words = podMessages();
  const { pod, container, showsActual } = props;
  const { name, role, actual } = container;
  const was = before?.containers.find((one) => one.name === name);
  const stateOf = showsActual ? actualLabel : reportedLabel;
  const restartsOf = (one: PodContainer): number => (showsActual ? one : one.reported)?.restarts ?? 0;
  const [state, restarts] = [stateOf(container), restartsOf(container)];
  const exit = showsActual && actual.kind !== "exited" ? container.exits.at(-1) : undefined;
  const lastExit = exit && exitLabel(container, exit);
  const isGone = was && before?.goneAt === undefined && pod.goneAt !== undefined && !hasProcess(container);
  const resources = (["cpu", "memory"] as const).filter(
    (resource) =>
      content === "all" ||
      (content === "brief" && container[resource].limit && !(isPlotted && resource === "memory")),
  );
  return (
    <Card
      as="li"
      data-container={name}
      data-role={role}
      data-activity={showsActual ? actual.kind : undefined}
      data-tone={state.tone}
      aria-current={isCurrent}
      isInactive={showsActual && actual.kind === "not-started"}
      change={isGone ? "gone" : before && !was ? "new" : undefined}
    >
      <div className="card-line">
        <h3 title={name}>
          <Name name={name} />
        </h3>
        <small>{words.roles[role]}</small>
        <p className="container-state">
          <strong>
            <Value isChanged={hasChanged(was, container, (one) => stateOf(one).text)}>{state.text}</Value>
          </strong>
          {restarts > 0 && (
            <Value isChanged={hasChanged(was, container, restartsOf)}>{words.restarts(restarts)}</Value>
          )}
        </p>
      </div>
      {lastExit && (content !== "lists" || !filePlacesOf(pod, container, before, false).some(isOwn)) && (
        <p data-tone={lastExit.tone}>
          {words.lastExit} <strong>{lastExit.text}</strong>
        </p>
      )}
      {showsActual && container.differs && (
        <p>
          {words.reported} <b>{reportedLabel(container).text}</b>
        </p>
      )}
      {showsActual && <Settings container={container} before={was} />}
      {showsActual && <OwnFiles pod={pod} container={container} before={before} />}
      <div className="usages">
        {resources.map((resource) => (
          <Usage
            key={resource}
            resource={resource}
            usedBefore={was?.[resource].used}
            {...container[resource]}
            {...(!showsActual && { used: undefined })}
          />
        ))}
      </div>
      {container.figures === "assumed" && isShownRunning(props) && content !== "lists" && (
        <small>{words.assumed}</small>
      )}
      {content !== "lists" && <Foot {...props} />}
    </Card>
  );
}
