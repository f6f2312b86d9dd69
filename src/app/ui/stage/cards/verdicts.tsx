/** Shows on each worker's card why the scheduler rejected that node for the selected or explained pod. */
import type { CSSProperties, ReactNode } from "react";
import { verdictText } from "../../../i18n/placement";
import { Cross } from "../../components/glyphs";
import { useRejection, VerdictLoader } from "../../store/verdicts";
import type { StageLayout } from "../layout/layout";

interface VerdictNoteProps {
  readonly host: string;
  readonly style?: CSSProperties;
}

export function VerdictNote({ host, style }: VerdictNoteProps): ReactNode {
  const verdict = useRejection(host);
  return (
    verdict && (
      <div className="rejection" data-rejection={host} style={style} title={verdict.reason}>
        <Cross />
        <span className="sr-only">{host}: </span>
        <span>{verdictText(verdict)}</span>
      </div>
    )
  );
}

/** The notes are drawn above the wires, and so outside the cards. */
export function VerdictNotes({ layout }: { readonly layout: StageLayout }): ReactNode {
  return (
    <>
      <VerdictLoader />
      {layout.workers.map((id) => {
        const [card, plan] = [layout.hosts.get(id), layout.plans.get(id)];
        if (!card || !plan) return null;
        const top = card.y + (plan.verdictY ?? card.h - 12);
        return <VerdictNote key={id} host={id} style={{ left: card.x + 2, top, width: card.w - 4 }} />;
      })}
    </>
  );
}
