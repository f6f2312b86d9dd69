/** Destructive keyboard shortcuts need confirmation. `ConfirmShortcut` renders the dialog. */
import { create } from "zustand";
import { contextOf, isEnabled, perform } from "./registry";
import type { Action, ActionContext } from "./types";

interface PendingConfirmation {
  readonly action: Action;
  readonly context: ActionContext;
  /** The name of the affected entity. */
  readonly name: string;
}

export const useConfirmation = create<{ readonly asked: PendingConfirmation | null }>()(() => ({
  asked: null,
}));

/** Performs the action, or requests confirmation if it is destructive. */
export function performByKey(action: Action, context: ActionContext): void {
  const name = isEnabled(action, context) ? action.harms?.(context) : undefined;
  if (name === undefined) perform(action, context);
  else useConfirmation.setState({ asked: { action, context, name } });
}

export function resolveConfirmation(confirmed: boolean): void {
  const { asked: pending } = useConfirmation.getState();
  useConfirmation.setState({ asked: null });
  if (!pending || !confirmed) return;
  // The change may have happened meanwhile, and a toggle would then revert it.
  const now = contextOf(pending.context.entity);
  if (pending.action.harms?.(now) === pending.name) perform(pending.action, now);
}
