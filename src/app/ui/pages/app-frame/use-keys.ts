/** Takes a presenter's keys before any panel does, and routes unhandled presses to the terminal or to shortcuts. */
import { useEffect } from "react";
import { actionForKey, isForTerminal, pressKey } from "../../core/actions/keys";
import { presentActions } from "../../core/actions/present";
import { isTyping } from "../../core/hooks/focus";
import { hasSteps } from "../../core/playback/tracks";
import { isEntityFocused } from "../../views/selection/entity";
import { useCluster } from "../../core/scene/cluster-store";
import { isLayerOpen } from "../../core/navigation/navigation";
import { onAction } from "../../core/session/on-action";
import { forgetResumable, setBlackout, setSpotlight, useUi } from "../../core/settings/ui-store";
import { holdKey } from "../../core/actions/held-keys";
import { enterSlideNumber } from "./slide-number";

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

/** The panels in which the user writes or answers. Text that misses its field there must not act on the page. */
const PANELS = "aside, [data-files-panel], [data-deck], [data-cause-form], .controller-pane";

const isInPanel = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(PANELS) !== null;

/** The learning panel takes the focus at each step, so a presenter's keys must work there. */
const isPresenterKeyInLesson = (event: KeyboardEvent): boolean =>
  event.target instanceof Element &&
  event.target.closest(".lesson") !== null &&
  presentActions.some((action) => action === actionForKey(event));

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
  const inPanel = isInPanel(event.target);
  const isCharacter = /^\S$/u.test(event.key);
  // In a panel, the other keys scroll.
  if (isForTerminal(event) && !isCopyShortcut && (isCharacter || !inPanel)) {
    passToTerminal(event);
    return;
  }
  // AltGr sets both Ctrl and Alt.
  const isChord = event.metaKey || (event.ctrlKey && !event.altKey);
  if (inPanel && (isCharacter || event.key === "Home") && !isChord && !isPresenterKeyInLesson(event)) return;
  // Ignore shortcuts while the cluster starts.
  if (useCluster.getState().status === "starting" && !event.ctrlKey) return;
  if (event.repeat && event.key === " ") return;
  // A held Escape closes one layer only.
  if ((event.repeat && event.key === "Escape") || pressKey(event)) event.preventDefault();
}

const EDITORS = ".cm-editor, textarea:not(.xterm *)";
/** These stay visible on a slide while they have the focus. */
const SLIDE_CONTROLS = "[data-slide] :is(.transport, [data-slide-controls])";

/** True if PageDown or PageUp steps, rather than acting on the focused element. */
function stepsFrom(target: Element | null): boolean {
  if (useCluster.getState().status === "starting" && !hasSteps()) return false;
  if (target?.closest(EDITORS)) return false;
  return useUi.getState().present || !target?.closest("[role=menu], [role=dialog]");
}

/** @returns whether the key is a clicker's */
function pressClickerKey(event: KeyboardEvent, target: Element | null): boolean {
  const { key, repeat } = event;
  const isClicker = key === "F5" || ((key === "PageDown" || key === "PageUp") && stepsFrom(target));
  if (!isClicker || !actionForKey(event)) return false;
  if (target instanceof HTMLElement && target.closest(SLIDE_CONTROLS)) target.blur();
  if (!repeat || key !== "F5") pressKey(event);
  return true;
}

/** Any key but a clicker's start button only ends a blackout. @returns whether the key was taken */
function endBlackout({ key, repeat }: KeyboardEvent): boolean {
  const { present, blackout } = useUi.getState();
  if (!present || !blackout || key === "F5") return false;
  // The key that started the blackout may still be held.
  if (!repeat) setBlackout(false);
  return true;
}

/** Modifier and volume keys end neither a blackout nor a slide's number. */
const IGNORED_KEY = /^(?:Shift|Control|Alt|AltGraph|Meta|Fn|CapsLock|Audio\w+|Unidentified)$/;

function onPresenterKey(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || IGNORED_KEY.test(key)) return;
  const target = event.target instanceof Element ? event.target : null;
  const isInField = isTyping(target);
  // F5 waits only if it would reload the page.
  const canWait = key === "F5" ? !actionForKey(event) : !isInField || key.startsWith("Page");
  const isTaken =
    // A deck may be waiting for consent to code, which these keys scroll.
    (canWait && !isLayerOpen("sandbox") && holdKey(event)) ||
    endBlackout(event) ||
    enterSlideNumber(event, isInField || isInPanel(target)) ||
    pressClickerKey(event, target);
  if (!isTaken) return;
  event.preventDefault();
  event.stopPropagation();
}

function onKeyUp({ key }: KeyboardEvent): void {
  if (useUi.getState().spotlight && key.toLowerCase() === "s") setSpotlight(false);
}

/** May be called before the page is rendered, since a listener is added only once. @returns a function that stops */
export function listenForKeys(): () => void {
  addEventListener("keydown", onPresenterKey, true);
  addEventListener("keydown", onKey);
  addEventListener("keyup", onKeyUp);
  return () => {
    removeEventListener("keydown", onPresenterKey, true);
    removeEventListener("keydown", onKey);
    removeEventListener("keyup", onKeyUp);
  };
}

/** Once the user works in their own session, F5 reloads the page again. */
function onClusterAction(): void {
  if (useUi.getState().resumable && !isLayerOpen("moment")) forgetResumable();
}

export function useKeys(): void {
  useEffect(listenForKeys, []);
  useEffect(() => onAction(onClusterAction), []);
}
