/** A pod, in every picture. It is sized in em. */
import { clsx } from "clsx";
import { Box, RotateCw } from "lucide-react";
import { Fragment, memo, type ComponentProps, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../../worker/protocol/protocol";
import { Cross, PodStateIcon } from "../../../core/components/glyphs";
import { useSelected, useTruth } from "../use-scene";
import { WorkloadSign } from "./workload-sign";
import { useLetterBesideName, useWorkloadLetter } from "../workload-letters";
import { Countdown, nextBackoff, retryText } from "./backoff";
import { Value } from "./card";
import { podChange, useSceneBefore } from "./changes";
import type { Size } from "./geometry";
import { PodCpu } from "./pod-cpu";
import { useShowsNamespaces } from "./pod-namespaces";
import {
  isAbnormal,
  isFilled,
  lookOf,
  podAttributes,
  podStatusLabel,
  podTitle,
  podWordings,
  shapeOf,
} from "./pod-state";
import { condensing, tileOf, wordWidth, type TilePart } from "./pod-tile";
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

export const VersionShape = ({ version }: Pick<PodView, "version">): ReactNode => (
  <i className="pod-shape" data-shape={shapeOf(version)} />
);

/**
 * A pod's density.
 * - `tile`: the image's tag, the name, and the state unless it is ready, as far as they fit its `size`, which it needs
 * - `card`: the name, and a line for the state
 * - `name`: an icon and the name
 * - `square`: an icon or the workload's letter, and the tag if it fits its `size`
 * - `dot`: an icon only if something is wrong
 */
export type PodLevel = "tile" | "card" | "name" | "square" | "dot";

interface PodProps extends ComponentProps<"button"> {
  readonly pod: PodView;
  readonly level: PodLevel;
  /** Its size in em, if the picture knows it. */
  readonly size?: Size | undefined;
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
  /** Follows the name of a `card` or a `name`, such as a `Version`. It replaces "old" or "new". */
  readonly badge?: ReactNode;
  /** Follows a card's state if it fits, such as the node or the namespace. */
  readonly detail?: ReactNode;
}

/** The widths of a card's border and padding, and of its icon (em). */
const CARD = { padding: 1, icon: 1 };

export const Restarts = ({ count }: { readonly count: number }): ReactNode => (
  <b className="pod-restarts" title={text.pod.restarts(count)}>
    <RotateCw strokeWidth={3} role="img" aria-label={text.pod.restartCount} />
    {count}
  </b>
);

function Retry({ pod, truth }: { readonly pod: PodView; readonly truth: boolean }): ReactNode {
  const backoff = nextBackoff(pod, truth);
  return (
    backoff && (
      <span className="pod-retry">
        {retryText(backoff)} <Countdown end={backoff.end} />
      </span>
    )
  );
}

/** Tells assistive technology what the pod does not show. The visible text is the rest of its name. */
const Unshown = ({ facts }: { readonly facts: readonly (string | false | undefined)[] }): ReactNode => {
  const label = facts.filter(Boolean).join(", ");
  return label && <i className="sr-only" role="img" aria-label={label} />;
};

type FaceProps = Pick<PodProps, "pod" | "level" | "size" | "isGone" | "badge" | "detail"> & {
  readonly truth: boolean;
  readonly sign: string;
  readonly isChanged: boolean;
  readonly isStateMarked: boolean;
};

function TileFace({ pod, level, size, truth, sign }: FaceProps & { readonly size: Size }): ReactNode {
  const [letter, showsNamespace] = [useWorkloadLetter(pod.workload), useShowsNamespaces()];
  const keepsSuffix = letter === "" && !isInSystemNamespace(pod);
  const isSquare = level === "square";
  const { rows, isTagLarge } = tileOf(pod, size, { truth, sign, isSquare, keepsSuffix, showsNamespace });
  const shown = new Map(rows.flat());
  const draw = ([kind, words]: TilePart): ReactNode => {
    if (kind === "icon" && !isFilled(pod, truth)) return <PodStateIcon look={lookOf(pod, truth)} />;
    if (kind === "icon") return pod.version ? <VersionShape version={pod.version} /> : <Box />;
    if (kind === "sign") return <WorkloadSign sign={words} />;
    if (kind === "restarts") return <Restarts count={pod.restarts} />;
    if (kind === "retry") return <Retry pod={pod} truth={truth} />;
    return (
      <span
        className={kind === "name" ? "podname" : `pod-${kind}`}
        style={kind === "word" ? condensing(words, size) : undefined}
        data-large={(kind === "tag" && isTagLarge) || undefined}
      >
        {words}
      </span>
    );
  };
  return (
    <>
      {rows.map((row, at) => (
        <span key={at} className="pod-row">
          {row.map((part) => (
            <Fragment key={part[0]}>{draw(part)} </Fragment>
          ))}
        </span>
      ))}
      {pod.revision === "new" && !pod.isRevisionInVersion && !shown.has("revision") && (
        <i className="pod-corner" />
      )}
      <Unshown
        facts={[
          shown.get("name") !== pod.shortName && pod.shortName,
          !shown.has("tag") && pod.version?.label,
          !shown.has("word") && podStatusLabel(pod, truth),
          pod.revision && text.revisions.long[pod.revision],
        ]}
      />
    </>
  );
}

function Face(props: FaceProps): ReactNode {
  const { pod, level, size, isGone, badge, detail, truth, sign, isChanged, isStateMarked } = props;
  const look = lookOf(pod, truth);
  const { restarts, readyContainers: count, revision } = pod;
  const isReady = look === "ready" && !isGone;
  const icon = isGone ? <Cross /> : <PodStateIcon look={look} />;
  const letter = isReady && sign && <WorkloadSign sign={sign} />;
  const width = (size?.w ?? Infinity) - CARD.padding;
  const wordings = isGone ? [text.pod.deleted] : podWordings(pod, truth);
  const word = wordings.find((one) => wordWidth(one) <= width) ?? wordings.at(-1) ?? "";
  const state = isGone ? word : podStatusLabel(pod, truth);
  const long = revision && text.revisions.long[revision];
  if (level === "square" || level === "dot")
    return (
      <>
        {level === "dot" ? isAbnormal(pod, truth) && icon : isReady ? letter : icon}
        {revision === "new" && !pod.isRevisionInVersion && <i className="pod-corner" />}
        <Unshown facts={[pod.shortName, pod.version?.label, state, long]} />
      </>
    );
  // The icon repeats the state, so it gives way to a long word.
  const hasIcon = size ? wordWidth(word) + CARD.icon <= width : isGone || look !== "crash";
  // It also gives way to the restart count, which would otherwise shorten the name.
  const iconBeforeName = !(isReady && restarts > 0 && isFilled(pod, truth)) && icon;
  return (
    <>
      <span className="pod-head">
        {level === "name" && (letter || iconBeforeName)}
        <Name className="podname" name={pod.shortName} />
        {restarts > 0 && !isGone && <Restarts count={restarts} />}
        {badge}
      </span>
      {level === "card" && (
        <span className="podword">
          {letter || (hasIcon && icon)}
          <span className="pod-notes">
            <Value isChanged={isStateMarked}>{word}</Value>{" "}
            {count && !isGone && look !== "believed" && <b>{`${count.ready}/${count.total}`}</b>}{" "}
            {!isGone && <Retry pod={pod} truth={truth} />}{" "}
            {!badge && revision && !isGone && <b className="revision">{text.revisions.short[revision]}</b>}{" "}
            {detail}{" "}
            {restarts > 0 && (look === "ready" || look === "not-ready") && !isGone && (
              <b className="text-bad">
                <Value isChanged={isChanged}>{text.pod.restarts(restarts)}</Value>
              </b>
            )}
          </span>
        </span>
      )}
      <Unshown facts={[level === "name" && state, long]} />
    </>
  );
}

/** Its accessible name is its content, and its description the tooltip. Children, such as an address, come below. */
export const Pod = memo(function Pod({
  pod,
  level,
  size,
  isGone = false,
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
  const change = isGone ? "gone" : podChange(isUnmarked ? undefined : before, pod, truth, !isApartFromNode);
  const isChanged = change === "changed";
  const face = {
    pod,
    isGone,
    badge,
    detail,
    truth,
    isChanged,
    sign: omitsLetter ? "" : letter,
    isStateMarked: isChanged && !isCauseMarked,
  };
  const hasOwnDescription = rest["aria-describedby"] ?? rest["aria-description"];
  return (
    <button
      type="button"
      className={clsx("pod", isSelected && "selected", className)}
      {...(isGone ? { disabled: true, "data-gone-pod": pod.uid } : podAttributes(pod, truth))}
      data-level={level}
      data-change={change}
      tabIndex={level === "dot" && !isAbnormal(pod, truth) ? -1 : undefined}
      {...rest}
    >
      {size && !isGone && (level === "tile" || level === "square") ? (
        <TileFace {...face} level={level} size={size} />
      ) : (
        <Face {...face} level={level === "tile" ? "card" : level} size={size} />
      )}
      {children}
      {!isGone && level !== "dot" && lookOf(pod, truth) === "ready" && <PodCpu pod={pod} />}
      {hasOwnDescription && !isGone && <Unshown facts={[podTitle(pod, truth)]} />}
    </button>
  );
});
