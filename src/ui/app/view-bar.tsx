/** The switch between the three views, and Export. */
import { Download } from "lucide-react";
import { lazy } from "react";
import type { ReactNode } from "react";
import { VIEWS } from "../../shared/contracts/views";
import { labelWithKey } from "../actions/keys";
import { showView } from "../actions/view-actions";
import { Button } from "../components/button";
import { MenuButton, MenuLoading } from "../components/menu";
import { LazyBoundary } from "../components/lazy-boundary";
import { text } from "../../i18n/text";
import { useUi } from "../store/ui-store";
import { useViewState } from "../store/view";
import { onPartError } from "./part-error";

export const ExportItems = lazy(() =>
  import("../persistence/export-items").then((m) => ({ default: m.ExportItems })),
);

export function ExportMenu(): ReactNode {
  const trigger = (
    <Button icon className="export" label={text.top.export}>
      <Download size="1.1em" />
    </Button>
  );
  return (
    <MenuButton trigger={trigger} align="end">
      <LazyBoundary failed={onPartError} fallback={<MenuLoading />}>
        <ExportItems />
      </LazyBoundary>
    </MenuButton>
  );
}

/** `withExport` is for layouts without the Share menu. */
export function ViewBar({ withExport }: { readonly withExport: boolean }): ReactNode {
  const shown = useViewState((state) => state.view);
  const inspecting = useUi((state) => state.inspecting);
  const isCovered = useUi(({ wondering, comparing }) => wondering || comparing !== null);
  if (isCovered) return null;
  return (
    <nav className="view-bar" aria-label={text.top.view} data-inspecting={inspecting}>
      {VIEWS.map((view) => (
        <Button
          key={view}
          title={labelWithKey(text.top.views[view], `view-${view}`)}
          aria-pressed={view === shown}
          onClick={() => showView(view)}
        >
          {text.top.views[view]}
        </Button>
      ))}
      {withExport && <ExportMenu />}
    </nav>
  );
}
