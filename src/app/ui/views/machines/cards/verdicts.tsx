/** Shows on each worker's card why the scheduler rejected that node for the selected or explained pod. */
import type { CSSProperties, ReactNode } from "react";
import { verdictText } from "../../../../i18n/placement";
import { Cross } from "../../../core/components/glyphs";
import { useRejection } from "../../shared/verdicts";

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
