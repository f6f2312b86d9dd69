/** Keyboard focus helpers. */
import { useEffect, type RefObject } from "react";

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
    document.querySelector<HTMLElement>("#stage, #outline")?.focus({ preventScroll: true });
};

/** The key of the user's latest press; "" after a click. */
let lastKey = "";

if (typeof window !== "undefined") {
  window.addEventListener("keydown", ({ key }) => (lastKey = key), { capture: true });
  window.addEventListener("pointerdown", () => (lastKey = ""), { capture: true });
}

export const isUsingKeyboard = (): boolean => lastKey !== "";

/** Focuses a panel's current tab if Enter has opened it. The terminal, a menu and a lesson keep the focus. */
export function useFocusOpenedTab(panel: RefObject<HTMLElement | null>, tab: string): void {
  useEffect(() => {
    if (lastKey !== "Enter") return;
    // A closing menu first returns the focus to its button.
    const timer = setTimeout(() => {
      const { activeElement } = document;
      if (isTyping(activeElement) || activeElement?.closest(".taught")) return;
      if (!panel.current?.contains(activeElement))
        panel.current?.querySelector<HTMLElement>("[role=tab][aria-selected=true]")?.focus();
    });
    return () => clearTimeout(timer);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- each newly opened tab takes the focus
  }, [panel, tab]);
}
