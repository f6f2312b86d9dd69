/** Draws a pod's labels, or an object's selector. */
import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { objectsMessages } from "../../../i18n/objects";
import type { StepCard } from "./changes";
import { allowsNoPod, CHIP, chipListsOf, chipRowsOf, EM, type ChipList, type FittedChip } from "./chip-rows";

interface ChipsProps {
  readonly card: StepCard;
  readonly width: number;
}

type LabelChipProps = FittedChip & Pick<ChipList, "kind"> & Pick<ChipsProps, "card">;

function LabelChip({ chip, lines, kind, card }: LabelChipProps): ReactNode {
  const earlier = card.was && chipListsOf(card.was).flatMap((list) => (list.kind === kind ? list.chips : []));
  return (
    <code
      className="object-chip"
      data-selector={kind === "selector" ? chip.text : undefined}
      data-allowed={kind === "allowed" ? chip.text : undefined}
      data-pod-label={kind === "labels" ? chip.text : undefined}
      data-matches={chip.matches}
      data-unmet={chip.unmet}
      data-changed-value={earlier?.every(({ text }) => text !== chip.text) || undefined}
      title={chip.text}
    >
      {chip.matches && <Check size={`${CHIP.check / EM}em`} strokeWidth={3.5} aria-hidden />}
      {chip.unmet && kind !== "allowed" && <X size={`${CHIP.check / EM}em`} strokeWidth={3.5} aria-hidden />}
      {lines.join("\n")}
    </code>
  );
}

function Rows({ list, card, width }: ChipsProps & { readonly list: ChipList }): ReactNode {
  if (list.kind === "selector" && list.chips.length === 0)
    return <span className="object-chips">{objectsMessages().selectsAll}</span>;
  const { rows, omitted } = chipRowsOf(list, width);
  const lines = rows.map((row, index) => (
    <span key={index} className="object-chips own-surface">
      {index === 0 && list.verb}
      {row.map((one, at) => (
        <LabelChip key={at} {...one} kind={list.kind} card={card} />
      ))}
      {index === rows.length - 1 && omitted.length > 0 && (
        <code title={omitted.map(({ text }) => text).join("\n")}>+{omitted.length}</code>
      )}
    </span>
  ));
  return (
    <>
      {lines}
      {allowsNoPod(list) && (
        <span className="object-chips font-semibold text-bad">{objectsMessages().matchesNoPod}</span>
      )}
    </>
  );
}

export const Chips = (props: ChipsProps): ReactNode =>
  chipListsOf(props.card).map((list, at) => <Rows key={at} {...props} list={list} />);
