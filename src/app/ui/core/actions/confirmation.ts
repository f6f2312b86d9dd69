/** Destructive keyboard shortcuts need confirmation. `ConfirmShortcut` renders the dialog. */
import { text } from "../../../i18n/text";
import { contextOf, isEnabled, perform } from "./registry";
import type { Action, ActionContext } from "./types";
import { closeLayer, openLayer } from "../navigation/navigation";

/** Performs the action, or requests confirmation if it is destructive. */
export function performByKey(action: Action, context: ActionContext): void {
  if (isEnabled(action, context) && action.harms?.(context) !== undefined)
    requestConfirmation(action, context);
  else perform(action, context);
}

/** @param hint replaces the dialog's explanation */
export function requestConfirmation(action: Action, context: ActionContext, hint?: string): void {
  const subject = action.harms?.(context);
  const confirm = (): void => {
    closeLayer("confirmation");
    // The change may have happened meanwhile, and a toggle would then revert it.
    const now = contextOf(context.entity);
    if (action.harms?.(now) === subject) perform(action, now);
  };
  const label = action.label(context);
  openLayer({
    name: "confirmation",
    subject: subject ?? text.top.cluster,
    label,
    confirm,
    ...(hint && { hint }),
  });
}
