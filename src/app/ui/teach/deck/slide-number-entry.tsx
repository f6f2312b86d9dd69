/** Shows the digits that were typed to jump to a slide. */
import type { ReactNode } from "react";
import { createPortal } from "react-dom";
import { deckMessages } from "../../../i18n/deck";
import { FloatingCard } from "../../core/components/card";
import { useUi } from "../../core/settings/ui-store";

export function SlideNumberEntry(): ReactNode {
  const shown = useUi(({ slideNumber }) => slideNumber.digits);
  return (
    shown !== "" &&
    createPortal(
      <FloatingCard className="fixed top-3 right-3 z-top p-3 text-xl" role="status">
        {deckMessages().overview.jump(shown)}
      </FloatingCard>,
      document.body,
    )
  );
}
