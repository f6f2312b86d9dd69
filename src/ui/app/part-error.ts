import { text } from "../../i18n/text";
import { closeSandboxPrompt } from "../store/code-consent";
import { toast, useUi } from "../store/ui-store";

/** Closes the open panels and shows a toast when a lazy component fails to load or render. */
export function onPartError(error: unknown): void {
  useUi.setState({
    help: false,
    palette: false,
    sharing: false,
    comparing: null,
    wondering: false,
    inspecting: false,
    legend: false,
  });
  // The worker must not wait for a dialog that cannot be shown.
  closeSandboxPrompt(false);
  toast("bad", text.toast.partMissing, error instanceof Error ? error.message : String(error));
}
