/** The switch between the diagrams, with Fit and Export. */
import { ChevronDown, ChevronUp, Scan } from "lucide-react";
import type { ReactNode } from "react";
import { VIEWS } from "../../../../shared/contracts/views";
import { text } from "../../../i18n/text";
import { labelWithKey } from "../../core/actions/keys";
import { Button } from "../../core/components/button";
import { MenuButton } from "../../core/components/menu-button";
import { keepFocusOnStage } from "../../core/hooks/focus";
import { useMedia } from "../../core/hooks/use-media";
import { useCluster } from "../../core/scene/cluster-store";
import { recentre, useUi } from "../../core/settings/ui-store";
import { ExportButton } from "./export-button";
import { DIAGRAMS, preloadDiagram } from "../../views/current-view/current-view";
import { showDiagram, useNavigation } from "../../core/navigation/navigation";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

export function FitButton(): ReactNode {
  const isMap = useNavigation(({ diagram }) => diagram.view === "machines");
  return (
    useUi((state) => state.ownsCamera) &&
    isMap && (
      <Button
        ref={keepFocusOnStage}
        data-action="centre"
        title={labelWithKey(text.stage.centre, "centre")}
        onClick={recentre}
      >
        <Scan size="1em" aria-hidden />
        {text.top.fit}
      </Button>
    )
  );
}

/** The tabs as a menu. */
export function ViewMenu({ side = "top" }: { readonly side?: "top" | "bottom" }): ReactNode {
  const Chevron = side === "top" ? ChevronUp : ChevronDown;
  const shown = useNavigation(({ diagram }) => diagram.view);
  const options = VIEWS.map((value) => ({ value, label: DIAGRAMS[value].label() }));
  const trigger = (
    <Button data-menu="views" title={text.top.view}>
      {DIAGRAMS[shown].label()}
      <Chevron size="1em" aria-hidden />
    </Button>
  );
  return (
    <MenuButton trigger={trigger} side={side}>
      {({ Choice }) => <Choice value={shown} options={options} onChoose={showDiagram} />}
    </MenuButton>
  );
}

interface ViewBarProps {
  /** For layouts without the Share menu. */
  readonly withExport: boolean;
}

export function ViewBar({ withExport }: ViewBarProps): ReactNode {
  const shown = useNavigation(({ diagram }) => diagram.view);
  return (
    <nav className="view-bar" {...OMIT_FROM_PICTURES} aria-label={text.top.view}>
      {VIEWS.map((view) => (
        <Button
          key={view}
          title={labelWithKey(DIAGRAMS[view].label(), `view-${view}`)}
          aria-pressed={view === shown}
          onPointerEnter={() => preloadDiagram(view)}
          onFocus={() => preloadDiagram(view)}
          onClick={() => showDiagram(view)}
        >
          {DIAGRAMS[view].label()}
        </Button>
      ))}
      {withExport && <ExportButton />}
    </nav>
  );
}

/** The tabs of the top bar, or their menu where they do not fit. A twin's badge needs room too. */
export function ViewSwitch({ small, withExport }: ViewBarProps & { readonly small: boolean }): ReactNode {
  const isTwin = useCluster((state) => state.twin !== null);
  const isFolded = useMedia(`(width < ${small ? 780 : isTwin ? 1340 : 1000}px)`);
  if (!isFolded) return <ViewBar withExport={withExport} />;
  return (
    <>
      <ViewMenu side="bottom" />
      {withExport && <ExportButton />}
    </>
  );
}
