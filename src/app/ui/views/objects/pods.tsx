/** A pod's card, and the squares of an owner with many pods. */
import { memo } from "react";
import type { ComponentProps, ReactNode } from "react";
import { objectsMessages } from "../../../i18n/objects";
import { text } from "../../../i18n/text";
import { entityOfMark } from "../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { Card, Value } from "../shared/kit/card";
import { useSceneBefore } from "../shared/kit/changes";
import { Pod, Version } from "../shared/kit/pod";
import { Name } from "../shared/kit/text";
import { headOf } from "./card-text";
import type { CardProps } from "./object-card";
import { useIsTarget, useTargets } from "./pointing";

export function PodCard({ card, place, lit, describedBy, children }: CardProps): ReactNode {
  // A second card of the same pod has another id, but the same mark.
  const uid = entityOfMark(card.mark)?.id ?? card.id;
  const current = useCluster((state) => sceneOf(state)?.pods[uid]);
  const earlier = useSceneBefore()?.pods[uid];
  const isTarget = useIsTarget(card.id);
  const pod = current ?? earlier;
  // The graph can be a moment behind the scene.
  if (!pod)
    return (
      <Card className="object" isInactive>
        <Name name={card.shortName} />
      </Card>
    );
  const { revision } = pod;
  const isUnowned = card.note === "unowned";
  const [address] = card.addresses ?? [];
  const detail = isUnowned ? objectsMessages().notes.unowned : pod.node;
  const isReleased = isUnowned && card.was !== undefined && card.was.note !== "unowned";
  return (
    <Pod
      pod={pod}
      level={place.density === "full" ? "card" : "name"}
      isGone={!current}
      isApartFromNode
      {...(isUnowned && current && place.density !== "full" && { "aria-description": detail })}
      badge={
        current &&
        revision && <Version version={text.revisions.short[revision]} isCurrent={revision === "new"} />
      }
      detail={
        address && !isUnowned ? (
          <b className="text-ink" data-ip={current && address}>
            {current ? address : <s>{address}</s>}
          </b>
        ) : (
          current && detail && <Value isChanged={isReleased}>· {detail}</Value>
        )
      }
      data-lit={lit.length > 0 || undefined}
      data-targeted={isTarget || undefined}
      aria-describedby={describedBy}
    >
      {children}
    </Pod>
  );
}

const Square = memo(function Square({
  uid,
  ...rest
}: ComponentProps<"button"> & { readonly uid: string }): ReactNode {
  const pod = useCluster((state) => sceneOf(state)?.pods[uid]);
  return pod ? <Pod pod={pod} level="square" isApartFromNode {...rest} /> : <i />;
});

/** A group of pod squares with a single tab stop. Arrow keys move between them. */
export function Squares({ card, lit, describedBy, children }: CardProps): ReactNode {
  const targets = new Set(useTargets());
  const { count = 0, members = [] } = card.folded ?? {};
  return (
    <Card
      as="fieldset"
      surface="inset"
      className="object"
      data-folded="squares"
      data-targeted={targets.has(card.id) || undefined}
      aria-label={headOf(card)}
      aria-describedby={describedBy}
    >
      <small>
        <Value isChanged={card.was !== undefined && card.was.folded?.count !== count}>{headOf(card)}</Value>
      </small>
      {children}
      <div className="object-squares">
        {members.map(({ id }, at) => (
          <Square
            key={id}
            uid={id}
            data-lit={lit.includes(id) || undefined}
            data-targeted={targets.has(id) || undefined}
            tabIndex={at === 0 ? 0 : -1}
          />
        ))}
      </div>
      {count > members.length && <small>{objectsMessages().more(count - members.length)}</small>}
    </Card>
  );
}
