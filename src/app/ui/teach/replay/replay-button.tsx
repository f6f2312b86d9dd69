/** The button and the shortcut that open the dialog. Its code loads only then. */
import { Pencil } from "lucide-react";
import type { ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { registerViewAction } from "../../core/actions/global-actions";
import { labelWithKey } from "../../core/actions/keys";
import type { Action } from "../../core/actions/types";
import { Button } from "../../core/components/button";
import { lazyComponent } from "../../core/components/lazy-component";
import { overlay } from "../../core/lazy-parts/lazy-parts";
import { isLayerOpen, openLayer, useIsOpen } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { slideAt, usePresentation } from "../deck/presentation-store";

const ReplayDialog = lazyComponent(() => import("./replay-dialog").then((m) => m.ReplayDialog));

function hasMoves(): boolean {
  const { script, problems = [] } = slideAt(0)?.written ?? {};
  if (!script || problems.length > 0 || usePresentation.getState().deck.isRefused) return false;
  return [...script.earlier, script].some(({ setup, played }) => setup.length + played.length > 0);
}

const open = (): void => openLayer({ name: "replay" });

const action: Action = {
  id: "replay",
  group: "view",
  keys: ["Shift+R"],
  label: () => deckMessages().replay,
  // While a deck is being edited, it would be unclear which editor changes it.
  enabled: () => hasMoves() && (useUi.getState().present || !isLayerOpen("deck")),
  perform: open,
};
registerViewAction(action);

export function ReplayButton(): ReactNode {
  const isOffered = usePresentation(hasMoves);
  const id = usePresentation(({ shown }) => shown?.id);
  const present = useUi((state) => state.present);
  const [isOpen, editsDeck] = [useIsOpen("replay"), useIsOpen("deck")];
  if (!isOffered || (editsDeck && !present)) return null;
  const label = deckMessages().replay;
  return (
    <>
      <Button
        className="phone:hidden"
        title={labelWithKey(label, action.id)}
        aria-haspopup="dialog"
        data-change-slide
        onClick={open}
      >
        <Pencil size="1em" aria-hidden />
        {label}
      </Button>
      {isOpen && overlay(<ReplayDialog key={id} />)}
    </>
  );
}
