/** Actions that switch between the Machines, Objects and Sequence views. */
import { VIEWS, type ViewName } from "../../shared/contracts/views";
import { text } from "../../i18n/text";
import { leaveInside } from "../store/inside";
import { useUi } from "../store/ui-store";
import { setView } from "../store/view";
import type { Action } from "./types";
import { closeWhatIf } from "./what-if";

const KEYS: Readonly<Record<ViewName, string>> = { machines: "M", objects: "O", sequence: "E" };

/** Also closes anything that is shown in place of the stage. */
export function showView(view: ViewName): void {
  if (useUi.getState().wondering) closeWhatIf();
  leaveInside();
  useUi.setState({ list: false, comparing: null, cutting: false });
  setView({ view, row: null });
}

export const viewActions: readonly Action[] = VIEWS.map((view) => ({
  id: `view-${view}`,
  group: "view",
  keys: [KEYS[view]],
  label: () => `${text.top.view}: ${text.top.views[view]}`,
  perform: () => showView(view),
}));
