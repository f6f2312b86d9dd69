/** The switch between the diagrams, with Fit and Export. */
import { ChevronUp, Scan } from "lucide-react";
import type { ReactNode } from "react";
import { VIEWS } from "../../../../shared/contracts/views";
import { text } from "../../../i18n/text";
import { labelWithKey } from "../../core/actions/keys";
import { Button } from "../../core/components/button";
import { MenuButton } from "../../core/components/menu-button";
import { keepFocusOnStage } from "../../core/hooks/focus";
import { recentre, useUi } from "../../core/settings/ui-store";
import { ExportButton } from "./export-button";
import { DIAGRAMS, preloadDiagram } from "../../views/current-view/current-view";
import { showDiagram, useNavigation } from "../../core/navigation/navigation";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

function FitButton(): ReactNode {
  const isMap = useNavigation(({ diagram }) => diagram.view === "machines");
  return (
    useUi((state) => state.ownsCamera) &&
    isMap && (
      <Button
        ref={keepFocusOnStage}
        className="fit phone:hidden"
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

/** The tabs while presenting, as a menu of the bottom bar. */
export function ViewMenu(): ReactNode {
  const shown = useNavigation(({ diagram }) => diagram.view);
  const options = VIEWS.map((value) => ({ value, label: DIAGRAMS[value].label() }));
  const trigger = (
    <Button data-menu="views" title={text.top.view}>
      {DIAGRAMS[shown].label()}
      <ChevronUp size="1em" aria-hidden />
    </Button>
  );
  return (
    <>
      <FitButton />
      <MenuButton trigger={trigger} side="top">
        {({ Choice }) => <Choice value={shown} options={options} onChoose={showDiagram} />}
      </MenuButton>
    </>
  );
}

/** `withExport` is for layouts without the Share menu. */
export function ViewBar({ withExport }: { readonly withExport: boolean }): ReactNode {
  const shown = useNavigation(({ diagram }) => diagram.view);
  return (
    <nav className="view-bar" {...OMIT_FROM_PICTURES} aria-label={text.top.view}>
      <FitButton />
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
