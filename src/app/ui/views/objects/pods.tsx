/** Draws pods as in the machines view: the outline shows the reported state, and the fill the actual state. */
import { clsx } from "clsx";
import { memo } from "react";
import type { ReactNode } from "react";
import type { Card, ObjectNode } from "../../../../scene/objects/types";
import { PodStateIcon } from "../../core/components/glyphs";
import { objectsMessages } from "../../../i18n/objects";
import type { PodView } from "../../../worker/protocol/protocol";
import { podTitle, podStatusLabel } from "../shared/kit/pod-state";
import { fillOf, isGhost, lookOf } from "../shared/kit/pod-state";
import { useSelected, useTruth } from "../shared/use-scene";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityMark, entityOfMark } from "../../core/navigation/entity-mark";
import { headOf } from "./card-text";
import { CARD_INSET } from "./chip-rows";
import { ObjectName } from "./object-name";
import { useIsTarget, useTargets } from "./pointing";

/** The average character width in the status line, and the width of its icon. */
const STATUS = { char: 8, icon: 16 };

/** Unlike a pod on the map, a card has room for the reason that kubectl prints for a failed pull. */
const statusOf = (pod: PodView, truth: boolean): string =>
  pod.word === "no-image" && !isGhost(pod, truth) ? pod.status : podStatusLabel(pod, truth);

interface PodProps {
  readonly uid: string;
  readonly name: string;
  readonly level: "card" | "name" | "square";
  readonly width?: number;
  readonly isUnowned?: boolean;
  readonly isTarget: boolean;
  readonly isLit: boolean;
  readonly isTabStop?: boolean;
  readonly describedBy?: string;
  readonly children?: ReactNode;
}

const PodButton = memo(function PodButton(props: PodProps): ReactNode {
  const { uid, name, level, isUnowned, isTarget, isLit, isTabStop = true, describedBy, children } = props;
  const pod = useCluster((state) => sceneOf(state)?.pods[uid]);
  const truth = useTruth();
  const selected = useSelected("pod", uid);
  const look = pod ? lookOf(pod, truth) : "terminating";
  const title = pod ? podTitle(pod, truth) : name;
  const word = pod && (look === "terminating" ? objectsMessages().notes.ending : statusOf(pod, truth));
  const place = isUnowned ? objectsMessages().notes.unowned : pod?.node;
  const status = [word, place].filter(Boolean).join(" · ");
  // The tooltip has the node if the line does not.
  const fits = status.length * STATUS.char + STATUS.icon <= (props.width ?? Infinity) - CARD_INSET;
  return (
    <button
      type="button"
      className={clsx("pod", level !== "square" && "object", selected && "selected")}
      data-entity={entityMark("pod", uid)}
      data-pod={pod && `${pod.namespace}/${pod.name}`}
      data-believed={pod?.status}
      data-actual={pod?.actual}
      data-level={level}
      data-look={pod?.look ?? look}
      data-fill={pod && fillOf(pod, truth)}
      data-ghost={(pod && isGhost(pod, truth)) || undefined}
      data-lit={isLit || undefined}
      data-targeted={isTarget || undefined}
      tabIndex={isTabStop ? 0 : -1}
      title={title}
      aria-label={isUnowned ? `${title}, ${place}` : title}
      aria-describedby={describedBy}
    >
      {level === "square" && look !== "ready" && <PodStateIcon look={look} size={12} />}
      {level !== "square" && (
        <span className="object-title">
          {level === "name" && <PodStateIcon look={look} size={12} />}
          <ObjectName name={name} />
        </span>
      )}
      {level === "card" && pod && (
        <span className="object-line">
          <PodStateIcon look={look} size={12} /> {fits ? status : word}
        </span>
      )}
      {children}
    </button>
  );
});

type PodCardProps = Pick<PodProps, "level" | "width" | "isLit" | "describedBy" | "children"> & {
  readonly card: Card;
};

export function PodCard({ card, ...props }: PodCardProps): ReactNode {
  const isTarget = useIsTarget(card.id);
  // A second card of the same pod has another id, but the same mark.
  const uid = entityOfMark(card.mark)?.id ?? card.id;
  return (
    <PodButton
      {...props}
      uid={uid}
      name={card.shortName}
      isUnowned={card.note === "unowned"}
      isTarget={isTarget}
    />
  );
}

interface SquaresProps {
  readonly card: Card;
  readonly members: readonly ObjectNode[];
  readonly lit: readonly string[];
  readonly describedBy: string;
  readonly children: ReactNode;
}

/** A group of pod squares with a single tab stop. Arrow keys move between them. */
export function Squares({ card, members, lit, describedBy, children }: SquaresProps): ReactNode {
  const targets = new Set(useTargets());
  const more = (card.folded?.count ?? 0) - members.length;
  return (
    <fieldset
      className="object"
      data-folded="squares"
      data-targeted={targets.has(card.id) || undefined}
      aria-label={headOf(card)}
      aria-describedby={describedBy}
    >
      <span className="object-kind">{headOf(card)}</span>
      {children}
      <div className="object-squares">
        {members.map(({ id, name }, at) => (
          <PodButton
            key={id}
            uid={id}
            name={name}
            level="square"
            isLit={lit.includes(id)}
            isTarget={targets.has(id)}
            isTabStop={at === 0}
          />
        ))}
      </div>
      {more > 0 && <span className="object-kind">{objectsMessages().more(more)}</span>}
    </fieldset>
  );
}
