/** Shows the selection's card, until the user acts: the map then has a story to show. */
import type { ReactNode } from "react";
import { lazyExtra } from "../../core/components/lazy-extra";
import { entityMark } from "../../core/navigation/entity-mark";
import { hasLayer } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { isRestored } from "../../core/session/moment-view";
import { useHasActedOn, viewOf } from "./selection-bar";

/** The inspector has the actions itself, and the others need the map. */
const HIDDEN_BY = ["inspector", "create", "cutting"] as const;

const FloatingCard = lazyExtra(async () => (await import("./floating-card")).FloatingCard);

export function SelectionCard(): ReactNode {
  const selected = useNavigation((state) => state.selected);
  const isHidden = useNavigation((state) => HIDDEN_BY.some((name) => hasLayer(state, name)));
  const exists = useCluster((state) => viewOf(state, selected)) !== undefined;
  const hasActed = useHasActedOn(selected);
  if (!selected || !exists || isHidden || hasActed || isRestored(selected)) return null;
  return <FloatingCard key={entityMark(selected.kind, selected.id)} entity={selected} />;
}
