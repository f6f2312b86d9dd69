/** Draws a pod's labels, or an object's selector. */
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { objectsMessages } from "../../../i18n/objects";
import type { StepCard } from "./changes";
import { CHIP, chipRowsOf, EM, type FittedChip } from "./chip-rows";

function LabelChip({ chip, lines, card }: FittedChip & { readonly card: StepCard }): ReactNode {
  const isTerm = card.selector !== undefined;
  const earlier = card.was && (card.was.selector ?? card.was.labels ?? []);
  return (
    <code
      className="object-chip"
      data-selector={isTerm ? chip.text : undefined}
      data-pod-label={isTerm ? undefined : chip.text}
      data-matches={chip.matches}
      data-changed-value={earlier?.every(({ text }) => text !== chip.text) || undefined}
      title={chip.text}
    >
      {chip.matches && <Check size={`${CHIP.check / EM}em`} strokeWidth={3.5} aria-hidden />}
      {lines.join("\n")}
    </code>
  );
}

export function Chips({ card, width }: { readonly card: StepCard; readonly width: number }): ReactNode {
  const words = objectsMessages();
  if (card.selector?.length === 0) return <span className="object-chips">{words.selectsAll}</span>;
  const { rows, omitted } = chipRowsOf(card, width);
  const isTerm = card.selector !== undefined;
  return rows.map((row, index) => (
    <span key={index} className="object-chips">
      {isTerm && index === 0 && words.edges.selects}
      {row.map((one, at) => (
        <LabelChip key={at} {...one} card={card} />
      ))}
      {index === rows.length - 1 && omitted.length > 0 && (
        <code title={omitted.map(({ text }) => text).join("\n")}>+{omitted.length}</code>
      )}
    </span>
  ));
}
