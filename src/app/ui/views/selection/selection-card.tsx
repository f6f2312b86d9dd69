/** The selection's description and actions. The card takes the caption's place, so it covers no machine. */
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { CloseButton } from "../../core/components/button";
import { keepFocusOnStage } from "../../core/hooks/focus";
import { useCluster } from "../../core/scene/cluster-store";
import { select, useNavigation } from "../../core/navigation/navigation";
import { hasLayer } from "../../core/navigation/layers";
import { useCardPhase } from "./card-phase";
import { Actions, viewOf } from "./selection-bar";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

/** The inspector has the actions itself, and the others need the map and its caption. */
const HIDDEN_BY = ["inspector", "create", "cutting"] as const;

export function SelectionCard(): ReactNode {
  const selected = useNavigation((state) =>
    HIDDEN_BY.some((name) => hasLayer(state, name)) ? null : state.selected,
  );
  const exists = useCluster((state) => viewOf(state, selected)) !== undefined;
  const { phase } = useCardPhase();
  if (!selected || !exists || phase === "dismissed") return null;
  return (
    <section
      ref={keepFocusOnStage}
      className="selection-card"
      {...OMIT_FROM_PICTURES}
      aria-label={text.selection.label}
      data-brief={phase === "brief" || undefined}
    >
      <Actions entity={selected} />
      <CloseButton small label={text.selection.deselect} onClick={() => select(null)} />
    </section>
  );
}
