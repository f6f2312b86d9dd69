/** A pod in any picture but the map, sized in em. */
import { clsx } from "clsx";
import { RotateCw } from "lucide-react";
import { useId, type ComponentProps, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { Cross, PodStateIcon } from "../../../core/components/glyphs";
import { useSelected, useTruth } from "../use-scene";
import { WorkloadSign } from "./workload-sign";
import { useLetterBesideName } from "../workload-letters";
import { Countdown, nextBackoff } from "./backoff";
import { Value } from "./card";
import { podChange, useSceneBefore } from "./changes";
import { lookOf, podAttributes, podStatusLabel } from "./pod-state";
import { Name } from "./text";

/** The version of an image. That of the workload's spec is filled, and the others are outlined and square. */
export function Version({
  version,
  isCurrent,
}: {
  readonly version: string;
  readonly isCurrent: boolean;
}): ReactNode {
  return (
    <b className="picture-version" data-image-version={version} data-current={isCurrent || undefined}>
      {version}
    </b>
  );
}

interface PodProps extends ComponentProps<"button"> {
  readonly pod: PodView;
  /** A `card` has a line for its status, a `name` only an icon, and a `square` no text. */
  readonly level: "card" | "name" | "square";
  /** The pod is from the step before, and no longer exists. */
  readonly isGone?: boolean;
  /** It is not marked as new or changed. */
  readonly isUnmarked?: boolean;
  /** The picture does not group pods by their nodes, so scheduling does not move it. */
  readonly isApartFromNode?: boolean;
  /** The picture marks the cause of a changed status instead, such as the node's loss of power. */
  readonly isCauseMarked?: boolean;
  /** The picture marks the workload itself. */
  readonly omitsLetter?: boolean;
  /** Follows the name, such as a `Version`. Without it, a pod of a rollout says whether it is old or new. */
  readonly badge?: ReactNode;
  /** Follows the status if it fits, such as the node or the namespace. */
  readonly detail?: ReactNode;
}

/** Children, such as an address or labels, come below. */
export function Pod({
  pod,
  level,
  isGone,
  isUnmarked,
  isApartFromNode,
  isCauseMarked,
  omitsLetter,
  badge,
  detail,
  className,
  children,
  ...rest
}: PodProps): ReactNode {
  const [truth, isSelected, before] = [useTruth(), useSelected("pod", pod.uid), useSceneBefore()];
  const letter = useLetterBesideName(pod.workload, level !== "square");
  const countdownId = useId();
  const change = isGone ? "gone" : podChange(isUnmarked ? undefined : before, pod, truth, !isApartFromNode);
  const look = lookOf(pod, truth);
  const { restarts, readyContainers: count, revision } = pod;
  const backoff = level === "card" && !isGone ? nextBackoff(pod, truth) : undefined;
  const icon = isGone ? <Cross /> : <PodStateIcon look={look} />;
  const sign = letter && !omitsLetter && <WorkloadSign sign={letter} />;
  const gone = { disabled: true, "data-gone-pod": pod.uid, "aria-label": `${pod.name}: ${text.pod.deleted}` };
  return (
    <button
      type="button"
      className={clsx("pod picture-pod", isSelected && "selected", className)}
      {...(isGone ? gone : podAttributes(pod, truth))}
      data-level={level}
      data-change={change}
      {...rest}
      aria-describedby={clsx(backoff && countdownId, rest["aria-describedby"]) || undefined}
    >
      {level === "square" ? (
        look === "ready" && !isGone ? (
          sign
        ) : (
          icon
        )
      ) : (
        <span className="pod-head">
          {level === "name" && (look === "ready" && !isGone && sign ? sign : icon)}
          <Name className="podname" name={pod.shortName} />
          {restarts > 0 && !isGone && (
            <b className="pod-restarts" title={text.pod.restarts(restarts)}>
              <RotateCw strokeWidth={3} aria-hidden />
              {restarts}
            </b>
          )}
          {badge}
        </span>
      )}
      {level === "card" && (
        <span className="podword">
          {look === "ready" && !isGone && sign ? sign : icon}
          <span className="pod-notes">
            <Value isChanged={change === "changed" && !isCauseMarked}>
              {isGone ? text.pod.deleted : podStatusLabel(pod, truth)}
            </Value>{" "}
            {count && !isGone && look !== "believed" && <b>{`${count.ready}/${count.total}`}</b>}{" "}
            {backoff && (
              <span>
                · {text.pod.retryIn} <Countdown id={countdownId} end={backoff.end} />
              </span>
            )}{" "}
            {!badge && revision && !isGone && <b className="revision">{text.revisions.short[revision]}</b>}{" "}
            {detail}{" "}
            {restarts > 0 && (look === "ready" || look === "not-ready") && !isGone && (
              <b className="text-bad">
                <Value isChanged={change === "changed"}>{text.pod.restarts(restarts)}</Value>
              </b>
            )}
          </span>
        </span>
      )}
      {children}
    </button>
  );
}
