/**
 * Makes the Back button or gesture close open layers before it leaves the page. Each open layer has one history
 * entry, which is removed if the layer closes another way.
 */
import { resolveConfirmation, useConfirmation } from "../actions/confirmation";
import { usePrompt } from "../actions/prompt";
import { closeWhatIf } from "../actions/what-if";
import { restoreAddress } from "../store/address";
import { runLessonAction } from "../store/board";
import { leaveInside, useInside } from "../store/inside";
import { embedded, useUi, type UiState } from "../store/ui-store";

const { setState: set, getState: get } = useUi;

/** A closable panel, menu or dialog. */
interface Layer {
  readonly isOpen: (ui: UiState) => boolean;
  readonly close: () => void;
}

/** Topmost first. */
const LAYERS: readonly Layer[] = [
  { isOpen: () => useConfirmation.getState().asked !== null, close: () => resolveConfirmation(false) },
  {
    isOpen: () => usePrompt.getState().question !== null,
    close: () => usePrompt.getState().question?.answer(null),
  },
  { isOpen: ({ menu }) => menu !== null, close: () => set({ menu: null }) },
  { isOpen: ({ palette }) => palette, close: () => set({ palette: false }) },
  { isOpen: ({ sharing }) => sharing, close: () => set({ sharing: false }) },
  { isOpen: ({ help }) => help, close: () => set({ help: false }) },
  { isOpen: ({ connect }) => connect, close: () => set({ connect: false }) },
  { isOpen: ({ legend }) => legend, close: () => set({ legend: false }) },
  {
    isOpen: ({ inspecting, selected }) => inspecting && selected !== null,
    close: () => set({ inspecting: false }),
  },
  { isOpen: ({ wondering }) => wondering, close: closeWhatIf },
  { isOpen: ({ comparing }) => comparing !== null, close: () => set({ comparing: null }) },
  { isOpen: ({ browser }) => browser !== null, close: () => set({ browser: null }) },
  { isOpen: () => useInside.getState().place !== null, close: leaveInside },
  { isOpen: ({ dock }) => dock !== null, close: () => set({ dock: null }) },
  {
    isOpen: ({ learning }) => learning,
    // Until the lessons have loaded, there is only their placeholder to close.
    close: () => void (runLessonAction("close") || set({ learning: false })),
  },
];

const openLayers = (): readonly Layer[] => LAYERS.filter(({ isOpen }) => isOpen(get()));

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
  const stops = [useUi, useConfirmation, usePrompt, useInside].map((store) => store.subscribe(syncHistory));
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
