/** Shows on each worker's card why the scheduler rejected that node for the explained pod. */
import type { ReactNode } from "react";
import { useUi } from "../../store/ui-store";
import type { Verdict } from "../../../worker/protocol/protocol";
import type { StageLayout } from "../layout/layout";

const NONE: readonly Verdict[] = [];

export function VerdictNotes({ layout }: { readonly layout: StageLayout }): ReactNode {
  const verdicts = useUi((state) => state.explained?.verdicts ?? NONE);
  return verdicts.map(({ node, reason }) => {
    const card = layout.hosts.get(node);
    if (!card || reason === "" || layout.masters.includes(node)) return null;
    const style = { left: card.x, top: card.y + card.h, width: card.w };
    return (
      <div key={node} className="verdict" style={style} aria-hidden>
        <span>{reason}</span>
      </div>
    );
  });
}
