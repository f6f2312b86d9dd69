/** Destructive keyboard shortcuts need confirmation. `ConfirmShortcut` renders the dialog. */
import { contextOf, isEnabled, perform } from "./registry";
import type { Action, ActionContext } from "./types";
import { closeLayer, openLayer } from "../store/navigation";

/** Performs the action, or requests confirmation if it is destructive. */
export function performByKey(action: Action, context: ActionContext): void {
  const subject = isEnabled(action, context) ? action.harms?.(context) : undefined;
  if (subject === undefined) return perform(action, context);
  const confirm = (): void => {
    closeLayer("confirmation");
    // The change may have happened meanwhile, and a toggle would then revert it.
    const now = contextOf(context.entity);
    if (action.harms?.(now) === subject) perform(action, now);
  };
  openLayer({ name: "confirmation", subject, label: action.label(context), confirm });
}
