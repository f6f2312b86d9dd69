/**
 * Makes the Back button or gesture close open layers before it leaves the page. Each open layer has one history
 * entry, which is removed if the layer closes another way.
 */
import { answerAsked, useAsked } from "../actions/ask-first";
import { useQuestion } from "../actions/prompt";
import { endWondering } from "../actions/what-if";
import { keepAddress } from "../store/address";
import { doInLesson } from "../store/board";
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
  { isOpen: () => useAsked.getState().asked !== null, close: () => answerAsked(false) },
  {
    isOpen: () => useQuestion.getState().question !== null,
    close: () => useQuestion.getState().question?.answer(null),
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
  { isOpen: ({ wondering }) => wondering, close: endWondering },
  { isOpen: ({ comparing }) => comparing !== null, close: () => set({ comparing: null }) },
  { isOpen: ({ browser }) => browser !== null, close: () => set({ browser: null }) },
  { isOpen: () => useInside.getState().place !== null, close: leaveInside },
  { isOpen: ({ dock }) => dock !== null, close: () => set({ dock: null }) },
  {
    isOpen: ({ learning }) => learning,
    // Until the lessons have loaded, there is only their placeholder to close.
    close: () => void (doInLesson("close") || set({ learning: false })),
  },
];

const open = (): readonly Layer[] => LAYERS.filter(({ isOpen }) => isOpen(get()));

/** The `history.state` key for an entry's number of open layers. */
const DEPTH = "kubariumOpen";

function depth(): number {
  const state: Readonly<Record<string, unknown>> | null = history.state;
  return Number(state?.[DEPTH] ?? 0);
}

/** True while this module itself navigates back. */
let leaves = false;

/** Keeps exactly one extra history entry per open layer. */
function settle(): void {
  const count = open().length;
  const more = count - depth();
  if (leaves || more === 0) return;
  if (more < 0) {
    leaves = true;
    history.go(more);
    return;
  }
  // Browsers skip entries added before user activation, and the URL hash must be consumed only once.
  if (!(navigator.userActivation?.hasBeenActive ?? true) || location.hash !== "") return;
  for (let at = depth() + 1; at <= count; at++) history.pushState({ [DEPTH]: at }, "");
}

/** Handles navigation by the user or by this module. */
function arrive(): void {
  const isOurs = leaves;
  leaves = false;
  if (location.hash !== "") return;
  keepAddress();
  const closing = isOurs ? [] : open().slice(0, Math.max(0, open().length - depth()));
  // Close all layers before syncing the history.
  leaves = true;
  for (const { close } of closing) close();
  leaves = false;
  settle();
}

/** A frame shares the history of its embedding page. */
const isFramed = (): boolean => embedded || window.parent !== window;

/** @returns a cleanup function */
export function backCloses(): () => void {
  if (isFramed()) return () => undefined;
  const stops = [useUi, useAsked, useQuestion, useInside].map((store) => store.subscribe(settle));
  const touched = ["click", "keyup"] as const;
  for (const event of touched) window.addEventListener(event, settle);
  window.addEventListener("popstate", arrive);
  settle();
  return () => {
    for (const stop of stops) stop();
    for (const event of touched) window.removeEventListener(event, settle);
    window.removeEventListener("popstate", arrive);
  };
}
