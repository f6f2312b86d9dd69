/** A card as a node of React Flow. */
import { Handle, Position } from "@xyflow/react";
import type { Node, NodeProps } from "@xyflow/react";
import { clsx } from "clsx";
import { DropdownMenu } from "radix-ui";
import { memo, useId } from "react";
import type { ReactNode } from "react";
import type { Card, ObjectNode } from "../../../../scene/objects/types";
import { own } from "../../../../shared/data/own";
import { InlineIcon } from "../../core/components/component-icon";
import { entityMark } from "../../core/navigation/entity-mark";
import { inspect, useNavigation } from "../../core/navigation/navigation";
import { aroundCount, cardText, headOf, linesOf } from "./card-text";
import { ObjectName } from "./object-name";
import { PodButton, Squares } from "./pods";

export type CardNode = Node<{
  readonly card: Card;
  readonly isCompact: boolean;
  /** Ids of the card's objects that are being narrated. */
  readonly lit: readonly string[];
  /** Replica count before the narrated change. */
  readonly before: number | undefined;
  /** Describes the card's edges for screen readers. */
  readonly description: string;
}>;

type CardProps = CardNode["data"] & { readonly describedBy: string };

const SHORT_KINDS: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: "PVC",
  HorizontalPodAutoscaler: "HPA",
  PodDisruptionBudget: "PDB",
};

function Lines({ card, before }: Pick<CardNode["data"], "card" | "before">): ReactNode {
  const { summary } = card;
  if (!summary || !("want" in summary))
    return linesOf(card).map((line) => (
      <span key={line} className="object-line">
        {line}
      </span>
    ));
  const [first, last] = aroundCount(summary);
  return (
    <span className="object-count" data-summary={summary.key}>
      <span>{first}</span>
      {before !== undefined && before !== summary.want && <i>{before} →</i>}
      <b>{summary.want}</b>
      <span>{last}</span>
    </span>
  );
}

function ObjectCard({ card, lit, before, describedBy }: CardProps): ReactNode {
  const isSelected = useNavigation(
    ({ selected }) => selected !== null && entityMark(selected.kind, selected.id) === card.mark,
  );
  const label = cardText(card).join(", ");
  const kind = own(SHORT_KINDS, card.kind) ?? card.kind;
  // A claim's card has the same height as its pod's.
  const isLow = card.role === "claim" && !card.missing;
  return (
    <button
      type="button"
      className={clsx("object", isSelected && "selected")}
      data-entity={card.mark || undefined}
      data-object={`${card.kind}/${card.name}`}
      data-note={card.note}
      data-missing={card.missing?.key}
      data-lit={lit.length > 0 || undefined}
      title={label}
      aria-label={label}
      aria-describedby={describedBy}
      aria-disabled={card.missing && true}
    >
      <span className="object-kind">
        {!card.note && (
          <InlineIcon
            name={card.kind === "HorizontalPodAutoscaler" ? "autoscaler" : card.kind.toLowerCase()}
          />
        )}
        {isLow && card.note !== "ending" ? [kind, ...linesOf(card)].join(" · ") : headOf({ ...card, kind })}
      </span>
      <ObjectName name={card.shortName || "{}"} />
      {!isLow && <Lines card={card} before={before} />}
    </button>
  );
}

function Pile({
  card,
  members,
  lit,
}: CardNode["data"] & { readonly members: readonly ObjectNode[] }): ReactNode {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className="object" data-folded="pile" data-lit={lit.length > 0 || undefined}>
        <span className="object-kind">{headOf(card)}</span>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="menu" align="start" collisionPadding={8}>
          {members.map((one) => (
            <DropdownMenu.Item
              key={one.id}
              className="menu-item"
              onSelect={() => inspect({ kind: "object", id: one.subject })}
            >
              {one.name}
              <small>{linesOf(one)}</small>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

function Content(data: CardProps): ReactNode {
  const { card, isCompact, lit, describedBy } = data;
  if (card.folded?.as === "pile") return <Pile {...data} members={card.folded.members} />;
  if (card.folded) return <Squares {...data} members={card.folded.members} />;
  if (card.role !== "pod" || card.missing) return <ObjectCard {...data} />;
  const level = isCompact ? "name" : "card";
  return (
    <PodButton
      labels={card.labels}
      uid={card.id}
      name={card.shortName}
      level={level}
      isLit={lit.length > 0}
      describedBy={describedBy}
    />
  );
}

export const NODE_TYPES = {
  card: memo(function CardNode({ data }: NodeProps<CardNode>): ReactNode {
    const describedBy = useId();
    return (
      <>
        <Content {...data} describedBy={describedBy} />
        <span id={describedBy} hidden>
          {data.description}
        </span>
        <Handle id={Position.Left} type="source" position={Position.Left} isConnectable={false} />
        <Handle id={Position.Right} type="source" position={Position.Right} isConnectable={false} />
      </>
    );
  }),
};
