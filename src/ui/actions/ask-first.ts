/** Destructive keyboard shortcuts need confirmation. `HarmQuestion` renders the dialog. */
import { create } from "zustand";
import { contextOf, isEnabled, perform } from "./registry";
import type { Action, ActionContext } from "./types";

interface Asked {
  readonly action: Action;
  readonly context: ActionContext;
  /** The name of the affected entity. */
  readonly name: string;
}

export const useAsked = create<{ readonly asked: Asked | null }>()(() => ({ asked: null }));

/** Performs the action, or requests confirmation if it is destructive. */
export function performByKey(action: Action, context: ActionContext): void {
  const name = isEnabled(action, context) ? action.harms?.(context) : undefined;
  if (name === undefined) perform(action, context);
  else useAsked.setState({ asked: { action, context, name } });
}

export function answerAsked(isMeant: boolean): void {
  const { asked } = useAsked.getState();
  useAsked.setState({ asked: null });
  if (!asked || !isMeant) return;
  // The change may have happened meanwhile, and a toggle would then revert it.
  const now = contextOf(asked.context.entity);
  if (asked.action.harms?.(now) === asked.name) perform(asked.action, now);
}
