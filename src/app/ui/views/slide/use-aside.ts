import { dockTabOf, hasLayer } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";

type Aside = "inspector" | "terminal" | "wide-terminal" | "both";

/** The teacher's panels that take the code panel's place on the projector. `aside.css` places them. */
export function useAside(): Aside | undefined {
  const hasInspector = useNavigation((state) => hasLayer(state, "inspector"));
  const hasTerminal = useNavigation((state) => dockTabOf(state) === "kubectl");
  const isWide = useUi(({ isOutputWide, editing }) => isOutputWide && !editing);
  if (hasInspector) return hasTerminal ? "both" : "inspector";
  return hasTerminal ? (isWide ? "wide-terminal" : "terminal") : undefined;
}
