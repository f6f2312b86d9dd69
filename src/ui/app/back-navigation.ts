/**
 * Makes the Back button or gesture close open layers before it leaves the page. Each open layer has one history
 * entry, which is removed if the layer closes another way.
 */
import { resolveConfirmation, useConfirmation } from "../actions/confirmation";
import { usePrompt } from "../actions/prompt";
import { BACK_LAYERS, isOpenNow, type Layer } from "../actions/layers";
import { restoreAddress } from "../store/address";
import { useController } from "../store/controller";
import { useInside } from "../store/inside";
import { embedded, useUi } from "../store/ui-store";

const CONFIRMATION: Layer = {
  isOpen: () => useConfirmation.getState().asked !== null,
  close: () => resolveConfirmation(false),
};

/** Topmost first. */
const openLayers = (): readonly Layer[] => [CONFIRMATION, ...BACK_LAYERS].filter(isOpenNow);

/** The `history.state` key for an entry's number of open layers. */
const DEPTH_KEY = "kubariumOpen";

function depth(): number {
  const state: Readonly<Record<string, unknown>> | null = history.state;
  return Number(state?.[DEPTH_KEY] ?? 0);
}

/** True while this module itself navigates back. */
let isNavigating = false;

/** Keeps exactly one extra history entry per open layer. */
function syncHistory(): void {
  const count = openLayers().length;
  const more = count - depth();
  if (isNavigating || more === 0) return;
  if (more < 0) {
    isNavigating = true;
    history.go(more);
    return;
  }
  // Browsers skip entries added before user activation, and the URL hash must be consumed only once.
  if (!(navigator.userActivation?.hasBeenActive ?? true) || location.hash !== "") return;
  for (let at = depth() + 1; at <= count; at++) history.pushState({ [DEPTH_KEY]: at }, "");
}

/** Handles navigation by the user or by this module. */
function onPopState(): void {
  const isOurs = isNavigating;
  isNavigating = false;
  if (location.hash !== "") return;
  restoreAddress();
  const closing = isOurs ? [] : openLayers().slice(0, Math.max(0, openLayers().length - depth()));
  // Close all layers before syncing the history.
  isNavigating = true;
  for (const { close } of closing) close();
  isNavigating = false;
  syncHistory();
}

/** A frame shares the history of its embedding page. */
const isFramed = (): boolean => embedded || window.parent !== window;

/** @returns a cleanup function */
export function installBackNavigation(): () => void {
  if (isFramed()) return () => undefined;
  const stops = [useUi, useConfirmation, usePrompt, useInside, useController].map((store) =>
    store.subscribe(syncHistory),
  );
  const touched = ["click", "keyup"] as const;
  for (const event of touched) window.addEventListener(event, syncHistory);
  window.addEventListener("popstate", onPopState);
  syncHistory();
  return () => {
    for (const stop of stops) stop();
    for (const event of touched) window.removeEventListener(event, syncHistory);
    window.removeEventListener("popstate", onPopState);
  };
}
