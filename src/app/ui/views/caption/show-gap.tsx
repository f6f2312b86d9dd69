/** Toggles the replica chart. Opening it automatically would move the machines and hide the terminal. */
import type { ReactNode } from "react";
import { Button } from "../../core/components/button";
import { text } from "../../../i18n/text";
import { setDock, useDockTab } from "../../core/navigation/navigation";

export function ShowGap(): ReactNode {
  const isOpen = useDockTab() === "gap";
  return (
    <Button
      className="how to-gap"
      aria-label={text.transport.showGap}
      aria-expanded={isOpen}
      onClick={() => setDock(isOpen ? null : "gap")}
    >
      {text.transport.gap}
    </Button>
  );
}
