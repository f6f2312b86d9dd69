import { text } from "../../../i18n/text";
import { closeLayer, select, showDiagram, useNavigation } from "../navigation/navigation";
import { toast } from "../settings/ui-store";

export const reportMissingPart = (): void => void toast("bad", text.toast.partMissing, "");

/** Closes the open panels and shows a toast when a lazy component fails to load. */
export function onPartError(): void {
  // The side panels and the dock stay open: closing them would end a lesson or a command.
  closeLayer(
    "help",
    "palette",
    "share",
    "one-file",
    "export",
    "embed",
    "connect",
    "new-cluster",
    "import",
    "sandbox",
  );
  closeLayer("compare", "what-if", "inspector", "create", "legend");
  reportMissingPart();
}

/** Returns to the plain map, which gets the user past a view or panel that cannot be rendered. */
export function closeViews(): void {
  closeLayer(...useNavigation.getState().layers.map(({ name }) => name));
  select(null);
  showDiagram("machines");
}
