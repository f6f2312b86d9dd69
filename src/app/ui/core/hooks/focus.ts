/** Keyboard focus helpers. */
import { useEffect } from "react";

const TYPING_SELECTOR =
  "input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable], [role=menu], [role=dialog]";

/** True if the target consumes key presses for text entry or selection. */
export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(TYPING_SELECTOR) !== null;

/** Restores the previous focus on unmount, unless another element has taken it. */
export function useRestoreFocus(): void {
  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (document.activeElement === document.body && before instanceof HTMLElement)
        before.focus({ preventScroll: true });
    };
  }, []);
}

/** A ref that passes the focus to the stage if its element is removed while it holds the focus. */
export const keepFocusOnStage = (element: HTMLElement | null) => (): void => {
  if (element?.contains(document.activeElement))
    document.getElementById("stage")?.focus({ preventScroll: true });
};
