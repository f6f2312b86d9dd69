/** A card at its place: an object, a pod, or several of them. */
import { DropdownMenu } from "radix-ui";
import { memo, useId } from "react";
import type { ReactNode } from "react";
import type { ObjectNode } from "../../../../scene/objects/types";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { own } from "../../../../shared/data/own";
import { objectsMessages } from "../../../i18n/objects";
import { text } from "../../../i18n/text";
import { InlineIcon } from "../../core/components/component-icon";
import { entityMark, entityOfMark } from "../../core/navigation/entity-mark";
import { inspect, useNavigation } from "../../core/navigation/navigation";
import { Card, Value } from "../shared/kit/card";
import { Name } from "../shared/kit/text";
import { WorkloadSign } from "../shared/kit/workload-sign";
import { useLetterBesideName } from "../shared/workload-letters";
import { styleOf } from "./backdrop";
import type { PlacedCard } from "./board";
import { showsChips } from "./card-height";
import { cardLinesOf, fits, isLow, type CardLine } from "./card-lines";
import { cardText, headOf, linesOf } from "./card-text";
import type { StepCard } from "./changes";
import { Chips } from "./chips";
import { PodCard, Squares } from "./pods";
import { usePointing } from "./pointing";
import { useReleaseButton } from "./release/release-button";
import "../../core/components/menu.css";

export interface CardItem {
  readonly card: StepCard;
  readonly place: PlacedCard;
  /** Ids of the card's objects that are being narrated. */
  readonly lit: readonly string[];
  /** The replica count before the step, or before the narrated change. */
  readonly countBefore: number | undefined;
  /** Describes the card's edges for screen readers. */
  readonly description: string;
}

export interface CardProps extends CardItem {
  readonly describedBy: string;
  /** The labels or the selector. */
  readonly children: ReactNode;
}

const SHORT_KINDS: Readonly<Record<string, string>> = {
  PersistentVolume: "PV",
  PersistentVolumeClaim: "PVC",
  HorizontalPodAutoscaler: "HPA",
  PodDisruptionBudget: "PDB",
};

const NARROW_KINDS: Readonly<Record<string, string>> = { ReplicaSet: "RS", ServiceAccount: "SA" };

function Lines({ card, place: { w }, countBefore }: CardItem): ReactNode {
  const earlier = card.was && cardLinesOf(card.was, w);
  const isChanged = (line: CardLine): boolean => earlier?.some((one) => deepEqual(one, line)) === false;
  return cardLinesOf(card, w).map((line, index) => {
    const { start = "", strong, end = "", kind } = line;
    const isScaled = kind === "count" && countBefore !== undefined && String(countBefore) !== strong;
    const from = isScaled && fits(`${start}${countBefore} → ${strong}${end}`, w) && `${countBefore} → `;
    const isEndChanged = earlier?.some((one) => one.kind === "count" && one.end !== line.end) === true;
    return (
      <span key={index} className="object-line" data-line={kind}>
        {kind === "count" ? (
          <>
            {start}
            <Value isChanged={isScaled}>
              {from}
              <b>{strong}</b>
            </Value>
            <Value isChanged={isEndChanged}>{end}</Value>
          </>
        ) : (
          <Value isChanged={isChanged(line)}>
            {start}
            {strong && <b>{strong}</b>}
            {end}
          </Value>
        )}
      </span>
    );
  });
}

function Head({ card, place: { w } }: CardItem): ReactNode {
  const entity = entityOfMark(card.mark);
  const letter = useLetterBesideName(entity?.kind === "workload" ? entity.id : "");
  const textOf = (one: StepCard): string => {
    if (one.summary?.key === "release") return headOf(one);
    const whole = one.note === "old" || one.note === "new" ? headOf(one) : one.kind;
    const kind =
      own(SHORT_KINDS, one.kind) ?? (fits(whole, w) ? one.kind : (own(NARROW_KINDS, one.kind) ?? one.kind));
    if (isLow(one)) return [kind, ...linesOf(one)].join(" · ");
    const omitsNote = one.note === "ending" || (one.note === "yours" && !fits(headOf({ ...one, kind }), w));
    return headOf({ ...one, kind, note: omitsNote ? undefined : one.note });
  };
  const icon = card.kind === "HorizontalPodAutoscaler" ? "autoscaler" : card.kind.toLowerCase();
  return (
    <>
      <small>
        {!card.note && card.role !== "binding" && fits(`MM${textOf(card)}`, w) && <InlineIcon name={icon} />}
        <Value isChanged={card.was !== undefined && textOf(card.was) !== textOf(card)}>{textOf(card)}</Value>
      </small>
      <b className="object-title">
        <Name name={card.shortName || "{}"} />
        {letter && <WorkloadSign sign={letter} />}
      </b>
    </>
  );
}

function ObjectCard(props: CardProps): ReactNode {
  const { card, lit, describedBy, children } = props;
  const { change, missing, note } = card;
  const isSelected = useNavigation(
    ({ selected }) => selected !== null && entityMark(selected.kind, selected.id) === card.mark,
  );
  const pointing = usePointing(card.targets, isSelected);
  const label = cardText(card).join(", ");
  const existing = {
    "data-entity": card.mark || undefined,
    "data-object": `${card.kind}/${card.name}`,
    "data-missing": missing?.key,
    "data-refused": card.refused && true,
    "data-lit": lit.length > 0 || undefined,
    "aria-label": label,
    isFailing:
      Boolean(card.refused ?? card.exhausted ?? card.linkReason) ||
      (missing !== undefined && missing.key !== "optional"),
    ...pointing,
  };
  const gone = { disabled: true, "aria-label": `${card.kind} ${card.name}: ${text.pod.deleted}` };
  return (
    <Card
      as="button"
      surface="inset"
      className="object"
      change={change}
      isSelected={isSelected}
      isInactive={note === "ending" || missing !== undefined}
      title={label}
      aria-describedby={describedBy}
      aria-disabled={card.mark === "" || undefined}
      {...(change === "gone" ? gone : existing)}
    >
      <Head {...props} />
      <Lines {...props} />
      {children}
    </Card>
  );
}

/** Stands for the Secrets of a Helm release, and opens its picture. */
function ReleaseCard(props: CardProps): ReactNode {
  const { card, describedBy } = props;
  const button = useReleaseButton(`${card.area}/${card.name}`, "open");
  return (
    <Card
      as="button"
      surface="inset"
      className="object"
      change={card.change}
      title={objectsMessages().release.open}
      aria-label={cardText(card).join(", ")}
      aria-describedby={describedBy}
      data-object={`Release/${card.name}`}
      data-control="release"
      data-folded="release"
      {...button}
    >
      <Head {...props} />
      <Lines {...props} />
    </Card>
  );
}

function Pile({ card, members, lit }: CardItem & { readonly members: readonly ObjectNode[] }): ReactNode {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Card
          as="button"
          surface="inset"
          className="object"
          data-folded="pile"
          data-lit={lit.length > 0 || undefined}
        >
          <small>{headOf(card)}</small>
        </Card>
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

export const PlacedObject = memo(function PlacedObject(item: CardItem): ReactNode {
  const { card, place, description } = item;
  const describedBy = useId();
  const Content = card.folded
    ? Squares
    : card.role === "pod" && !card.missing
      ? PodCard
      : card.summary?.key === "release"
        ? ReleaseCard
        : ObjectCard;
  return (
    <div className="object-place" style={styleOf(place)}>
      {card.folded?.as === "pile" ? (
        <Pile {...item} members={card.folded.members} />
      ) : (
        <Content {...item} describedBy={describedBy}>
          {showsChips(card, place.density) && <Chips card={card} width={place.w} />}
        </Content>
      )}
      <span id={describedBy} hidden>
        {description}
      </span>
    </div>
  );
}, deepEqual);
