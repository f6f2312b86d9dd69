/** The switch between the diagrams, and Export. */
import type { ReactNode } from "react";
import { VIEWS } from "../../../shared/contracts/views";
import { text } from "../../i18n/text";
import { labelWithKey } from "../actions/keys";
import { Button } from "../components/button";
import { ExportMenu } from "./export-menu";
import { DIAGRAMS } from "./views";
import { showDiagram, useIsOpen, useNavigation } from "../store/navigation";

/** `withExport` is for layouts without the Share menu. */
export function ViewBar({ withExport }: { readonly withExport: boolean }): ReactNode {
  const shown = useNavigation(({ diagram }) => diagram.view);
  const inspecting = useIsOpen("inspector");
  return (
    <nav className="view-bar" aria-label={text.top.view} data-inspecting={inspecting}>
      {VIEWS.map((view) => (
        <Button
          key={view}
          title={labelWithKey(DIAGRAMS[view].label(), `view-${view}`)}
          aria-pressed={view === shown}
          onClick={() => showDiagram(view)}
        >
          {DIAGRAMS[view].label()}
        </Button>
      ))}
      {withExport && <ExportMenu />}
    </nav>
  );
}
