/** Routes unhandled key presses to the terminal or to shortcuts. */
import { useEffect } from "react";
import { isForTerminal, pressKey } from "../actions/keys";
import { isTyping } from "../hooks/focus";
import { isEntityFocused } from "../stage/selection/entity";
import { useCluster } from "../store/cluster-store";

/** A focused button handles Space and Enter, unless it represents an entity on the stage. */
function ownsKey(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof Element)) return false;
  if (key === "Escape") return target.closest("[role=menu], [role=dialog]") !== null;
  if (isTyping(target)) return true;
  const arrows = key.startsWith("Arrow") && target.closest("[role=tablist], [type=radio]") !== null;
  const button =
    (key === " " || key === "Enter") && target.closest("button, a, summary, label, input") !== null;
  return arrows || (button && !isEntityFocused());
}

/** The terminal's input element, or the editor while a file is open. */
const field = (): HTMLElement | null =>
  document.querySelector(".editor:not([hidden]) [contenteditable]") ??
  document.querySelector("#dock-kubectl textarea");

/** Moves focus to the terminal, so that the browser inserts this and later characters there. */
function passToTerminal(event: KeyboardEvent): void {
  const to = field();
  to?.focus();
  // Non-character keys have an effect only through keydown, so dispatch it again.
  if (to?.dispatchEvent(new KeyboardEvent(event.type, event)) !== true) event.preventDefault();
}

function onKey(event: KeyboardEvent): void {
  const palette = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k";
  if (event.defaultPrevented || (!palette && ownsKey(event.target, event.key))) return;
  // With text selected, Ctrl+C copies.
  const isCopyShortcut = event.ctrlKey && getSelection()?.isCollapsed === false;
  if (isForTerminal(event) && !isCopyShortcut) {
    passToTerminal(event);
    return;
  }
  // Ignore shortcuts while the cluster starts.
  if (useCluster.getState().status === "starting" && !event.ctrlKey) return;
  if (event.repeat && event.key === " ") return;
  // A held Escape closes one layer only.
  if ((event.repeat && event.key === "Escape") || pressKey(event)) event.preventDefault();
}

export function useKeys(): void {
  useEffect(() => {
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, []);
}
